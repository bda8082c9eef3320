import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { afterAll, beforeEach, test } from 'vitest';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';
import { loadModule } from '../../loader/program.js';
import { type MimeBundle, tslabJupyter } from '../display/display.js';
import { shortDiagnostics } from './short-error.js';

const require = createRequire(import.meta.url);
// cells import the built library, so the executor must be of the same build to know their outputs and datasets
const { createCellExecutor } = loadModule<typeof import('./cells.js')>('notebook/kernel/cells.js');
const { createConverter } = require('tslab/dist/converter');
const node = createConverter({ isJS: false, isBrowser: false });
const cells = createCellExecutor(packagePath('notebooks'), {
  node,
  browser: node,
  close: () => node.close(),
});
const { error, log } = console;

let shown: MimeBundle[];
let told: string[];
let printed: unknown[];
beforeEach(() => {
  [shown, told, printed] = [[], [], []];
  tslabJupyter().lastWriteDisplayData = ({ data }) => shown.push(data);
  console.error = (text: string) => told.push(text);
  console.log = (value: unknown) => printed.push(value);
});
afterAll(() => {
  node.close();
  tslabJupyter().lastWriteDisplayData = null;
  Object.assign(console, { error, log });
});

test('a cell may begin with await before a parenthesis', async () => {
  await runs('await (await Promise.resolve({ save: async () => 7 })).save()');
  assert.deepEqual(printed, [7]);
});

test.for([
  ['frame([{ x: 1 }]).corr()', 'corr'],
  ['frame([{ x: 1 }]).x.rolling(3)', 'rolling'],
  ['frame<any>([{ x: 1 }]).melt()', 'melt'],
  ['(frame([{ x: 1 }]).x as any).isin([1])', 'isin'],
])('a method of pandas gets the query that replaces it: %s', async ([code, method]) => {
  assert.equal(await cells.execute(`import { frame } from 'dqlite-reliability';\n${code}`), false);
  assert.match(told.join(), new RegExp(`${method} is not available here.* await sql\\(`));
});

test('a shorthand property takes a variable of an earlier cell, unless a parameter hides it', async () => {
  await runs('const load = 8;');
  await runs('JSON.stringify([{ load }, ((load: number) => ({ load }))(1)])');
  assert.deepEqual(printed, ['[{"load":8},{"load":1}]']);
});

test('rows or a frame in the last expression are shown as a table', async () => {
  await runs('[{ a: 1 }, { a: 2 }]');
  assert.match(String(shown[0]!['text/html']), /<th[^>]*>a</);
  await runs('[{ at: new Date(0), all: [1, 2] }]');
  assert.match(String(shown.pop()!['text/plain']), /^at +all\n/);
  await runs(`new (require('danfojs-node').DataFrame)([{ b: 1 }]).describe()`);
  assert.match(String(shown[1]!['text/plain']), /^index +b\ncount +1\n/);
});

test('a frame treats missing values as pandas does', async () => {
  await runs(`import * as dfd from 'danfojs-node';
    import { frame } from 'dqlite-reliability';
    const runs = frame([{ run: 'a', fault: 'crash' }, { run: 'b', fault: 'crash' }, { run: 'c', fault: null }]);
    const waits = frame([{ run: 'a', waited_s: 3 }, { run: 'b', waited_s: null }]);
    const merged = dfd.merge({ left: runs, right: waits, on: ['run'], how: 'left' });
    dfd.concat({ dfList: [merged, runs], axis: 0 }).groupby(['fault']).col(['waited_s']).mean()`);
  assert.match(String(shown[0]!['text/plain']), /^fault +waited_s_mean\ncrash +3$/m);
  await fails(`runs.groupby(['fualt'])`);
  assert.match(told[0]!, /did you mean fault/);
  assert.deepEqual(cells.complete(`runs['fau`, 9).candidates, ['fault']);
});

test('a cell waits for outputs that it does not await, and fails if they fail', async () => {
  const late = (value: string) =>
    `new Promise<{ a: number }[]>((done, fail) => setTimeout(() => ${value}, 20))`;
  await runs(
    `const { show } = require('dqlite-reliability');\nshow(${late('done([{ a: 1 }])')});\nconst n = 1;`,
  );
  assert.equal(shown.length, 1);
  await fails(`show(${late(`fail(new Error('too late'))`)})`);
  assert.match(told[0]!, /^Error: too late/);
  await runs(`try { await show(${late('fail(0)')}); } catch {}`);
  await fails(`for (const i of [1, 2]) show(${late('fail(i)')});`);
  await runs('const next = 1;');
});

