import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { readRuns, writeFiles } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { eachPercentile } from '../../vocabulary/percentiles.js';
import { discoverRuns, type IngestOptions } from '../ingest.js';

async function runsOf(context: TestContext, query: string, options: Partial<IngestOptions> = {}) {
  return (await discoverRuns({ paths: [], query, ...options }, temporaryFolder(context))).runs;
}

test('rows that are described alike are trials, and other columns are parameters', async (context) => {
  const runs = await runsOf(
    context,
    `from (values (3, 'read', 900), (3, 'write', 300), (3, 'read', 910), (3, 'write', 310), (5, 'read', 700))
       rows(nodes, kind, throughput_per_s)`,
  );
  assert.deepEqual(
    runs.map(({ row, totals }) => [
      row.run_id,
      row.client_settings,
      totals?.map((total) => total.throughput_per_s),
    ]),
    [
      ['nodes-3/trial-1', '{"nodes":3}', [900, 300]],
      ['nodes-3/trial-2', '{"nodes":3}', [910, 310]],
      ['nodes-5/trial-1', '{"nodes":5}', [700]],
    ],
  );
});

test('a status is obeyed, and a trial without a result fails its operation type', async (context) => {
  const runs = await runsOf(
    context,
    `from (values (6, 'read', 900, 'ok'), (6, 'write', null, null), (7, 'read', 0, 'crashed'), (7, 'write', 5, 'Timeout'))
       rows(trial, kind, throughput_per_s, status)`,
  );
  assert.deepEqual(
    runs.map(({ row, totals }) => [row.trial, row.status, row.status_reason, totals?.length]),
    [
      [6, 'complete', 'its writes failed', 1],
      [7, 'failed', 'its status is crashed', 0],
    ],
  );
});

test('a failed fraction gives the rate of failures', async (context) => {
  const [run] = await runsOf(context, 'select 100 as throughput_per_s, 0.75 as failed_fraction');
  assert.equal(run?.totals?.[0]?.failed_per_s, 300);
});

test('capitals in a heading, stray spaces and Unicode forms make no other run', async (context) => {
  const runs = await runsOf(
    context,
    `from (values ('caf\u00e9', 1), ('cafe\u0301 ', 2), ('\u00a0caf\u00e9', 3)) rows("Fault", p50_ms)`,
  );
  assert.deepEqual(
    runs.map(({ row }) => `${row.run_id} ${row.fault}`),
    ['trial-1 café', 'trial-2 café', 'trial-3 café'],
  );
});

test('a parameter that looks measured stays a parameter', async (context) => {
  const runs = await runsOf(
    context,
    'select 1234.567 * range as bytes, 900 as throughput_per_s from range(1, 4)',
  );
  assert.equal(new Set(runs.map(({ row }) => row.client_settings)).size, 3);
});

test('faults, roles and levels describe runs, and a row without a result is a failed run', async (context) => {
  const runs = await runsOf(
    context,
    `from (values ('none', 'leader', 0, 1.5), ('network-loss', 'Leader', 0.07::double * 100, 2.5), ('crash', null, null, 'nan'::double))
       rows(fault, target_role, severity, p50_ms)`,
    { role: 'follower' },
  );
  assert.deepEqual(
    runs.map(({ row }) => [row.fault, row.target_role, row.severity, row.severity_unit, row.status]),
    [
      ['crash', 'follower', null, null, 'failed'],
      ['network-loss', 'leader', 7, 'percent', 'complete'],
      ['none', 'none', null, null, 'complete'],
    ],
  );
});

test('a time is the start of its interval, and a missing row stays missing', async (context) => {
  const [run] = await runsOf(
    context,
    "select range as time_s, 10 * range as throughput_per_s, 'unknown' as missing_rows from range(6, 0, -1) where range <> 4",
  );
  const { time_s = [], width_s = [], throughput_per_s = [] } = run?.series?.kinds[0] ?? {};
  assert.deepEqual(
    [time_s, width_s, throughput_per_s].map((values) => Array.from(values)),
    [
      [1, 2, 3, 5, 6],
      [1, 1, 1, 1, 1],
      [10, 20, 30, 50, 60],
    ],
  );
});

