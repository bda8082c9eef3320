import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { readDataPackage, updateDataPackage } from '../../src/dataset/datapackage.js';
import { type IngestOptions, ingest } from '../../src/ingest/ingest.js';
import { MAX_CONFIGURATIONS } from '../../src/ingest/trials.js';
import { tableRows } from '../../src/notebook/data/rows.js';
import { summarize } from '../../src/notebook/plot/summarize.js';
import { withDataset } from '../../src/open/dataset.js';
import { datasetPage } from '../../src/pages/readme/dataset-page.js';
import { pack } from '../../src/sharing/pack.js';
import { merge } from '../../src/sharing/rewrite/merge.js';
import { subset } from '../../src/sharing/rewrite/subset.js';
import { upgrade } from '../../src/sharing/rewrite/upgrade.js';
import { runsWhere } from '../../src/sharing/rewrite/where.js';
import { unpack } from '../../src/sharing/unpack.js';
import { requireValidAndCurrent } from '../../src/sharing/verify/verify.js';
import { writeFiles } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { assertUserError } from '../helpers/rejects.js';
import { recording, runCli } from '../helpers/run-cli.js';

const BATCHES = [
  'fault,role,threads,batch,trial,ops_per_sec,cpu_pct',
  'none,,8,10,6,4000,61.5',
  'none,,8,10,7,4200,63.2',
  'crash,follower,8,10,6,2000,58.9',
  'crash,follower,8,10,7,2100,57.1',
  'none,,8,100,6,7000,81.5',
  'none,,8,100,7,7200,83.7',
];
const BY_BATCH = { columns: 'parameters=batch' };
const AS_RESULTS = { columns: 'parameters=none' };

type Options = Omit<IngestOptions, 'paths' | 'out'>;

/** Makes the dataset `name` from the lines of a CSV file. */
async function imported(context: TestContext, lines: string[], options: Options, name = 'data') {
  const out = join(temporaryFolder(context), name);
  writeFileSync(`${out}.csv`, `${lines.join('\n')}\n`);
  await ingest({ paths: [`${out}.csv`], out, ...options });
  return out;
}

const valuesIn = (folder: string, sql: string) =>
  withDataset(folder, async (data) => (await data.query(sql)).map(Object.values));

/** Also fails on the note that a file is from another release. */
async function assertSound(folder: string): Promise<void> {
  assert.equal((await recording(() => requireValidAndCurrent(folder))).all, '');
}

test('parameters, further results and trial numbers are in the tables and their files', async (context) => {
  const data = await imported(context, BATCHES, BY_BATCH);
  assert.deepEqual(
    await valuesIn(data, `SELECT batch, trial, cpu_pct FROM performance WHERE fault = 'none'`),
    [
      [10, 6, 61.5],
      [10, 7, 63.2],
      [100, 6, 81.5],
      [100, 7, 83.7],
    ],
  );
  assert.deepEqual(await valuesIn(data, 'SELECT batch, mean FROM performance_summary ORDER BY mean'), [
    [10, 2050],
    [10, 4100],
    [100, 7100],
  ]);
  assert.match(readFileSync(join(data, 'performance.csv'), 'utf8'), /,batch,cpu_pct\n.*,10,61\.5\n/);
  const { resources } = await readDataPackage(data);
  const fields = resources.find(({ name }) => name === 'performance')?.schema?.fields ?? [];
  assert.deepEqual(
    fields.slice(-2).map((field) => [field.name, field['type']]),
    [
      ['batch', 'integer'],
      ['cpu_pct', 'number'],
    ],
  );
  await assertSound(data);
});

test.for([
  ['0.5', '1.25', [0.5, 1.25]],
  ['FALSE', 'TRUE', [false, true]],
  ['1.1', '1.10', ['1.1', '1.10']],
  ['007', '8', ['007', '8']],
  ['1', 'all', ['1', 'all']],
  ['12345678901234567891', '2', ['12345678901234567891', '2']],
] as const)(
  'a parameter with %s and %s keeps its values, also in a subset',
  async ([a, b, values], context) => {
    const data = await imported(context, ['knob,ops_per_sec', `${a},1`, `${b},2`], {
      columns: 'parameters=knob',
    });
    const sql = 'SELECT knob FROM performance ORDER BY throughput_per_s';
    assert.deepEqual((await valuesIn(data, sql)).flat(), values);
    await subset(data, `${data}-part`, { matching: await runsWhere(data, 'throughput_per_s = 2') });
    assert.deepEqual(await valuesIn(`${data}-part`, sql), [[values[1]]]);
  },
);

