import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';

// Some numbers in the Markdown pages are typed by hand. Tests use these functions to compare those numbers with the data.

/** Returns the paragraphs, list items and table rows of a page, without code and generated text. `heading` selects one section. */
export function passagesOf(page: string, heading?: string): string[] {
  const handwritten = readFileSync(packagePath(page), 'utf8')
    .replace(/<!-- ([\w-]+) -->\n[\s\S]*?<!-- \/\1 -->/g, '')
    .replace(/```[\s\S]*?```/g, '');
  const sections = handwritten.split(/^#+ (.*)$/m);
  assert.ok(!heading || sections.includes(heading), `${page} has no heading “${heading}”`);
  const text = heading
    ? sections[sections.indexOf(heading) + 1]!
    : sections.filter((_, i) => i % 2 === 0).join('\n');
  return text.split(/\n\n+|\n(?=- |\| )/).filter((passage) => passage.trim());
}

/** A number or a range, with its unit: `4 to 10 s`, `1,382`. */
const NUMBER = /(?<!\p{L})\d+(?:[.,]\d+)*(?: to \d+(?:[.,]\d+)*)?(?: (?:%|s|ms|MB|CPU|minutes)(?!\p{L}))?/gu;
/** Numbers that are not results: pictures, code, links, issues such as #123, versions and years. */
const IGNORED =
  /<img [^>]*>|`[^`]*`|\]\([^)]*\)|#\d+|(?:dqlite|LXD|MicroK8s|Juju|raft) \d[\d.]*|\d+\.\d+\.\d+|\b20\d\d\b/g;

export function numbersIn(text: string): string[] {
  return text.replace(/\s+/g, ' ').replace(IGNORED, '').match(NUMBER) ?? [];
}

/** Whether a match of `NUMBER` is among the allowed numbers. For a range, both ends must be. */
export function isAllowed(number: string, allowed: ReadonlySet<number>): boolean {
  return number.split(' to ').every((end) => allowed.has(Number.parseFloat(end.replaceAll(',', ''))));
}

/** Stands for a number that no dataset has, such as a default from a manual, or for all numbers of a passage. It is not compared. */
export const QUOTED = Symbol('quoted');

type Expectation = typeof QUOTED | (() => Promise<readonly (string | number | typeof QUOTED)[]>);

/**
 * Defines tests that compare the numbers on a page with the data. Each key of `expectations` must occur in exactly one passage, and its
 * function returns the numbers expected there. All other passages may contain only `allowedNumbers`, such as settings of the runs.
 */
export function testNumbersOnPage(
  page: string,
  passages: readonly string[],
  expectations: Readonly<Record<string, Expectation>>,
  allowedNumbers: () => Promise<ReadonlySet<number>> = async () => new Set(),
): void {
  for (const [phrase, expected] of Object.entries(expectations)) {
    if (expected === QUOTED) continue;
    test(`${page}: ${phrase}`, async () => {
      const [passage, ...others] = passages.filter((one) => one.includes(phrase));
      assert.ok(passage && others.length === 0, `expected exactly one passage of the page with “${phrase}”`);
      const typed = numbersIn(passage);
      assert.deepEqual(
        typed,
        (await expected()).map((number, i) => (number === QUOTED ? typed[i] : String(number))),
      );
    });
  }
  test(`${page}: there is no other number`, async () => {
    const allowed = await allowedNumbers();
    const others = passages.filter(
      (one) => !Object.keys(expectations).some((phrase) => one.includes(phrase)),
    );
    const unexpected = others.flatMap(numbersIn).filter((number) => !isAllowed(number, allowed));
    assert.deepEqual(unexpected, []);
  });
}
