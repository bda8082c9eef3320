import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openClientDataset, openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { impactByRun } from '../derived/impacts.js';
import { exampleRuns } from './examples.js';
import { requestPoints } from './request-points.js';
import { runByName } from './run.js';

const data = await openClientDataset(afterFile);

test('selects few of many requests, always the same, with the slowest and the failures', async () => {
  const { runs } = await exampleRuns(data);
  for (const { run_id } of runs) {
    const run = await runByName(data, run_id);
    const [all] = await data.query<{ n: number; slowest: number }>(
      `SELECT count(*)::DOUBLE AS n, max(done_ns - due_ns) FILTER (outcome = 'ok') / 1e6 AS slowest
       FROM requests WHERE run_id = '${run.run_id}'`,
    );
    const points = await requestPoints(data, run);
    assert.deepEqual(await requestPoints(data, run), points);
    assert.ok(points.length > 50 && points.length < all!.n, `${points.length} of ${all!.n}`);
    assert.equal(Math.max(...points.map(({ wait_ms }) => wait_ms ?? 0)), all!.slowest);
  }
});

test('selects a follower, a leader, and a leader that was lost', async () => {
  const { runs } = await exampleRuns(data);
  assert.equal(runs.at(-1)!.target_role, 'leader');
  assert.ok((await impactByRun(data)).get(runs.at(-1)!.run_id)!.longest_gap_s! > 1);
  assert.equal((await runByName(data, `${runs[0]!.run_id},${runs[1]!.run_id}`)).run_id, runs[0]!.run_id);
});

test('pairs a fault on the leader only with a follower that has the same workers and node settings', async (t) => {
  const load = (target_role: 'leader' | 'follower', outageS: number, settings = {}) => ({
    outage: { fromS: 5, toS: 5 + outageS },
    run: { fault: 'network-delay', target_role, lift_at_s: 11, ...settings },
  });
  const mixed = await openDatasetOfLoads(t, {
    leader: load('leader', 4),
    follower: load('follower', 1),
    '5-nodes': load('follower', 2, { node_settings: '{"nodes":5}' }),
    '3-workers': load('follower', 3, { workers: 3 }),
  });
  assert.deepEqual(
    (await exampleRuns(mixed)).runs.map(({ run_id }) => run_id),
    ['follower', 'leader'],
  );
});
