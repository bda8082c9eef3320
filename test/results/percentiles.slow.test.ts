import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { type Data, openDataset } from '../../src/notebook/data/data.js';
import { PERCENTILE_FACTS } from '../../src/vocabulary/percentiles.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../helpers/data/made-up-study.js';
import { assertUserError } from '../helpers/rejects.js';

const FACTS = Object.entries(PERCENTILE_FACTS);
const COLUMNS = FACTS.map(([column]) => column).join(', ');

async function open(context: TestContext, folder: string): Promise<Data> {
  const data = await openDataset(folder);
  context.onTestFinished(() => data.close());
  return data;
}

/** Its latencies are 1 to 2,000 ms, in a mixed order. The slowest ones fail. */
function logOf(failures: number): string {
  const lines = Array.from({ length: 2000 }, (_, i) => {
    const ms = ((i * 7) % 2000) + 1;
    return `${1.7e9 + i / 100},${ms},${ms > 2000 - failures ? 'fail' : 'ok'}`;
  });
  return `sent_s,latency_ms,outcome\n${lines.join('\n')}\n`;
}

test('a log has each percentile by nearest rank, with a note if few requests are slower', async (context) => {
  const data = await open(context, await ingestLogs(context, { 'a.csv': logOf(0) }, { fault: 'none' }));
  const rows = await data.sql(`select metric, mean, note from performance_summary where metric like 'p%'`);
  assert.deepEqual(
    rows.map(({ metric, mean, note }) => [metric, Math.round(mean), /is of fewer than/.test(note)]),
    FACTS.map(([column, { percent }]) => [column, Math.round(20 * percent), percent > 99.5]),
  );
});

test('a percentile that falls on failed requests has no mean, but the lower ones have', async (context) => {
  const data = await open(context, await ingestLogs(context, { 'a.csv': logOf(150) }, { fault: 'none' }));
  const rows = await data.sql(
    `select mean, note from performance_summary where metric in ('p90_ms', 'p95_ms')`,
  );
  assert.deepEqual(
    rows.map(({ mean, note }) => [mean && Math.round(mean), /falls on failed/.test(note)]),
    [
      [1800, false],
      [null, true],
    ],
  );
});

test.for(FACTS)(
  'a table of runs, a query and --statistic take %s',
  async ([column, { name, percent }], context) => {
    const table = `fault,role,threads,tps,${percent}% (us)\nnone,,8,100,2000\nflood,leader,8,50,6000\n`;
    const data = await open(context, await ingestLogs(context, { 'a.csv': table }));
    const ratios = `select mean, ratio from performance_summary where metric = '${column}' and fault = 'flood'`;
    assert.deepEqual(await data.sql(ratios), [{ mean: 6, ratio: 3 }]);
    for (const options of [{}, { statistic: name }]) {
      const figure = await data.figure('leader-latency', options);
      assert.match(figure.caption ?? '', new RegExp(`^${percent === 50 ? 'Median' : name} latency with`));
      assert.match(figure.svg, /3(\.0+)?×/);
    }
    const queried = await openDataset({ query: `select 7 as ${column}` });
    context.onTestFinished(() => queried.close());
    assert.deepEqual(await queried.sql(`select ${column} as ms from performance`), [{ ms: 7 }]);
  },
);

test.for([
  ['tps,p95\n5,7\n', 'p95 = 7 and p95_ms is null'],
  ['read_tps,write_tps,p95_ms\n5,5,7\n', "kind = 'request' and p95_ms = 7"],
])('a p95 without a unit, or of all requests, is kept: %j', async ([table = '', condition], context) => {
  const data = await open(context, await ingestLogs(context, { 'a.csv': table }));
  assert.equal((await data.sql(`from performance where ${condition}`)).length, 1);
});

test.for([
  ['tps,p95_ms\n5,-2\n', /at least 0.*ignore=p95_ms/],
  ['tps,p95_ms,latency_p95_ms\n5,7,9\n', /may each be the p95/],
] as const)('an unclear p95 stops the import: %j', ([table, message], context) =>
  assertUserError(ingestLogs(context, { 'a.csv': table }), message),
);

test('a study without the columns gets them from its quantiles, except where requests failed', async (context) => {
  const folder = temporaryFolder(context);
  const latencyMs = (kind: string, atMs: number, round: number, worker: number) =>
    kind === 'write' && round === 2 && worker === 0 && atMs > 50 ? null : 1 + ((atMs * 37) % 11) / 7;
  await writeStudyTrial(folder, [{ setting: withoutFault(9), latencyMs }], { trial: 1 });
  const out = join(folder, 'data');
  await ingest({ paths: [join(folder, 'captures')], out });
  const query = `select ${COLUMNS} from performance order by kind`;
  const [reads, writes] = await (await open(context, out)).sql(query);
  assert.ok(reads.p50_ms < reads.p90_ms && writes.p90_ms > 0);

  const totals = join(out, 'run_totals.csv');
  const rows = readFileSync(totals, 'utf8').trimEnd().split('\n');
  writeFileSync(totals, `${rows.map((row) => row.split(',').slice(0, 8).join()).join('\n')}\n`);
  const earlier = await open(context, out);
  assert.deepEqual(await earlier.sql(query), [
    reads,
    { ...writes, p90_ms: null, p95_ms: null, p999_ms: null },
  ]);
});
