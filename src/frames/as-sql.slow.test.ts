import assert from 'node:assert/strict';
import type { DataFrame, Series } from 'danfojs-node';
import * as fc from 'fast-check';
import { afterAll, test } from 'vitest';
import { duckdb } from '../common/bundled/duckdb.js';
import { danfojs } from './danfo.js';
import { isMissing } from './values.js';

const danfo = danfojs();
const duck = await duckdb.DuckDBInstance.create(':memory:');
const connection = await duck.connect();
afterAll(() => connection.closeSync());

const COLUMNS = {
  fault: 'VARCHAR',
  node: 'VARCHAR',
  workers: 'INTEGER',
  waited_s: 'DOUBLE',
  never: 'DOUBLE',
};

/** Rows with gaps in every column, and with names that are mistaken for others where keys are put together. */
const tables = fc.array(
  fc.tuple(
    fc.constantFrom('crash', 'a-b', 'a', 'constructor', null),
    fc.constantFrom('b-c', 'c', null),
    fc.constantFrom(1, 2, 16, null),
    fc.option(fc.integer({ min: -800, max: 800 }).map((n) => n / 8)),
    fc.constant(null),
  ),
  { minLength: 1, maxLength: 30 },
);
type Table = readonly unknown[][];

/** What danfojs says of a column, and how SQL asks for it. */
const SAID = {
  count: 'count(#)',
  mean: 'avg(#)',
  std: 'stddev_samp(#)',
  min: 'min(#)',
  median: 'median(#)',
  max: 'max(#)',
  var: 'var_samp(#)',
  sum: 'coalesce(sum(#), 0)',
};
const NAMES = Object.keys(SAID) as (keyof typeof SAID)[];
/** Groups and windows have percentiles, too. */
const ALSO = { ...SAID, p90: 'quantile_cont(#, 0.9)' };
const asked = (column: string, said: object = SAID) =>
  Object.values(said).map((sql) => sql.replace('#', column));

test('groups say what SQL says, but for rows without a key', async () => {
  const keys: fc.Arbitrary<string[]> = fc.constantFrom(['fault'], ['workers'], ['fault', 'node']);
  await fc.assert(
    fc.property(tables, keys, async (table, by) => {
      const groups = frameOf(table).groupby(by);
      const there = by.map((name) => `${name} IS NOT NULL`).join(' AND ');
      const sql = [...by, ...asked('waited_s', ALSO), ...asked('never', ALSO)];
      const expected = await ask(table, `SELECT ${sql} FROM given WHERE ${there} GROUP BY ${by}`);
      const names = Object.keys(ALSO);
      const all = groups.agg({ waited_s: names, never: names });
      const inOrder = (rows: unknown) =>
        (rows as unknown[][]).toSorted((a, b) => (String(a.slice(0, by.length)) < String(b) ? -1 : 1));
      same(inOrder(all.values), inOrder(expected));
      if (expected.length === 0) return;
      const means = groups.col(['waited_s']).mean();
      assert.deepEqual(means.column('waited_s_mean').values, all.column('waited_s_mean').values);
    }),
  );
});

test('a column and the description of a frame say what SQL says', async () => {
  await fc.assert(
    fc.property(tables, async (table) => {
      const frame = frameOf(table);
      const columns = ['workers', 'waited_s', 'never'];
      const sql = columns.map((name) => `SELECT ${asked(name)} FROM given`);
      const expected = await ask(table, sql.join(' UNION ALL '));
      same(
        columns.map((column) => NAMES.map((name) => frame.column(column)[name]())),
        expected,
      );
      same(
        frame.describe().loc({ columns }).T.values,
        expected.map((row) => row.slice(0, -1)),
      );
    }),
  );
});