test('completes the name of a figure from any part of it', async () => {
  await runs(`import { type Data } from 'dqlite-reliability';\ndeclare const data: Data;`);
  const completed = (source: string, typed: string) => {
    const { start, end, candidates } = cells.complete(source, source.indexOf(typed) + typed.length);
    return candidates.map((name) => source.slice(0, start) + name + source.slice(end));
  };
  const latency = ['latency-distribution', 'follower-latency', 'leader-latency'];
  assert.deepEqual(
    completed(`data.figure('latency')`, 'latency'),
    latency.map((name) => `data.figure('${name}')`),
  );
  assert.deepEqual(completed(`data.figure('leader-l`, 'leader-l'), [`data.figure('leader-latency`]);
  assert.ok(completed(`data.figure('')`, `('`).length > 15);
  assert.deepEqual(completed('data.fig', 'data.fig'), ['data.figure']);
});

test('cells and Tab know what Node has', async () => {
  await runs(`import { basename } from 'node:path';\nconst name = basename(process.cwd());`);
  assert.deepEqual(cells.complete('name.toUpperC', 13).candidates, ['toUpperCase']);
  assert.ok(cells.complete('process.arg', 11).candidates.includes('argv'));
});

test('completes tables and columns in a query', () => {
  const completed = (typed: string) => {
    const source = `const rows = await ${typed}`;
    return cells.complete(source, source.length).candidates;
  };
  assert.deepEqual(completed('data.sql(`select * from requ'), ['requests']);
  assert.ok(completed(`data.query('select * from requests join `).includes('runs'));
  assert.deepEqual(completed(`data.frame("from runs where 'x' = capa`), ['capacity_per_s']);
  const { start, end, candidates } = cells.complete('data.sql(`select du from requests`)', 18);
  assert.deepEqual([start, end, candidates[0]], [17, 19, 'due_ns']);
  assert.deepEqual(completed('data.sql(`from runs`).th'), completed('data.frame("runs").th'));
});

test('an error has at most three lines, and quotes the line that failed', async () => {
  await fails(`const one: any = undefined;\none.two();`);
  assert.equal(told.join('\n').split('\n').length, 2);
  assert.match(told[0]!, /^TypeError: Cannot read .*'two'\)\nat: one\.two\(\);$/);
  await fails(`new (require('danfojs-node').DataFrame)([{ a: 'x', b: 'y' }]).groupby(['a']).mean()`);
  assert.match(told[1]!, /on column b\nChoose columns of numbers/);
});

test('compiler errors are shortened to three lines', () => {
  assert.equal(shortDiagnostics(['1:2 - a', '1:2 - b', '1:2 - c', '1:2 - d']), '1:2 - a\n1:2 - d');
  assert.equal(
    shortDiagnostics(['1:2 - a', '1:2 - b', '3:4 - c', '5:6 - d', '7:8 - e']),
    '1:2 - a\n3:4 - c\n5:6 - d',
  );
});

test('a cell that computes with a null of a query does not compile, unless it handles the null', async () => {
  await runs(`import { openDataset } from 'dqlite-reliability';
    const gaps = await openDataset(${JSON.stringify(EXAMPLE)});
    const earlier = await gaps.sql('select unnest([100, null, $last]) as ms, 4 as n', { last: 110 });`);
  for (const cell of [
    'earlier.map((row) => row.ms / 2)',
    'earlier.map(({ ms }) => Math.round(ms))',
    "(await gaps.sql('select unnest([1, null]) as ms')).filter((row) => row.ms < 5)",
  ]) {
    told = [];
    assert.equal(await cells.execute(cell), false, cell);
    assert.match(told.join(), /^1:\d+ - (row\.)?ms is null in some rows/);
  }
  await runs('earlier.map(({ ms, n }) => (ms === null ? n / 2 : ms / 2)).join()');
  await runs('earlier.map((row) => (row.ms ?? 2) / 2 + earlier[0].ms!).join()');
  await runs("(await gaps.sql('select unnest([2, 4]) as ms')).map((row) => row.ms / 2).join()");
  await runs("earlier.map((row) => 'took ' + row.ms).join()");
  assert.deepEqual(printed, ['50,2,55', '150,101,155', '1,2', 'took 100,took null,took 110']);
});

test('rows of a query are typed if DuckDB knows their types', async () => {
  await runs(`import { openDataset } from 'dqlite-reliability';
    const data = await openDataset(${JSON.stringify(EXAMPLE)});
    const first = await data.sql('with x as (select 1 n, now() as at) select * from x');`);
  const types = `select 1::decimal(5, 2) as price, 2::bigint as ms, 3::bigint as start_ns, true as ok, 'a' as word, now() as at`;
  await runs(`const [row] = await data.sql("${types}"); first[0].n.toFixed();
    const same: { price: number; ms: number; start_ns: bigint; ok: boolean; word: string; at: Date } = row;
    [typeof row.price, typeof row.ms, typeof row.start_ns, typeof row.ok, typeof row.word, row.at instanceof Date].join()`);
  assert.equal(printed.join(''), 'number,number,bigint,boolean,string,true');
  await fails(`first[0].m`);
  await fails(`row.word * 2`);
  assert.equal(told.length, 2);
  await runs(`const other = await data.sql('select 1' + ' as n'); other[0].n.toFixed()`);
});

