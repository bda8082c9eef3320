import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { summariesWithRatio } from '../../test/helpers/data/ratios.js';
import { outcomeEstimates } from './derived/estimates.js';
import { SUMMARY_SQL } from './derived/summary.js';
import { runMetrics } from './performance/run-measures.js';

// Each second has 50 reads of 1 ms and 50 writes of 5 ms. The fault lasts from 5 to 9 s, and requests are refused until 8 s. A refusal is
// faster than any success, so it would improve every result that took it for one.
const outage = { fromS: 5, toS: 5 };
const failing = { fromS: 5, toS: 8 };
const run = { fault: 'disk-full', target_role: 'leader', lift_at_s: 9 } as const;
const data = await openDatasetOfLoads(afterFile, {
  baseline: {},
  writes: { outage, failing: { ...failing, only: 'write' }, run: { ...run, scenario: 'writes' } },
  all: { outage, failing, run: { ...run, scenario: 'all' } },
});

/** Returns the rows of a query as lists, with counts as numbers. */
async function rowsOf(sql: string) {
  const rows = await data.query(sql);
  return rows.map((row) => Object.values(row).map((one) => (typeof one === 'bigint' ? Number(one) : one)));
}

test('a request that fails quickly is not served in time, and counts as the slowest', async () => {
  const rows = await rowsOf(
    `SELECT kind, offered, fail, ok, served, within_100ms, within_1s, mean_ms, p50_due_ms, p50_sent_ms
     FROM service_levels WHERE run_id = 'writes' AND from_s = 5 ORDER BY kind`,
  );
  assert.deepEqual(rows, [
    ['read', 200, 0, 200, 200, 200, 200, 1, 1, 1],
    ['write', 200, 150, 50, 50, 50, 50, 5, null, null],
  ]);
});

test('a second in which all writes fail has served none', async () => {
  const rows = await rowsOf(
    `SELECT second, offered, fail, unknown, ok, served, within_100ms, within_1s
     FROM seconds WHERE run_id = 'writes' AND kind = 'write' AND second IN (7, 8) ORDER BY second`,
  );
  assert.deepEqual(rows, [
    [7, 50, 50, 0, 0, 0, 0, 0],
    [8, 50, 0, 0, 50, 50, 50, 50],
  ]);
});

test('a refusal does not end an outage, and leaves no write in doubt', async () => {
  const rows = await rowsOf(
    `SELECT run_id, first_read_s, first_write_s, outage_s, back_s, degraded_s, without_service_s, unknown_writes
     FROM recovery ORDER BY run_id`,
  );
  assert.deepEqual(rows, [
    ['all', 3.001, 3.015, 3.001, 3, 3, 3, 0],
    ['writes', 0.001, 3.015, 0, 3, 3, 0, 0],
  ]);
});

test('failed requests are counted with their reason, and without a wait', async () => {
  const rows = await rowsOf(
    `SELECT outcome, reason, n, wait_ns / 1e6 FROM errors WHERE run_id = 'writes' AND kind = 'write' ORDER BY outcome`,
  );
  assert.deepEqual(rows, [
    ['fail', 'busy', 150, null],
    ['ok', 'none', 850, 850 * 5],
  ]);
  const writes = await rowsOf(
    `SELECT n_fail, throughput_per_s, mean_ms FROM (${SUMMARY_SQL}) WHERE run_id = 'writes' AND op = 'exec'`,
  );
  assert.deepEqual(writes, [[150, 850 / 20, 5]]);
});

test('percentiles and the heat map have only successful requests', async () => {
  const shortest = await rowsOf(
    `SELECT n, since_due_ns / 1e6 FROM latencies WHERE run_id = 'writes' AND kind = 'write' AND part = 'during' AND share = 0`,
  );
  assert.deepEqual(shortest, [[50, 5]]);
  const heat = await rowsOf(`SELECT sum(operations)::INTEGER FROM latency_heat WHERE run_id = 'all'`);
  assert.deepEqual(heat, [[2000 - 300]]);
});

test('a timeline has failed requests as errors, without a latency', async () => {
  const rows = await rowsOf(
    `SELECT time_s, ok, errors, max_ms FROM timelines WHERE run_id = 'all' AND time_s IN (7, 8) ORDER BY time_s`,
  );
  assert.deepEqual(rows, [
    [7, 0, 100, null],
    [8, 100, 0, 5],
  ]);
});

const isFailingWrites = (one: { scenario: string; kind: string }) =>
  one.scenario === 'writes' && one.kind === 'write';

test('estimates have the fraction that failed, and the throughput is without it', async () => {
  const { fail, in_time, late, unknown } = (await outcomeEstimates(data)).find(isFailingWrites)!.estimates;
  assert.deepEqual([fail?.value, in_time?.value, late?.value, unknown?.value], [0.75, 0.25, 0, 0]);
  const { ratios, means } = (await summariesWithRatio(data)).find(isFailingWrites)!;
  assert.deepEqual([ratios.throughput_per_s?.value, ratios.mean_ms?.value, means.p99_ms], [0.25, 1, null]);
});

test('in a comparison, failed requests wait until the end of the fault', async () => {
  const writes = (await runMetrics(data)).find(
    ({ run_id, kind }) => run_id === 'writes' && kind === 'write',
  )!;
  assert.deepEqual([writes.onTime, writes.median_ms], [0.25, 4000]);
  assert.ok(writes.censored.includes('median_ms'));
});
