import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns } from '../ingest.js';

/** @param table its lines, between spaces */
async function read(context: TestContext, table: string, columns?: string) {
  const paths = [join(writeFiles(context, { 'a.csv': table.replaceAll(' ', '\n') }), 'a.csv')];
  const { runs, notes, columns: uses } = await discoverRuns({ paths, columns });
  return {
    runs,
    used: uses.flatMap(({ used }) => used).join(),
    total: runs[0]?.totals?.[0],
    notes: notes.map(({ note }) => note).join('\n'),
  };
}

test.for([
  'latency_ms,tps 0,900 0,910 5,500 5,510',
  'tps,latency 900,0.5 910,0.5 500,10 510,10',
  'latency_ms,tps 1,900 5,500 10,300 50,90',
  'system,latency_ms,tps a,10,900 a,20,500 b,10,700 b,20,400',
])('a latency that forms a sweep stops the import: %s', async (table, context) => {
  await assertUserError(read(context, table), /form a sweep/);
});

test('the user decides what a swept latency is', async (context) => {
  const table = 'latency_ms,tps 1,900 1,910 5,500 5,510';
  const { total, runs } = await read(context, table, 'parameters=latency_ms');
  assert.deepEqual([total?.mean_ms, runs[0]?.row.client_settings], [null, '{"latency_ms":1}']);
  assert.equal((await read(context, table, 'mean=latency_ms')).total?.mean_ms, 1);
});

test.for([
  'threads,latency_ms,tps 1,2,500 1,2,510 8,10,800 8,10,810',
  'batch,latency_ms,tps 1,2,500 1,2,510 8,10,800 8,10,810',
  'latency_ms,tps 2,500 2,510 3,400 3,410',
  'latency_ms,tps 2,500 3,900 5,1500 20,1600',
  'mean_ms,p50_ms 2,5',
])('a rounded latency is a result: %s', async (table, context) => {
  assert.equal((await read(context, table)).total?.mean_ms, 2);
});

test('impossible latencies stop the import', async (context) => {
  const table = 'mean_ms,p50_ms 41,40 3,40';
  await assertUserError(read(context, table), /line 3, column mean_ms: a mean cannot be below half/);
  await assertUserError(read(context, 'read_p50_ms,read_p99_us 4,90'), /a p99 cannot be below the median/);
  assert.equal((await read(context, table, 'mean=none')).total?.p50_ms, 40);
});

test('whole ops that other columns contradict are no rate', async (context) => {
  const table = 'threads,ops,mean_ms 8,30000,4';
  await assertUserError(read(context, table), /ops may be a count/);
  await assertUserError(read(context, 'ops,wall_s 30000,15'), /wall_s may be a duration/);
  assert.equal((await read(context, table, 'count=ops,seconds=15s')).total?.throughput_per_s, 2000);
});

test('other whole ops are a rate, with a note', async (context) => {
  const { total, notes } = await read(context, 'threads,ops 8,2000');
  assert.equal(total?.throughput_per_s, 2000);
  assert.match(notes, /ops is read as requests per second/);
});

test('an unused column with a word for failure is named', async (context) => {
  const { notes } = await read(context, 'threads,tps,state 1,50,fine 2,90,fine 4,3,timeout');
  assert.match(notes, /column state says "timeout" in line 4/);
});

test.for(['success_ops', 'completed_requests', 'num_acked'])(
  '%s does not split trials',
  async (heading, context) => {
    const { runs } = await read(context, `${heading},tps 500,50 500,49 20,2`);
    assert.equal(new Set(runs.map(({ row }) => row.client_settings)).size, 1);
  },
);

test('a column after the number of successes does not split trials without a question', async (context) => {
  const table = 'success_ops,failure_rate,tps 500,0,50 500,0,49 20,0.96,2';
  await assertUserError(read(context, table), /differ only in failure_rate/);
});

test('the consistency level ALL is no operation type', async (context) => {
  assert.doesNotMatch((await read(context, 'consistency,tps ALL,50 ALL,49')).notes, /kind=/);
});

test('return_error counts failed requests', async (context) => {
  assert.match((await read(context, 'tps,seconds,return_error 50,10,3 49,10,0')).used, /errors=return_error/);
});

test.for([
  ['a count beside its rate', 'threads,elapsed_sec,read.ops,read.rps 4,5,2000,400 8,5,3500,700', 400],
  ['the same rate twice', 'kops_per_sec,throughput 0.4,400 0.7,700', 400],
  ['transactions beside queries', 'tps,qps 400,8000 700,14000', 400],
] as const)('%s is no question', async ([, table, rate], context) => {
  assert.equal((await read(context, table)).total?.throughput_per_s, rate);
});

const STAGES = 'inserts_per_s,total_p50_ms,lock_p50_ms,write_p50_ms 50.5,20.4,4.2,12.1 49.5,20.6,4.3,3.2';

test.for([
  ['a total and a stage', STAGES, 'median'],
  ['only stages', 'threads,lock_p99_ms,write_p99_ms 1,4.2,12.1 2,4.3,3.2', 'p99'],
  ['two rates', 'throughput,goodput 900,400 910,410', 'throughput'],
] as const)('columns that claim one result stop the import: %s', async ([, table, result], context) => {
  await assertUserError(read(context, table), new RegExp(`may each be the ${result}, but they differ`));
});

test('a latency that the user names replaces that of a stage', async (context) => {
  const { runs } = await read(context, STAGES, 'p50=total_p50_ms');
  assert.deepEqual(
    runs[0]?.totals?.flatMap(({ p50_ms }) => p50_ms ?? []),
    [20.4],
  );
});

test.for(['None', 'inf', '-1', '?', 'N/A', 'FAILED', '\x1b[31m-\x1b[0m'])(
  '%j is a missing value in runs and in a series',
  async (cell, context) => {
    const { total } = await read(context, `threads,successful_ops_per_sec,mean_ms 8,400,${cell} 9,500,2`);
    assert.deepEqual([total?.throughput_per_s, total?.mean_ms], [400, null]);
    const { runs } = await read(context, `time_s,ok_per_s,mean_ms 0,400,${cell} 1,500,2 2,450,3`);
    assert.deepEqual(Array.from(runs[0]?.series?.kinds[0]?.mean_ms ?? []), [Number.NaN, 2, 3]);
  },
);

test.for([
  ['measured', 'fault,outage_s,tps crash,7,50 crash,13,51 crash,6,60 crash,9,62', [7, 13, 6, 9]],
  ['chosen once each', 'fault,outage_s,tps pause,5,50 pause,10,40 pause,30,30', []],
  ['chosen in fractions', 'outage_s,tps 0.5,50 1.5,40 0.5,51 1.5,41', []],
  ['measured, and last', 'fault,tps,outage_s crash,50,1.5 crash,51,1.4', [1.5, 1.4]],
  ['chosen', 'system,outage_s,tps a,5,50 a,10,40 b,5,60 b,10,52', []],
  ['described in words', 'trial,tps,failover_s 1,50,>30 1,51,>30', []],
] as const)('an outage beside a throughput that is %s', async ([, table, outages], context) => {
  const { runs, total } = await read(context, table);
  assert.deepEqual(
    [runs.flatMap(({ outage }) => outage?.outage_s ?? []), total?.throughput_per_s],
    [outages, 50],
  );
});
