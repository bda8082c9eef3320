import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { NOTES } from '../../vocabulary/notes.js';
import type { Queryable } from '../core/query.js';
import { countUnbounded, measuredSummaries } from './summaries.js';
import type { PerformanceRow } from './table.js';

const on = (target_role: 'leader' | 'follower', fault: string, more: object = {}) => ({
  ...{ scenario: fault, fault, target_role, target_node: 'raft1' },
  ...{ inject_at_s: 0, fault_confirmed: true, seed: 1, ...more },
});
const memory = { severity: 50, severity_unit: 'MB' };

/** Half of the requests are reads. By default, 100 are due each second for 20 s. */
const LOADS: Record<string, MadeUpLoad> = {
  healthy1: { run: { seed: 1 } },
  healthy2: { perS: 300, run: { seed: 1, trial: 2, other_cpu_fraction: 0.3 } },
  replaced: { perS: 10, run: { seed: 1, repeated: true } },
  reached: { perS: 40, run: on('leader', 'memory-limit', memory) },
  unreached: { perS: 60, run: on('leader', 'memory-limit', { ...memory, trial: 2, fault_confirmed: false }) },
  missed: { run: on('follower', 'pause', { fault_confirmed: false }) },
  fading: { failing: { fromS: 15, toS: 18, only: 'write' }, run: on('leader', 'disk-full') },
  frozen: {
    outage: { fromS: 5, toS: 9 },
    unknown: 2,
    run: on('leader', 'pause', { inject_at_s: 5, lift_at_s: 15 }),
  },
  // the machine was faster in this session
  laterHealthy: { perS: 400, run: { seed: 2 } },
  laterLimited: { perS: 200, run: on('leader', 'memory-limit', { ...memory, seed: 2 }) },
};

async function writesOf(context: TestContext, run: string, loads = LOADS) {
  const summaries = await measuredSummaries(await openDatasetOfLoads(context, loads));
  return summaries.find(({ kind, rows }) => kind === 'write' && rows.some(({ run_id }) => run_id === run))!;
}

/** Counts again, from the single requests. The benchmark has filled its store once every worker reads. */
const RECOUNT = `
  WITH filled AS (
    SELECT run_id, max(first_s) AS filled_s
    FROM (SELECT run_id, client, min(due_s) AS first_s FROM requests WHERE kind = 'read' GROUP BY ALL) GROUP BY ALL
  ), timed AS (
    SELECT *, greatest((fault_ns - start_ns) / 1e9, if(arrivals = 'open', 0, filled_s)) AS a, coalesce(lift_at_s, duration_s) AS b,
      outcome = 'ok' AND done_ns - start_ns BETWEEN a * 1e9 AND b * 1e9 - 1 AS is_served, due_s >= a AND due_s < b AS is_due
    FROM requests JOIN runs USING (run_id) JOIN filled USING (run_id) JOIN load_times USING (run_id)
  )
  SELECT run_id, kind, b - a AS seconds, count(*) FILTER (is_served) / (b - a) AS throughput_per_s,
    count(*) FILTER (is_due AND outcome <> 'ok' AND reason <> 'run_ended') / (b - a) AS failed_per_s,
    avg(latency_ms) FILTER (is_served) AS mean_ms,
    nullif(quantile_disc(if(outcome = 'ok', latency_ms, 1e9), 0.5) FILTER (is_due), 1e9) AS p50_ms,
    nullif(quantile_disc(if(outcome = 'ok', latency_ms, 1e9), 0.99) FILTER (is_due), 1e9) AS p99_ms
  FROM timed SEMI JOIN performance USING (run_id, kind) GROUP BY run_id, kind, a, b`;