test('a heading that is a standard name gets a prefix', async (context) => {
  const query = `SELECT 'a' AS "Source", 'b' AS own_source, 1 AS ratio, 2 AS rowid, 'c' AS "it's ""odd""", 5 AS throughput_per_s`;
  const out = join(temporaryFolder(context), 'data');
  await ingest({ paths: [], query, out });
  assert.deepEqual(
    await valuesIn(
      out,
      `SELECT source, own_own_Source, own_source, ratio, own_ratio, own_rowid, "it's ""odd""" FROM performance_summary`,
    ),
    [['imported', 'a', 'b', null, 1, 2, 'c']],
  );
  await assertSound(out);
});

test('statistics by a parameter are those of the summary', async (context) => {
  const folder = await imported(context, BATCHES, BY_BATCH);
  const rows = await withDataset(folder, (data) => data.query(`FROM performance WHERE fault = 'none'`));
  const means = tableRows(summarize(rows, { by: 'batch', value: 'throughput_per_s' }));
  assert.deepEqual(
    means.map((row) => [row['batch'], row['mean']]),
    [
      [10, 4100],
      [100, 7100],
    ],
  );
});

test.for([
  [
    ['0', '1', '2'],
    [0, 1, 2],
  ],
  [
    ['9', '4', ''],
    [9, 4, 1],
  ],
] as const)('the trials %s get the numbers %s', async ([stated, numbers], context) => {
  const data = await imported(context, ['trial,ops_per_sec', ...stated.map((n, i) => `${n},${100 + i}`)], {});
  assert.deepEqual(
    (await valuesIn(data, 'SELECT trial FROM performance ORDER BY throughput_per_s')).flat(),
    numbers,
  );
  await assertSound(data);
});

const requestsOf = (labels: string) => Array.from({ length: 40 }, (_, i) => `${labels}${i / 10},2,ok`);

test('a log keeps its run columns, and a subset the requests of its first trial', async (context) => {
  const lines = [
    'cache,trial,sent_s,latency_ms,outcome',
    ...['64,6,', '64,7,', '128,6,'].flatMap(requestsOf),
  ];
  const data = await imported(context, lines, { columns: 'run=cache+trial' });
  assert.deepEqual(await valuesIn(data, 'SELECT cache, trial FROM performance ORDER BY ALL'), [
    [64, 6],
    [64, 7],
    [128, 6],
  ]);
  await subset(data, `${data}-small`, { operationsOfTrials: 1 });
  assert.deepEqual(
    await valuesIn(`${data}-small`, 'SELECT trial FROM runs SEMI JOIN attempts USING (run_id)'),
    [[6], [6]],
  );
});

test('a further column in the mapping of logs is a parameter, which separates their baselines', async (context) => {
  const log = (labels: string) => ['sent_s,latency_ms,outcome', ...requestsOf(labels)].join('\n');
  const folder = writeFiles(context, {
    'a.csv': log(''),
    'b.csv': log('1'),
    'mapping.csv': 'folder,scenario,workers,batch\na.csv,small,1,10\nb.csv,large,1,100\n',
  });
  const out = join(folder, '../data');
  await ingest({ paths: [folder], mapping: join(folder, 'mapping.csv'), out });
  assert.deepEqual(
    await valuesIn(out, 'SELECT DISTINCT batch, trials FROM performance_summary ORDER BY ALL'),
    [
      [10, 1],
      [100, 1],
    ],
  );
});

test('a merge pools the trials of a configuration, and each keeps its origin', async (context) => {
  const mine = await imported(
    context,
    ['run_id,ops_per_sec,cpu_pct', 'a,100,50.5', 'b,200,60.1'],
    AS_RESULTS,
    'mine',
  );
  const theirs = await imported(
    context,
    ['run_id,ops_per_sec,mem_mb', 'c,600,7.3', 'e,400,9.1'],
    AS_RESULTS,
    'theirs',
  );
  const later = await imported(context, ['run_id,ops_per_sec', 'd,700'], {}, 'mine');
  const [both, all] = [`${mine}-both`, `${mine}-all`];
  await merge([mine, theirs], both);
  await merge([both, later], all);
  assert.deepEqual(await valuesIn(all, 'SELECT origin, cpu_pct, mem_mb FROM performance ORDER BY run_id'), [
    ['mine', 50.5, null],
    ['mine', 60.1, null],
    ['theirs', null, 7.3],
    ['mine-2', null, null],
    ['theirs', null, 9.1],
  ]);
  assert.deepEqual(await valuesIn(all, 'SELECT trials, mean FROM performance_summary'), [[5, 400]]);
  assert.deepEqual(await runsWhere(all, `origin = 'theirs' and mem_mb < 8`), ['c']);
  await assertSound(all);
});

test('the performance.csv of a merge is imported with its trials pooled', async (context) => {
  const mine = await imported(context, ['run_id,ops_per_sec', 'a,100', 'b,200'], {}, 'mine');
  const theirs = await imported(context, ['run_id,ops_per_sec', 'c,600'], {}, 'theirs');
  await merge([mine, theirs], `${mine}-both`);
  await ingest({ paths: [`${mine}-both/performance.csv`], out: `${mine}-again` });
  assert.deepEqual(await valuesIn(`${mine}-again`, 'SELECT trials, mean FROM performance_summary'), [
    [3, 300],
  ]);
});