test('seconds without a request are only an outage if the query says so', async (context) => {
  const query = (more: string) =>
    `select range // 10 / 2 as time_s, count(*) as throughput_per_s ${more} from range(70) where range not between 30 and 49 group by all`;
  await assertUserError(runsOf(context, query('')), /rows are missing between time_s 1 and 2\.5/);
  const [run] = await runsOf(context, query(", 'zero' as missing_rows"));
  assert.deepEqual(Array.from(run?.series?.kinds[0]?.throughput_per_s ?? []), [10, 10, 10, 0, 0, 10, 10]);
});

test('zeros reach to the end of the run, for each kind', async (context) => {
  const query = `select range % 4 as time_s, if(range < 4, 'read', 'write') as kind, 9 as throughput_per_s, 'zero' as missing_rows
    from range(7) where range <> 4`;
  const ratesOf = async (options = {}) =>
    (await runsOf(context, query, options))[0]?.series?.kinds.map((kind) =>
      Array.from(kind.throughput_per_s).join(''),
    );
  assert.deepEqual(await ratesOf(), ['9999', '0990']);
  assert.deepEqual(await ratesOf({ duration: 6 }), ['999900', '099000']);
});

test.for([
  { fromS: 10, injectAt: 20, afterS: 10 },
  { fromS: 5000, injectAt: 5020, afterS: 20 },
  { fromS: 5000, injectAt: 20, afterS: 20 },
])(
  '--inject-at $injectAt is $afterS s into a log from $fromS s on',
  async ({ fromS, injectAt, afterS }, context) => {
    const query = `select ${fromS} + range as sent_s, 4 as latency_ms from range(40)`;
    const { runs } = await readRuns(context, { paths: [], query, fault: 'crash', injectAt });
    assert.equal(runs[0]?.inject_at_s, afterS);
  },
);

test.for([
  { fromS: 700, duration: 706 },
  { fromS: 700, duration: 6 },
])('a series from $fromS s on with --duration $duration lasts 6 s', async ({ fromS, duration }, context) => {
  const query = `select ${fromS} + range as time_s, 9 as throughput_per_s, 'zero' as missing_rows from range(4)`;
  const [run] = await runsOf(context, query, { duration });
  assert.equal(Array.from(run?.series?.kinds[0]?.throughput_per_s ?? []).join(''), '999900');
});

test('a log without its warm-up ends at --duration', async (context) => {
  const query = 'select range as sent_s, 4 as latency_ms from range(30, 120)';
  const { runs } = await readRuns(context, { paths: [], query, duration: 120 });
  assert.equal(runs[0]?.duration_s, 90);
});

test('a row of empty results is a failed run', async (context) => {
  const runs = await runsOf(context, 'from (values (9, 1), (null, null)) rows(throughput_per_s, mean_ms)');
  assert.deepEqual(
    runs.map(({ row }) => row.status),
    ['complete', 'failed'],
  );
});

test('a stated width counts', async (context) => {
  const [run] = await runsOf(
    context,
    "select 10 * range as time_s, 2 as width_s, 5 as throughput_per_s, 'unknown' as missing_rows from range(2)",
  );
  assert.deepEqual(run?.series?.kinds[0]?.width_s, [2, 2]);
});

test('each log has its own fault time, on the clock of its requests', async (context) => {
  const query = `select t as trial, 'crash' as fault, 10 + 20 * t as inject_at_s, 10 + i as sent_s, 4 as latency_ms, i <> 7 as outcome
    from range(1, 3) trials(t), range(90) requests(i)`;
  const { runs, requests } = await readRuns(context, { paths: [], query });
  assert.deepEqual(
    runs.map((run) => [run.run_id, run.scenario, run.inject_at_s]),
    [
      ['trial-1', 'crash', 20],
      ['trial-2', 'crash', 40],
    ],
  );
  assert.equal(requests.filter((text) => !text.includes(' ok ')).length, 2);
});