test('what is sorted is in the order of SQL, what is missing last, whether in its place or not', async () => {
  const by = fc.constantFrom('fault', 'workers', 'waited_s');
  await fc.assert(
    fc.property(tables, by, fc.boolean(), async (table, name, ascending) => {
      const expected = await ask(
        table,
        `SELECT ${name} FROM given ORDER BY ${name} ${ascending ? 'ASC' : 'DESC'} NULLS LAST`,
      );
      const given = frameOf(table);
      const column = given.column(name);
      const answers = [given.sortValues(name, { ascending }).column(name), column.sortValues({ ascending })];
      given.sortValues(name, { ascending, inplace: true });
      column.sortValues({ ascending, inplace: true });
      for (const { values } of [...answers, given.column(name), column] as Series[])
        same(
          values.map((value) => [value]),
          expected,
        );
    }),
  );
});

test('a window that moves over the rows says what SQL says, once it is full', async () => {
  const { sum: _, count: __, ...says } = ALSO;
  await fc.assert(
    fc.property(tables, fc.integer({ min: 1, max: 5 }), fc.boolean(), async (table, width, byTime) => {
      const frame = frameOf(table).addColumn(
        'time_s',
        table.map((_, i) => i),
      );
      const moving = byTime ? frame['rolling'](`${width}s`, { on: 'time_s' }) : frame['rolling'](width);
      const window = `(ORDER BY row ROWS BETWEEN ${width - 1} PRECEDING AND CURRENT ROW)`;
      const sql = asked('waited_s', says).map(
        (said) => `if(count(waited_s) OVER ${window} < ${byTime ? 1 : width}, NULL, ${said} OVER ${window})`,
      );
      same(
        moving.agg({ waited_s: Object.keys(says) }).values,
        await ask(table, `SELECT row, ${sql} FROM given ORDER BY row`),
      );
    }),
  );
});

test('frames are joined as SQL joins them, where what is missing is the same as well', async () => {
  const hows = fc.constantFrom('inner', 'left', 'right', 'outer');
  const keys: fc.Arbitrary<string[]> = fc.constantFrom(['fault'], ['fault', 'node']);
  await fc.assert(
    fc.property(tables, hows, keys, async (table, how, on) => {
      const [left, right] = [frameOf(table), frameOf(table.slice(0, 4)).loc({ columns: [...on, 'workers'] })];
      const joined = left.loc({ columns: [...on, 'waited_s'] })['merge'](right, { on, how });
      const alike = on.map((name) => `l.${name} IS NOT DISTINCT FROM r.${name}`).join(' AND ');
      const expected = await ask(
        table,
        `SELECT ${on.map((name) => `coalesce(l.${name}, r.${name})`)}, l.waited_s, r.workers
         FROM given l ${how === 'outer' ? 'full' : how} JOIN (FROM given WHERE row < 4) r ON ${alike}`,
      );
      const sorted = (rows: unknown[][]) =>
        rows.map((row) => JSON.stringify(row.map((cell) => (isMissing(cell) ? null : cell)))).sort();
      assert.deepEqual(sorted(joined.values as unknown[][]), sorted(expected));
    }),
  );
});

function frameOf(table: Table): DataFrame {
  return new danfo.DataFrame(table, { columns: Object.keys(COLUMNS) });
}

async function ask(table: Table, sql: string): Promise<unknown[][]> {
  const rows = table.map(
    (row, i) => `(${i}, ${row.map((value) => JSON.stringify(value).replaceAll('"', "'"))})`,
  );
  const typed = Object.entries(COLUMNS).map(([name, type]) => `${name}::${type} AS ${name}`);
  const given = `SELECT row, ${typed} FROM (VALUES ${rows}) AS t(row, ${Object.keys(COLUMNS)})`;
  const answer = await connection.runAndReadAll(`WITH given AS (${given}) ${sql}`);
  return answer.getRowsJS().map((row) => row.map((cell) => (typeof cell === 'bigint' ? Number(cell) : cell)));
}

/** Numbers are the same as far as two ways of computing them agree. */
function same(rows: unknown, expected: unknown[][]): void {
  const cell = (value: unknown, other: unknown) => {
    if (isMissing(value)) return null;
    return Math.abs(Number(value) - Number(other)) < 1e-9 * (1 + Math.abs(Number(other))) ? other : value;
  };
  const alike = (rows as unknown[][]).map((row, i) => row.map((value, j) => cell(value, expected[i]?.[j])));
  assert.deepEqual(alike, expected);
}