test('a cell that fails keeps the variables that it assigned, and the earlier values of the others', async () => {
  await runs('const later = "old";');
  await fails('const found = [1, 2]; throw new Error("oops"); const later = 3, nowhere = 4;');
  await runs('found.length + later.length');
  await fails('nowhere');
  assert.match(told[1]!, /Cannot find name 'nowhere'/);
});

test('a missing await is explained', async () => {
  await fails('Promise.resolve([1]).length');
  await fails('const late = Promise.resolve([{ a: 1 }]); (late as any)[0].a');
  for (const text of told) assert.match(text, /a Promise, not yet its value: write \(await …\)/);
});

test('a stopped cell ends with its query, whenever it is stopped', {
  timeout: 60_000,
}, async () => {
  await runs(`import { openDataset } from 'dqlite-reliability';
    const data = await openDataset(${JSON.stringify(EXAMPLE)});`);
  const query = 'data.sql("select sum(a.range * b.range) from range(1000000) a, range(1000000) b")';
  const { convert } = node;
  node.convert = (...args: unknown[]) => {
    setImmediate(() => cells.interrupt());
    node.convert = convert;
    return convert(...args);
  };
  await fails(`await ${query}`);
  for (const ms of [1, 300]) {
    setTimeout(() => cells.interrupt(), ms);
    await fails(`await ${query}`);
  }
  // on Windows, this signal ends the process
  if (process.platform !== 'win32')
    await fails(`${query}.catch(() => {}); process.kill(process.pid, 'SIGINT'); while (true);`);
  await runs('await data.sql("select 1 as one")');
});

async function runs(source: string): Promise<void> {
  assert.ok(await cells.execute(source), told.join('\n'));
}

async function fails(source: string): Promise<void> {
  assert.equal(await cells.execute(source), false);
}

test('save says where it wrote', async (context) => {
  const file = relative('.', join(temporaryFolder(context), 'bars.svg'));
  await runs(`import { plot } from 'dqlite-reliability';
    await plot([{ a: 1, b: 'b' }], { mark: 'bar', x: 'a', y: 'b' }).save(${JSON.stringify(file)});`);
  assert.deepEqual(printed, [`saved ${file} in the folder of this notebook`]);
});

test('a dataset shows its setup and its main tables, without a warning', async () => {
  await runs(
    `import * as toolkit from 'dqlite-reliability'; const example = await toolkit.openDataset(${JSON.stringify(EXAMPLE)}); example`,
  );
  assert.match(String(shown[0]?.['text/html']), /Runs<.*?>146<.*dqlite 1\.18\.1.*>performance<.*?>292</s);
  assert.deepEqual([told, printed], [[], []]);
});

test.for([
  [
    "toolkit.plot(table, { mark: 'bar', x: 'ms', y: 'fault', hue: 'kind' })",
    /hue \(did you mean color\?\)\n.*There are: mark, x/,
  ],
  [
    "toolkit.plot(table, { mark: 'bar', x: { field: 'ms', log: true }, y: 'fault' })",
    /log\n.*There are: field, title, scale/,
  ],
  [
    "table.pivot({ index: 'fault', columns: 'kind', values: 'ms', aggfunc: 'max' })",
    /aggfunc \(did you mean aggregate\?\)/,
  ],
  ["table.groupby('fault', { as_index: false })", /groupby has no options, but received . as_index/],
  ["table.groupby({ by: 'fault' })", /groupby has no options, but received . by/],
  ["table.groupby('falt')", /did you mean fault/],
  ['example.sql(`from performance where kind = "write"`)', /single quotes: 'write'/],
  ['example.sql(`from runs where fault in (\'none\', "cpu-limit")`)', /single quotes: 'cpu-limit'/],
  ['example.sql(`from performance where p50_ms = "mean_m"`)', /did you mean mean_ms/],
  ['example.sql(`from runs where run_id = "runid"`)', /did you mean run_id/],
  ['example.sql(`select "workerz" from runs`)', /did you mean workers/],
] as const)('the mistake %s gets a short hint', async ([cell, hint]) => {
  await runs("const table = toolkit.frame([{ fault: 'crash', kind: 'read', ms: 1 }]);");
  assert.equal(await cells.execute(cell), false);
  assert.match(told.join('\n'), hint);
  assert.doesNotMatch(told.join('\n'), /assignable/);
});
