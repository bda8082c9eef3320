import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import { openDataset, sql } from '../../src/index.js';
import { writeFiles } from '../helpers/data/logs.js';
import { runCli } from '../helpers/run-cli.js';

const GUIDE = readFileSync(packagePath('docs/measurements.md'), 'utf8');
const [FILTER, CLIENTS, JSON_ARRAY, FILE_NAMES] = [...GUIDE.matchAll(/```sql\n(.*?)```/gs)].map(
  ([, text]) => text,
);
const MAIN = packagePath('dist/src/cli/main.js');

const seconds = (rates: number[]) => `second,ops\n${rates.map((rate, i) => `${i},${rate}\n`).join('')}`;
const FILES = {
  'log.csv':
    'loss,warmup,ms\n0,true,900\n0,false,2\n0,false,4\n0,false,30\n0.05,true,900\n0.05,false,20\n0.05,false,40\n',
  'clients/a.csv': seconds([100, 100, 100, 0, 0, 90]),
  'clients/b.csv': seconds([50, 50, 50, 0, 0, 30]),
  'failover.json':
    '[{"name": "etcd", "failovers_ms": [1200, 1400]}, {"name": "TiKV", "failovers_ms": [9000]}]',
  'kills/timeout-300.txt': 'kill 1: down for 0.4 s\nkill 2: down for 0.6 s\n',
  'kills/timeout-1000.txt': 'kill 1: down for 1.5 s\n',
};

function folderWith(context: TestContext, more: Record<string, string> = {}) {
  const cwd = writeFiles(context, { ...FILES, ...more });
  const run = (...args: string[]) => runCli(args, { cwd });
  return { cwd, run };
}

