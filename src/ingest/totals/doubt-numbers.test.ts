import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../tools/testing/logs.js';
import { assertUserError } from '../../tools/testing/rejects.js';
import { discoverRuns } from '../ingest.js';

/** @param table its lines, between spaces */
async function read(context: TestContext, table: string, columns?: string) {
  const paths = [join(writeFiles(context, { 'a.csv': table.replaceAll(' ', '\n') }), 'a.csv')];
  const { runs, notes } = await discoverRuns({ paths, columns });
  return { runs, total: runs[0]?.totals?.[0], notes: notes.map(({ note }) => note).join('\n') };
}

test.for([
  'latency_ms,tps 0,900 0,910 5,500 5,510',
  'tps,latency 900,0.5 910,0.5 500,10 510,10',
  'latency_ms,tps 1,900 5,500 10,300 50,90',
  'system,latency_ms,tps a,10,900 a,20,500 b,10,700 b,20,400',
])('a latency that forms a sweep stops the import: %s', async (table, context) => {
  await assertUserError(
    read(context, table),
    /form a sweep.*parameters=latency.*severity=latency.*mean=latency/s,
  );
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
  await assertUserError(
    read(context, table),
    /line 3, column mean_ms: a mean cannot be below half.*mean=none/s,
  );
  await assertUserError(read(context, 'read_p50_ms,read_p99_us 4,90'), /a p99 cannot be below the median/);
  assert.equal((await read(context, table, 'mean=none')).total?.p50_ms, 40);
});

test('whole ops that other columns contradict are no rate', async (context) => {
  const table = 'threads,ops,mean_ms 8,30000,4';
  await assertUserError(read(context, table), /ops may be a count.*count=ops,seconds=60s.*throughput=ops/s);
  await assertUserError(read(context, 'ops,wall_s 30000,15'), /count=ops,seconds=wall_s/);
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
  assert.match(
    (await read(context, 'tps,seconds,return_error 50,10,3 49,10,0')).notes,
    /errors=return_error/,
  );
});