/** Returns the number of rows whose requests are stored. */
async function assertAgreesWithRequests(data: Queryable, tolerance: number): Promise<number> {
  const table = await data.query<PerformanceRow>('FROM performance');
  const recounted = await data.query<PerformanceRow>(RECOUNT);
  for (const { run_id, kind, ...truth } of recounted) {
    const row = table.find((candidate) => candidate.run_id === run_id && candidate.kind === kind)!;
    for (const [column, expected] of Object.entries(truth)) {
      const actual = row[column as keyof PerformanceRow];
      const isNear = actual === expected || Math.abs(Number(actual) / Number(expected) - 1) < tolerance;
      assert.ok(isNear, `${run_id}, ${kind}, ${column}: ${actual}, but the requests give ${expected}`);
    }
  }
  return recounted.length;
}

test('every value matches a recount of the requests during the fault', async (context) => {
  assert.equal(await assertAgreesWithRequests(await openDatasetOfLoads(context, LOADS), 1e-9), 16);
});

test('rows of the 2022 benchmark leave out the writes that fill the store', () =>
  withDataset(packagePath('data/shipped/2022'), async (data) => {
    // the percentiles of a closed loop also have the few requests that were under way when the time began
    assert.equal(await assertAgreesWithRequests(data, 0.005), 3);
    assert.deepEqual(await data.query('SELECT kind, count(*) AS n FROM performance GROUP BY kind'), [
      { kind: 'read', n: 252 },
    ]);
  }));

test('only faults on a follower are noted as hitting an idle node', () =>
  withDataset(packagePath('data/shipped/2022'), async (data) => {
    const idle = await data.query(
      `SELECT DISTINCT target_role FROM performance WHERE contains(note, '${NOTES.idle}')`,
    );
    assert.deepEqual(idle, [{ target_role: 'follower' }]);
  }));

test('a replaced run has no row', async (context) => {
  assert.equal(await writesOf(context, 'replaced'), undefined);
});

test('a run whose fault had no effect has no row', async (context) => {
  assert.equal(await writesOf(context, 'missed'), undefined);
});

test('the mean under a limit includes the runs that never reached it', async (context) => {
  const limit = await writesOf(context, 'reached');
  assert.equal(limit.setting, 'Memory limit, leader, 50 MB, seed=1');
  assert.equal(limit.means.throughput_per_s?.value, 25);
  assert.deepEqual(limit.notes, [`${NOTES.belowLimit} in 1 of 2 trials`]);
});

test('a ratio uses the baseline of the same session', async (context) => {
  assert.equal((await writesOf(context, 'reached')).ratios.throughput_per_s?.value.toFixed(3), '0.250');
  assert.equal((await writesOf(context, 'laterLimited')).ratios.throughput_per_s?.value.toFixed(3), '0.500');
});

test('sessions with the same configurations are pooled', async (context) => {
  const { setting, rows } = await writesOf(context, 'a', {
    a: { run: { seed: 1 } },
    b: { run: { seed: 2 } },
  });
  assert.deepEqual([setting, rows.length], ['No fault', 2]);
});

test('a note reports throughput that falls during the run', async (context) => {
  // writes fail in three of the last five seconds
  assert.deepEqual((await writesOf(context, 'fading')).notes, ['throughput falls by 60 % during the run']);
});

test('a note counts the trials that other processes disturbed', async (context) => {
  assert.deepEqual((await writesOf(context, 'healthy1')).notes, [`${NOTES.disturbed} in 1 of 2 trials`]);
});

test('a note reports an outage', async (context) => {
  assert.deepEqual((await writesOf(context, 'frozen')).notes, [NOTES.outage, NOTES.otherWindow]);
});

test('a percentile that falls on failed requests has no value', async (context) => {
  const fading = await writesOf(context, 'fading');
  assert.deepEqual([fading.means.p99_ms, countUnbounded(fading, 'p99_ms')], [null, 1]);
  assert.deepEqual([fading.means.p50_ms?.value, countUnbounded(fading, 'p50_ms')], [5, 0]);
});

test('a dataset in the oldest format has the performance table', async () => {
  const folder = packagePath('test/fixtures/dataset-1');
  const rows = await withDataset(folder, (data) =>
    data.query('SELECT kind FROM performance WHERE throughput_per_s > 0'),
  );
  assert.deepEqual(rows, [{ kind: 'read' }, { kind: 'write' }]);
});