test.for([
  [
    'filters',
    FILTER,
    'select fault, severity, p50_ms from performance order by 1',
    [
      ['network-loss', 5, 30],
      ['none', null, 4],
    ],
  ],
  [
    'adds up clients',
    CLIENTS,
    'select throughput_per_s from series order by time_s',
    [[150], [150], [150], [0], [0], [120]],
  ],
  [
    'unpacks an array',
    JSON_ARRAY,
    'select database, failover_s from impact join runs using (run_id) order by 2',
    [
      ['etcd', 1.2],
      ['etcd', 1.4],
      ['TiKV', 9],
    ],
  ],
  [
    'reads file names',
    FILE_NAMES,
    'select client_settings, disruption_s from impact join runs using (run_id) order by 2',
    [
      ['{"timeout_ms":300}', 0.4],
      ['{"timeout_ms":300}', 0.6],
      ['{"timeout_ms":1000}', 1.5],
    ],
  ],
] as const)('the query of the guide that %s', async ([, query = '', question, expected], context) => {
  const { cwd, run } = folderWith(context, { 'mine.sql': query });
  const { exitCode, all } = await run('figures', '--query', query);
  assert.equal(exitCode, 0, all);
  assert.match(all, /Main figure: figures\/query\//);
  const data = await openDataset(join(cwd, 'mine.sql'));
  assert.deepEqual((await data.sql(question)).map(Object.values), expected);
  data.close();
});

test('a dataset keeps its query through a subset, and opens without the files', async (context) => {
  const { cwd, run } = folderWith(context);
  const { stdout } = await run('ingest', '--query', JSON_ARRAY ?? '', '--out', 'all');
  assert.match(
    stdout,
    /^Read a table of runs: 3 runs, 3 rows\n +database +fault +failover_s\n +etcd +crash +1\.2\n/,
  );
  rmSync(join(cwd, 'failover.json'));
  await run('dataset', 'subset', 'all', '--scenario', 'crash', '--out', 'part');
  assert.deepEqual((await readDataPackage(join(cwd, 'part'))).queries, [JSON_ARRAY]);
  assert.match((await run('dataset', 'info', 'part')).stdout, /unnest\(failovers_ms\)/);
});

test('a repeated command notices that a file of its query has changed', async (context) => {
  const { cwd } = folderWith(context);
  // only the real program remembers its last command
  const draw = () =>
    execa('node', [MAIN, 'figures', '--query', CLIENTS ?? '', '--only', 'timeline'], { cwd, all: true });
  await draw();
  writeFileSync(join(cwd, 'clients/b.csv'), seconds([70, 70, 70, 0, 0, 30]));
  assert.match((await draw()).all, /170\/s before/);
});

test('compare reads both files with one query, and check takes a query', async (context) => {
  const trials = (times: number[]) => `down_ms\n${times.join('\n')}\n`;
  const { run } = folderWith(context, {
    'a.csv': trials([2000, 2100, 2050]),
    'b.csv': trials([9000, 9100, 9050]),
  });
  const query = (source: string) => `select 'crash' as fault, down_ms / 1000 as outage_s from ${source}`;
  const worse = await run('compare', 'a.csv', 'b.csv', '--query', query('data'), '--fail-if-worse');
  assert.deepEqual([worse.exitCode, /worse/.test(worse.stdout)], [1, true], worse.all);
  assert.match(
    (await run('compare', 'a.csv', 'b.csv', '--query', query("'a.csv'"))).stderr,
    /does not read b\.csv/,
  );
  assert.equal((await run('check', '--query', query("'a.csv'"), '--max-disruption', '5s')).exitCode, 0);
  assert.equal((await run('check', '--query', query("'b.csv'"), '--max-disruption', '5s')).exitCode, 1);
});

test('paths in the query of a paper count from its file', async (context) => {
  const { cwd, run } = folderWith(context, {
    'paper/failover.json': '[{"name": "Consul", "failovers_ms": [3000]}]',
    'paper/paper.yml': `out: figs\nfigures:\n  down: ${JSON.stringify({ figure: 'stated-outages', query: JSON_ARRAY })}\n`,
  });
  const { exitCode, all } = await run('figures', '--paper', 'paper/paper.yml');
  assert.equal(exitCode, 0, all);
  assert.match(all, /Consul/);
  assert.ok(existsSync(join(cwd, 'paper/figs/down.pdf')));
});

test('a notebook queries files, and opens a query', async (context) => {
  const { cwd } = folderWith(context);
  assert.deepEqual(await sql(`select count(*) as n from '${cwd}/log.csv' where ms > $ms`, { ms: 25 }), [
    { n: 4 },
  ]);
  const data = await openDataset({ query: `select max(ms) as p99_ms from '${cwd}/log.csv'` });
  assert.deepEqual(await data.sql('select p99_ms from performance'), [{ p99_ms: 900 }]);
  data.close();
});

test('an import shows its first rows and its unused columns once', async (context) => {
  const rows = [1, 2, 3].flatMap((trial) =>
    [0, 1, 2, 3].map((i) => `${trial},${i},${1500 + i},${i < 3 ? 'ok' : 'fail'},${i % 2}\n`),
  );
  const { run } = folderWith(context, {
    'trials.csv': `trial,sent_s,latency_us,outcome,shard\n${rows.join('')}`,
  });
  const { stdout } = await run('ingest', 'trials.csv', '--out', 'data');
  assert.match(
    stdout,
    /^Read a log of requests: 3 runs, 12 requests in 9\.0\d* s \(9 ok, 3 fail\)\n +sent_s +latency_ms +outcome\n +0 +1\.5 +ok\n +1 +1\.501 +ok\n +2 +1\.502 +ok\n +…\n/,
  );
  assert.deepEqual([stdout.match(/shard/g)?.length, stdout.match(/no fault is stated/g)?.length], [1, 1]);
});

test.for([
  ['three runs', 'threads,throughput\n1,900\n2,1700\n4,3000\n', false],
  ['four runs', 'threads,throughput\n1,900\n2,1700\n4,3000\n8,4400\n', true],
  ['a time series', 'time_s,throughput\n0,900\n1,910\n2,890\n3,905\n4,899\n', true],
] as const)('the preview of %s shows whether more rows follow', async ([, text, hasMore], context) => {
  const { run } = folderWith(context, { 'results.csv': text });
  const { stdout } = await run('ingest', 'results.csv', '--fault', 'none', '--out', 'data');
  assert.match(stdout, /^Read a /);
  assert.equal(stdout.includes('\n  …\n'), hasMore);
});

const svgOf = async (context: TestContext, figure: string, query: string) => {
  const { cwd, run } = folderWith(context);
  const { all } = await run('figures', '--only', figure, '--query', query);
  const path = join(cwd, `figures/query/${figure}.svg`);
  assert.ok(existsSync(path), all);
  return readFileSync(path, 'utf8').replace(/\s/g, ' ');
};

test('a system without a stated outage keeps its row', async (context) => {
  const rows = "from (values ('etcd', 1.5, 2), ('stuck', null, 3)) rows(database, outage_s, p50_ms)";
  assert.match(await svgOf(context, 'stated-outages', rows), /stuck.*not stated|not stated.*stuck/);
});

test('curves at different rates are named by their parameter, or by the level of their crash', async (context) => {
  const curves = (columns: string) =>
    `select ${columns}, 100 * i + n as offered_per_s, 90 * i as throughput_per_s, n + i as mean_ms from range(1, 4) a(i), range(1, 3) b(n)`;
  assert.match(await svgOf(context, 'baseline', curves('n as down')), /down=1.*down=2|down=2.*down=1/);
  const crashes = curves("'crash' as fault, n as severity, 'nodes' as severity_unit");
  assert.match(await svgOf(context, 'node-throughput', crashes), /2 nodes/);
});

test('a series that begins late has no missing rows', async (context) => {
  const { run } = folderWith(context);
  const query =
    "select range as time_s, 9 as throughput_per_s, 'crash' as fault, 8 as inject_at_s from range(5, 12)";
  const { all } = await run('figures', '--only', 'timeline', '--query', query);
  assert.match(all, /9\/s before the fault/);
  assert.doesNotMatch(all, /missing/);
});