test.for([
  ['select 1 as throughput_per_s, 2 as p99_us', /p99_us is no standard name \(did you mean p99_ms/],
  ['select 1 as throughput_per_s, 2 as outage_ms', /did you mean outage_s/],
  ['select 1 as p50_ms, 2 as ops_per_sec', /did you mean throughput_per_s/],
  ['select 1 as p50_ms, 2 as severty', /did you mean severity/],
  ['select 1 as p50_ms, 2 as threads', /did you mean workers/],
  ['select 1.5 as latency_ms', /has latency_ms, but lacks the time of each request, sent_s or due_s/],
  ['select 9 as throughput_per_s, 3 as failed_requests', /did you mean failed_fraction/],
  ['select 9 as p50_ms, 0.5 as failed_fraction', /beside a throughput_per_s/],
  ["select 9 as p50_ms, 'odd' as status", /expected a word such as ok or failed/],
  ['select 1 as p50_ms, 2 as latency_ms', /has no latency_ms/],
  ['select 1 as p50_ms, 2 as p50_ms', /p50_ms comes twice/],
  ['select 1 as p50_ms, avg(2)', /needs a name/],
  ['select 1 as nodes', /no result of the query has a standard name.*throughput_per_s, mean_ms/s],
  ['select null as p50_ms, null as fault', /no rows/],
  ["select 1 as p50_ms, 'Total' as database", /row of totals/],
  ["select 1 as p50_ms, 'a' || chr(0) as database", /without a NUL/],
  ['select 1 as p50_ms where false', /no rows/],
  ['select -1 as p50_ms', /p50_ms: expected a number of at least 0/],
  ["select 'slow' as p50_ms", /Could not convert string 'slow'/],
  ["select 1 as p50_ms, 'scan' as kind", /kind: expected read, write/],
  ["select 1 as p50_ms, 'crash' as fault, 'node1' as target_role", /expected leader, follower/],
  ['select 1 as p50_ms, 5 as severity', /does not name it/],
  ['select 1 as trial, range as throughput_per_s from range(2)', /several rows for the run trial-1/],
  [
    'select range // 2 as time_s, 9 as throughput_per_s from range(8)',
    /two rows of the query cover time_s 0/,
  ],
  ['select range as time_s, 9 as throughput_per_s, range as cpu from range(8)', /only one row/],
  ['select now() as time_s, 9 as throughput_per_s', /use epoch/],
  ['select nullif(range, 1) as sent_s, 9 as latency_ms from range(3)', /rows without sent_s/],
  ['select 1 as p50_ms,\n  missing from range(2)', /Binder Error.*LINE 2: +missing.*\^/s],
] as const)('%s is an error', async ([query, message], context) => {
  await assertUserError(runsOf(context, query), message);
});

test('each standard column of a run is kept', async (context) => {
  const percentiles = eachPercentile(({ percent }) => percent);
  const total = { seconds: 6, throughput_per_s: 900, failed_per_s: 5, mean_ms: 1.1, ...percentiles };
  const columns = Object.entries({ ...total, outage_s: 4, failover_s: 3 }).map(
    ([name, value]) => `${value}::float as ${name}`,
  );
  const [run] = await runsOf(context, `select 'read' as kind, 'cold' as note, ${columns}`);
  assert.deepEqual(
    [run?.totals, run?.outage],
    [[{ kind: 'read', note: 'cold', ...total }], { outage_s: 4, failover_s: 3, recovered: null }],
  );
});

test.for([{ fault: 'pause' }, { liftAt: 30 }, { values: 'baseline=crash' }])(
  '%j is not silently overridden',
  async (options, context) => {
    const query =
      "select range as time_s, 9 as throughput_per_s, 'crash' as fault, 20 as inject_at_s from range(40)";
    await assertUserError(runsOf(context, query, options), /^--(fault|lift-at|values) /);
  },
);

const VERSIONS = { 'runs.csv': 'version,cpus,trial,tps\n1.1,0.5,1,2.5\n1.10,0.50,1,2.50\n' };

test('an import stops before it pools 1.1 with 1.10, and the option that it names separates them', async (context) => {
  const options = { queryFolders: [writeFiles(context, VERSIONS)] };
  const select =
    "select version, trial, 'cpu-limit' as fault, cpus as severity, tps as throughput_per_s from";
  await assertUserError(
    runsOf(context, `${select} 'runs.csv'`, options),
    /runs\.csv, column version: 1\.10, beside 1\.1, .*types = \{'version': 'VARCHAR'\}/,
  );
  const runs = await runsOf(
    context,
    `${select} read_csv('runs.csv', types = {'version': 'VARCHAR'})`,
    options,
  );
  assert.deepEqual(
    runs.map(({ row, totals }) => [row.run_id, row.severity, totals?.[0]?.throughput_per_s]),
    [
      ['version-1.1', 0.5, 2.5],
      ['version-1.10', 0.5, 2.5],
    ],
  );
});

test('an import stops before it takes the median of numbers that are sorted as text', async (context) => {
  const queryFolders = [writeFiles(context, { 'log.csv': 'ms\n10\nNA\n9\n' })];
  const importing = runsOf(context, "select median(ms) as p50_ms from 'log.csv'", { queryFolders });
  await assertUserError(importing, /line 3, column ms: "NA" is no number/);
});

test.for([
  "select name as database, tps as throughput_per_s from 'runs.csv' join 'names.csv' using (version)",
  "select name as database, tps as throughput_per_s from 'runs.csv' r join 'names.csv' n on r.version = n.version",
  "select avg(tps) as throughput_per_s from 'runs.csv' group by version",
  "select name as database, avg(tps) as throughput_per_s from 'runs.csv' join 'names.csv' using (version) group by all",
  "select name as database, trial as sent_s, tps as latency_ms from 'runs.csv' join 'names.csv' using (version)",
  "select replace(version::varchar, '.', '_') as variant, tps as throughput_per_s from 'runs.csv'",
  "select tps as throughput_per_s from 'runs.csv' where version::varchar like '%.1'",
])('an import stops if 1.1 and 1.10 are keys of its runs: %s', async (query, context) => {
  const queryFolders = [
    writeFiles(context, { ...VERSIONS, 'names.csv': 'version,name\n1.1,old\n1.10,new\n' }),
  ];
  await assertUserError(runsOf(context, query, { queryFolders }), /column version: 1\.10, beside 1\.1,/);
});

test.for([
  "select db as database, t as sent_s, ms as latency_ms from 'mixed.csv' join 'short.csv' using (t)",
  "select db as database, avg(ms) as mean_ms from 'long.csv' join 'short.csv' using (t) group by all",
  "select db as database, avg(ms) as mean_ms from 'mixed.csv' a join 'short.csv' b on a.t >= b.t group by all",
])('two spellings of a time do not stop a join: %s', async (query, context) => {
  const files = {
    'mixed.csv': 'db,t\na,0.5\nb,0.50\n',
    'long.csv': 'db,t\na,0.50\nb,0.50\n',
    'short.csv': 't,ms\n0.5,3\n',
  };
  assert.equal((await runsOf(context, query, { queryFolders: [writeFiles(context, files)] })).length, 2);
});

test('two spellings of a level or of a time are one group', async (context) => {
  const options = { queryFolders: [writeFiles(context, VERSIONS)], fault: 'cpu-limit' };
  const byLevel = "select cpus as severity, sum(tps) as throughput_per_s from 'runs.csv' group by cpus";
  assert.equal((await runsOf(context, byLevel, options))[0]?.totals?.[0]?.throughput_per_s, 5);
  const joined = "select sum(a.tps) as throughput_per_s from 'runs.csv' a join 'runs.csv' b using (cpus)";
  assert.equal((await runsOf(context, joined, options))[0]?.totals?.[0]?.throughput_per_s, 10);
  const byTime =
    "select avg(n) as throughput_per_s from (select sum(tps) as n from 'runs.csv' group by cpus)";
  assert.equal((await runsOf(context, byTime, options))[0]?.totals?.[0]?.throughput_per_s, 5);
});
