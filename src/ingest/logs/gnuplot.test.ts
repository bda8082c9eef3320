import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { readLog, writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns } from '../ingest.js';

/** Each run is its workers, throughput, mean latency and parameters. */
async function runsIn(context: TestContext, text: string, columns?: string): Promise<string[]> {
  const paths = [join(writeFiles(context, { 'a.dat': text }), 'a.dat')];
  const { runs } = await discoverRuns({ paths, columns });
  return runs.map(({ row, totals: [total] = [] }) =>
    [row.workers, total?.throughput_per_s, total?.mean_ms, row.client_settings].join(' ').trim(),
  );
}

const ROWS = '   1    410.5   2.4\n  16   3100     5.1\n';
const RUNS = ['1 410.5 2.4', '16 3100 5.1'];

test.for([
  `threads  tps  mean_ms\n${ROWS}`,
  `threads  tps  mean_ms\n-------  ---  -------\n${ROWS}`,
  `#threads tps mean_ms\n${ROWS}# 32 9 9\n`,
  `# etcd write throughput\n# threads tps mean_ms\n# three small nodes\n\n${ROWS}`,
  `# Clients Throughput (ops/s) Latency (ms)\n${ROWS}`,
  `# Clients   Requests per second   Mean latency [ms]\n${ROWS}`,
  `# Columns: 1:threads, 2:tps, 3:mean_ms\n${ROWS}`,
  '#\tthreads\ttps\tmean_ms\n1\t\t410.5\t2.4\n16\t3100\t5.1\n',
  '# threads tps mean_ms\r\n1 410,5 2,4 # cold\r\n\r\n16 3100 5,1 \r\n',
])('an aligned table needs no option: %j', async (text, context) => {
  assert.deepEqual(await runsIn(context, text), RUNS);
});

test.for(['', '# Throughput vs latency\n', '# a b c\n'])(
  'columns are numbered as in gnuplot, below %j',
  async (title, context) => {
    assert.deepEqual(await runsIn(context, title + ROWS, 'workers=1,throughput=2,mean=3:ms'), RUNS);
  },
);

test('a title is no header', async (context) => {
  await assertUserError(runsIn(context, `# Throughput vs latency\n${ROWS}`), /has no header/);
});

test('an empty cell between tabs keeps its place', async (context) => {
  assert.deepEqual(await runsIn(context, '# threads\ttps\tmean_ms\n1\t\t2\n4\t9\t3\n'), ['1  2', '4 9 3']);
});

test('an aligned row that lacks a value is an error', async (context) => {
  await assertUserError(
    runsIn(context, `# threads tps mean_ms\n${ROWS}  32      7.7\n`),
    /line 4: expected 3 values, received 2/,
  );
});

test.for(['\n\n', '\n', ''])('comments name the blocks, after %j', async (gap, context) => {
  assert.deepEqual(await runsIn(context, `# threads tps\n# raft\n1  50\n${gap}# paxos\n1  70\n`), [
    '1 50  {"data_block":"raft"}',
    '1 70  {"data_block":"paxos"}',
  ]);
});

test('blocks without names are trials only if the user says so', async (context) => {
  const text = '# threads tps\n1  50\n\n\n1  70\n';
  await assertUserError(runsIn(context, text), /parameters=none.*parameters=data_block/s);
  assert.deepEqual(await runsIn(context, text, 'trial=data_block'), ['1 50', '1 70']);
  assert.deepEqual(await runsIn(context, text, 'parameters=data_block'), [
    '1 50  {"data_block":1}',
    '1 70  {"data_block":2}',
  ]);
});

test('blank lines in an ordinary table separate nothing', async (context) => {
  assert.deepEqual(await runsIn(context, 'threads\ttps\n1\t50\n\n1\t70\n'), ['1 50', '1 70']);
});

test('a block with other columns is an error', async (context) => {
  await assertUserError(
    runsIn(context, '# threads tps\n1  50\n\n\n# threads mean_ms\n1  7\n'),
    /line 5: this block has other columns/,
  );
});

test('an aligned log has its requests, and errors name its own lines', async (context) => {
  const log = '# a test\n# sent_s latency_ms outcome\n 0.0   4  ok\n# killed\n10.0  12  fail\n';
  assert.deepEqual((await readLog(context, log)).requests, ['request ok 0-4', 'request fail 10000-10012']);
  await assertUserError(readLog(context, `${log}11.0   x  ok\n`), /line 6, column latency_ms/);
});

test('--split divides a log at its blocks', async (context) => {
  const block = '# sent_s\tlatency_ms\n0\t4\n1\t5\n';
  assert.equal((await readLog(context, block + block, { split: true })).runs.length, 2);
});

test('the error of a spreadsheet is no comment', async (context) => {
  await assertUserError(readLog(context, 'sent_s\tlatency_ms\n0\t4\n#REF!\t4\n2\t4\n'), /line 3.*#REF!/);
});