test('a merge does not pool runs that differ in a parameter that is constant in each dataset', async (context) => {
  const small = await imported(context, ['run_id,batch,ops_per_sec', 'a,10,100', 'b,10,200'], BY_BATCH);
  const large = await imported(context, ['run_id,batch,ops_per_sec', 'c,100,600'], BY_BATCH);
  await merge([small, large], `${small}-both`);
  assert.deepEqual(
    await valuesIn(`${small}-both`, 'SELECT batch, mean FROM performance_summary ORDER BY ALL'),
    [
      [10, 150],
      [100, 600],
    ],
  );
});

test('a package has the columns, without formulas or passwords', async (context) => {
  const lines = ['@mode,dsn,ops_per_sec', '=fast,pg://me:hunter2@db,100', '=slow,pg://me:hunter2@other,50'];
  const data = await imported(context, lines, { columns: 'parameters=@mode+dsn' });
  const sent = `${data}-sent`;
  await pack(data, `${data}.tar`, async () => '# A dataset\n');
  await unpack(`${data}.tar`, sent);
  const textOf = (file: string) => readFileSync(join(sent, file), 'utf8');
  const [row] = parse<Record<string, string>>(textOf('performance.csv'), { columns: true });
  assert.equal(row?.["'@mode"], "'=fast");
  assert.deepEqual(await valuesIn(sent, 'SELECT "@mode", dsn FROM performance LIMIT 1'), [
    ['=fast', 'pg://me:[redacted]@db'],
  ]);
  for (const file of ['run_values.csv', 'runs.csv', 'performance.csv'])
    assert.doesNotMatch(textOf(file), /hunter2/);
  assert.match(textOf('DICTIONARY.md'), /\| `@mode` \| VARCHAR\? \|/);
  assert.match(textOf('croissant.json'), /"performance\/dsn"/);
  await assertSound(sent);
});

test('a changed further result is a changed run', async (context) => {
  const out = await imported(context, BATCHES, BY_BATCH);
  const again = () => ingest({ paths: [`${out}.csv`], out, ...BY_BATCH });
  await again();
  writeFileSync(`${out}.csv`, BATCHES.join('\n').replace('61.5', '16.5'));
  await assertUserError(again(), /1 run changed/);
});

test('the parameters of a dataset without run_values come from its settings', async (context) => {
  const data = await imported(context, BATCHES, BY_BATCH);
  const { resources } = await readDataPackage(data);
  await updateDataPackage(data, { resources: resources.filter(({ name }) => name !== 'run_values') });
  rmSync(join(data, 'run_values.csv'));
  const sql = 'SELECT sum(batch) FROM performance';
  assert.deepEqual(await valuesIn(data, sql), [[240]]);
  await upgrade(data);
  assert.deepEqual(await valuesIn(data, sql), [[240]]);
  await assertSound(data);
});

test('the page of imported runs does not say how they were measured', async (context) => {
  const page = await withDataset(await imported(context, BATCHES, BY_BATCH), datasetPage);
  assert.match(page, /divided by that of its baseline/);
  assert.doesNotMatch(page, /same seconds|fills the store|injector/i);
});

test('too many configurations are refused, with the column that makes them', async (context) => {
  const rows = Array.from({ length: MAX_CONFIGURATIONS + 1 }, (_, i) => `${i},100`);
  await assertUserError(
    imported(context, ['batch,ops_per_sec', ...rows], BY_BATCH),
    /at most 2,000 configurations, received 2,001. They differ in batch \(2001 values\)/,
  );
});

test('a command previews its files once, and a check does not', async (context) => {
  const table = 'system,fault,outage_s\nOurs,crash,1\nOurs,crash,2\nRaft,crash,5\nRaft,crash,6\n';
  const cwd = writeFiles(context, {
    'a.csv': table,
    'b.csv': table.replace('1', '1.5'),
    'paper.yml':
      'defaults: { data: a.csv, figure: stated-outages }\nfigures:\n  ours: { database: Ours }\n  raft: { database: Raft }\n',
  });
  const countPreviews = async (...args: string[]) => {
    const { exitCode, all } = await runCli(args, { cwd });
    assert.equal(exitCode, 0, all);
    return all.split('Read a table of runs').length - 1;
  };
  assert.equal(await countPreviews('figures', '--paper', 'paper.yml'), 1);
  assert.equal(await countPreviews('figures', '--paper', 'paper.yml', '--check'), 0);
  assert.equal(await countPreviews('compare', 'a.csv', 'b.csv', '--out', 'compared'), 1);
});
