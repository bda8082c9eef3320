import assert from 'node:assert/strict';
import { test } from 'vitest';
import { RUNTIME_KINDS } from '../../collect/runtimes/index.js';
import { openDataset } from '../../src/open/dataset.js';
import { verify } from '../../src/sharing/verify/verify.js';
import { runScenarios } from '../helpers/clusters/run-scenarios.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

const PAUSE = {
  title: 'A short pause',
  question: 'Are the operations of a pause recorded with their whole waits?',
  workload: 'registers',
  workers: 4,
  client: { rate: 60, spacing: 'uniform' },
  fault: { kind: 'pause', target: 'leader', inject_at: 2, lift_at: 5 },
};

test('all that was due while the leader was paused is recorded, with its whole wait', async (context) => {
  const opened = RUNTIME_KINDS.compose.open(`test-client-${process.pid}`, () => {});
  const asked = [{ scenario: PAUSE, durationS: 8 }];
  const played = (await runScenarios(temporaryFolder(context), opened, asked))[0]!;
  assert.deepEqual(await verify(played.data), []);
  const data = await openDataset(played.data);
  context.onTestFinished(() => data.close());
  const { status, driver_role, fault_confirmed, offered_per_s, rows_found } = played.run;
  assert.deepEqual([status, driver_role, fault_confirmed], ['complete', 'client', true]);
  assert.deepEqual([offered_per_s, rows_found], [60, null]);
  const [all] = await data.query<Record<string, number>>(
    'SELECT sum(offered)::INTEGER AS offered, sum(ok + fail + unknown + dropped)::INTEGER AS accounted FROM seconds',
  );
  assert.equal(all!['offered'], 480);
  assert.equal(all!['accounted'], 480);
  // what was due a second into the pause was answered after it, or never
  const [hit] = await data.query<{ due: number; quick: number }>(
    `SELECT count(DISTINCT operation)::INTEGER AS due,
       count(DISTINCT operation) FILTER (outcome = 'ok' AND done_ns - intended_ns < 500000000)::INTEGER AS quick
     FROM attempts, (SELECT min(time_ns) AS paused FROM events WHERE event = 'fault_injected')
     WHERE intended_ns BETWEEN paused + 500000000 AND paused + 1500000000`,
  );
  assert.ok(hit!.due >= 55 && hit!.due <= 65, `${hit!.due} operations were due within a second`);
  assert.equal(hit!.quick, 0);
  const [felt] = await data.query<{ longest: number }>('SELECT longest_wait_s AS longest FROM recovery');
  assert.ok(felt!.longest > 1.5, `the longest wait was ${felt!.longest} s`);
});
