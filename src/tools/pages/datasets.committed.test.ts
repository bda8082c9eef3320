import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import {
  closeCommitted,
  countRuns,
  leastInTime,
  openCommitted,
} from '../../../test/helpers/data/committed-datasets.js';
import { isZeroLevel } from '../../results/derived/baseline.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';
import { HAS_COUNTED_ROWS } from './numbers/datasets.js';

// Checks the claims of dataset pages that are not generated.

afterAll(closeCommitted);

test('no run of the reference lacks an acknowledged write', async () => {
  assert.ok((await countRuns('reference', HAS_COUNTED_ROWS)) > 0);
  assert.equal(await countRuns('reference', `${HAS_COUNTED_ROWS} AND rows_found < acknowledged_writes`), 0);
});

test('what a slow follower costs writes', async () => {
  const all = await measuredSummaries(await openCommitted('slow-follower'));
  const writes = all.filter(({ kind, baseline }) => kind === 'write' && baseline);
  const delays = writes.filter(({ fault }) => fault === 'network-delay');
  const [injector, ...stalls] = writes.filter(({ fault }) => fault === 'disk-slow');
  assert.deepEqual([delays.length, stalls.length, isZeroLevel(injector!)], [4, 3, true]);
  for (const { ratios } of writes) assert.ok(Math.abs(ratios.throughput_per_s!.value - 1) < 0.03);
  for (const { ratios } of delays) {
    assert.ok(Math.abs(ratios.p50_ms!.value - 1) < 0.03);
    assert.ok(ratios.p99_ms!.low! < 1 && ratios.p99_ms!.high! > 1 && ratios.p99_ms!.high! < 1.5);
  }
  for (const { ratios } of stalls) {
    assert.ok(Math.abs(ratios.p50_ms!.value - 1.5) < 0.06);
    assert.ok(ratios.p50_ms!.value < injector!.ratios.p50_ms!.value);
  }
  assert.equal(await leastInTime('slow-follower', "kind = 'write'"), 1);
});

test('where a delay also hit loopback, three voters of dqlite served a client outside them', async () => {
  const delayed = "regexp_matches(fault, 'network-(delay|jitter)($|\\+)')";
  const plain =
    "database = 'dqlite' AND driver_role = 'client' AND runtime = 'compose' AND node_settings IS NULL";
  let count = 0;
  const sparingLoopback = ['shipped/severity', 'shipped/study', 'shipped/three-systems'];
  for (const name of COMMITTED_DATASETS.filter((name) => !sparingLoopback.includes(name))) {
    count += await countRuns(name, delayed);
    assert.equal(await countRuns(name, `${delayed} AND (${plain}) IS NOT TRUE`), 0, name);
  }
  assert.ok(count > 0);
});
