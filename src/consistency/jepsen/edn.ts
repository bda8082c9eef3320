import { type EDNVal, toEDNString } from 'edn-data';
import { EDNListParser } from 'edn-data/dist/parse.js';
import { UserError } from '../../common/errors.js';

/** A value as edn-data reads it. Lists and vectors are arrays. A keyword is `{ key }`, and a map is `{ map }` with a list of pairs. */
export type Edn = EDNVal;

export interface Entry {
  readonly value: Edn;
  /** The line on which the entry begins, from 1. */
  readonly line: number;
}

/**
 * Reads the entries of an EDN or JSON file. They follow each other, or stand in one list. Passes each to `onEntry`.
 * @returns the line from which on the text is unfinished, if it ends within an entry or within the list
 */
export function readEntries(lines: readonly string[], path: string, onEntry: (entry: Entry) => void) {
  const isJson = /^[\s[]*\{\s*"[^"]*"\s*:/.test(lines.slice(0, 5).join(' ').slice(0, 1000));
  const parser = new EDNListParser({ listAs: 'array' });
  parser.next('('); // the parser reads the elements of a list that this opens
  let openLine: number | undefined;
  for (const [i, text] of lines.entries()) {
    let values: (Edn | undefined)[];
    try {
      // without the blank, the parser would join the words before and after a comment
      values = parser.next(`${isJson ? jsonAsEdn(text) : withExactNumbers(text)}\n `);
      if (parser.isDone()) throw new TypeError();
    } catch (cause) {
      const reason = cause instanceof TypeError ? 'a bracket closes nothing' : (cause as Error).message;
      const place = openLine ? `lines ${openLine} to ${i + 1}` : `line ${i + 1}`;
      throw new UserError(`${path}, ${place}: expected ${isJson ? 'JSON' : 'EDN'}: ${reason}`, { cause });
    }
    // takes the finished entries out of a list that is still open, so that each gets its own line
    const outerList: unknown = parser.stack[0]?.[0] <= LIST && parser.stack[0][1];
    const finished = [...values.flat(), ...(Array.isArray(outerList) ? outerList.splice(0) : [])];
    for (const value of finished) {
      onEntry({ value, line: openLine ?? i + 1 });
      openLine = undefined;
    }
    if (parser.stack.length > (outerList ? 1 : 0) || parser.state !== '') openLine ??= i + 1;
    else openLine = undefined;
  }
  const lastLine = lines.findLastIndex((text) => text.trim() !== '') + 1;
  return openLine ?? (parser.stack.length > 0 ? lastLine + 1 : undefined);
}

/** On the parser's stack, 0 marks a vector and 1 a list. */
const LIST = 1;

/** The parser rounds integers above 2^53 unless they end in N, and takes `##Inf` and `##NaN` for tags of the next value. */
function withExactNumbers(text: string): string {
  if (!/\d{16}|##/.test(text)) return text;
  return text.replace(/"(?:[^"\\]|\\.)*"|##|(?<=^|[\s,[({])-?\d{16,}(?=$|[\s,\])}])/g, (word) =>
    word.startsWith('"') ? word : word === '##' ? '' : `${word}N`,
  );
}

/** JSON is EDN but for colons, `null` and the escape `\/`. Reading it as EDN gives the lines of its entries, and exact integers. */
function jsonAsEdn(text: string): string {
  const words = text.replace(/"(?:[^"\\]|\\.)*"|:|null/g, (word) => {
    if (word.startsWith('"')) return word.replace(/\\(.)/g, (all, char) => (char === '/' ? char : all));
    return word === ':' ? ' ' : 'nil';
  });
  return withExactNumbers(words);
}

/** Returns the fields of a map or of a record, such as `#jepsen.history.Op{…}`. Returns undefined for any other value. */
export function fieldsOf(value: Edn): Map<string | undefined, Edn> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if ('tag' in value) return fieldsOf(value.val);
  if (!('map' in value) || Array.isArray(value)) return undefined;
  return new Map(value.map.map(([name, field]) => [nameOf(name), field]));
}

/** Returns the name of a keyword. JSON has strings in place of keywords. */
export function nameOf(value: Edn | undefined): string | undefined {
  if (typeof value === 'string') return value;
  return typeof value === 'object' && value !== null && 'key' in value ? value.key : undefined;
}

export function isCollection(value: Edn): boolean {
  return (
    Array.isArray(value) ||
    (typeof value === 'object' && value !== null && ('map' in value || 'set' in value))
  );
}

export function ednText(value: Edn): string {
  return typeof value === 'bigint' ? String(value) : toEDNString(value);
}

/** Returns a value for a message. */
export function excerpt(value: Edn | undefined): string {
  const text = value === undefined ? 'nothing' : ednText(value);
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}
