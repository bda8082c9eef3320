// Each call gives the answer of pandas, or is refused. The differences that remain on purpose are listed in docs/reference/frames.md.
import assert from 'node:assert/strict';
import { execa } from 'execa';
import { beforeAll, test, vi } from 'vitest';
import { UserError } from '../../src/common/errors.js';
import { packagePath } from '../../src/common/paths.js';
import { createRandom } from '../../src/common/random.js';
import { danfojs, frameFromColumns } from '../../src/frames/danfo.js';
import { warnedOf } from '../../src/frames/warnings.js';
import { pythonWithPandas } from '../helpers/python.js';
import { type Answer, answerOf, differenceOf } from './answers.js';
import { CALLS, type Call, STEPS } from './calls.js';
import { ARGUMENTS, pick, randomTable, type Table } from './random-tables.js';

const SEED = Number(process.env['SEED'] ?? 1);
const CHAINS_PER_CALL = 20;
const NUMBERS = ['workers', 'level', 'ms', 'score'];

const random = createRandom(SEED);
const tables = Array.from({ length: 200 }, () => randomTable(random));
const chains = CALLS.flatMap((last) =>
  Array.from({ length: CHAINS_PER_CALL }, (_, i) => chainTo(last, i % 3)),
);
const results = new Map(
  CALLS.map((call) => [call, { equal: 0, refusals: [] as string[], wrong: [] as string[] }]),
);

function chainTo(last: Call, stepCount: number) {
  const calls = [...Array.from({ length: stepCount }, () => pick(STEPS, random)), last];
  const written = calls.map((call) => {
    const chosen: Record<string, string> = {};
    const fill = (_: string, name: string) =>
      (chosen[name] ??= JSON.stringify(pick(ARGUMENTS[name]!, random)));
    return [call.js, call.python].map((code) => code.replace(/\$(\w+)/g, fill));
  });
  const [table, other] = [random(), random()].map((one) => Math.floor(one * tables.length));
  return {
    table: table!,
    other: other!,
    calls,
    js: written.map(([js]) => js!),
    python: written.map(([, python]) => python!),
  };
}

/** As in a dataset, nanoseconds arrive as bigints. */
function frameOf(table: Table) {
  const cells = Object.entries(table).map(([name, values]) =>
    values.map((value) => {
      if (name === 'when') return new Date(Number(BigInt(value!) / 1_000_000n));
      return name.endsWith('_ns') && value !== null ? BigInt(value) : value;
    }),
  );
  return frameFromColumns(Object.keys(table), cells);
}

/** Makes the calls of a chain, up to the first that is refused, warned of or wrong. */
function compare(chain: (typeof chains)[number], answers: readonly (Answer | { error: string })[]): void {
  const [f, other] = [frameOf(tables[chain.table]!), frameOf(tables[chain.other]!)];
  let t: unknown = f;
  for (const [i, theirs] of answers.entries()) {
    const call = chain.calls[i]!;
    const result = results.get(call)!;
    const report = (what: string) => {
      const code = chain.js.slice(0, i + 1).map((js, step) => `t = ${js} // ${chain.python[step]}`);
      const data = [`f = t = ${JSON.stringify(tables[chain.table])}`];
      if (code.join().includes('other')) data.push(`other = ${JSON.stringify(tables[chain.other])}`);
      return [`${what} (seed ${SEED})`, ...code, ...data].join('\n');
    };
    let ours: Answer;
    warnedOf.clear();
    try {
      t = new Function('dfd', 'NUMBERS', 'f', 'other', 't', `return ${chain.js[i]}`)(
        danfojs(),
        NUMBERS,
        f,
        other,
        t,
      );
      ours = answerOf(t);
    } catch (error) {
      if (!(error instanceof UserError)) result.wrong.push(report(`not a UserError: ${error}`));
      else if (!('error' in theirs)) result.refusals.push(report(`refused: ${error.message}`));
      return;
    }
    if (warnedOf.size > 0) {
      if (!('error' in theirs)) result.refusals.push(report(`warned of: ${[...warnedOf]}`));
      return;
    }
    const difference =
      'error' in theirs ? `only pandas refuses: ${theirs.error}` : differenceOf(ours, theirs, call.same);
    if (difference) return void result.wrong.push(report(difference));
    result.equal++;
  }
}

beforeAll(async () => {
  const input = JSON.stringify({
    tables,
    chains: chains.map(({ table, other, python }) => ({ table, other, python })),
  });
  const script = packagePath('test/pandas/answers.py');
  const { stdout } = await execa(await pythonWithPandas(), [script], { input, lines: true, maxBuffer: 1e9 });
  assert.equal(stdout.length, chains.length);
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  for (const [i, line] of stdout.entries()) compare(chains[i]!, JSON.parse(line));
  warn.mockRestore();
});

const shortest = (reports: readonly string[]) => reports.toSorted((a, b) => a.length - b.length)[0];

for (const [call, result] of results)
  test(call.js, () => {
    const { equal, refusals, wrong } = result;
    assert.ok(wrong.length === 0, `${wrong.length} wrong, such as: ${shortest(wrong)}`);
    const share = refusals.length / (refusals.length + equal);
    assert.ok(
      share <= (call.refused ?? 0),
      `${refusals.length} refused and ${equal} equal: ${shortest(refusals)}`,
    );
  });

test('at least 5,000 calls have an answer in both libraries', () => {
  const equal = [...results.values()].reduce((sum, one) => sum + one.equal, 0);
  assert.ok(equal >= 5000, `only ${equal}`);
});
