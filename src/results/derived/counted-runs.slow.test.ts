import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { trials } from './counted-runs.js';

const onLeader = (fault: string, trial: number, fault_confirmed: boolean, more: object = {}) => ({
  run: { scenario: fault, fault, target_role: 'leader' as const, trial, fault_confirmed, seed: 1, ...more },
  outage: { fromS: 5, toS: 8 },
});
const memory = { severity: 50, severity_unit: 'MB' };

const data = await openDatasetOfLoads(afterFile, {
  healthy: { run: { seed: 1 } },
  reached: onLeader('memory-limit', 1, true, memory),
  unreached: onLeader('memory-limit', 2, false, memory),
  crashed: onLeader('crash', 1, true),
  crashedAgain: onLeader('crash', 2, true),
  survived: onLeader('crash', 3, false),
  crashedLater: onLeader('crash', 4, true, { seed: 2 }),
  paused: onLeader('pause', 1, true),
  notPaused: onLeader('pause', 2, false),
});

test('speed and outages are of the same runs', async () => {
  const counted = ['crashed', 'crashedAgain', 'crashedLater', 'healthy', 'reached', 'unreached'];
  const ofSpeed = await data.query<{ run_id: string }>(
    'SELECT DISTINCT run_id FROM performance ORDER BY ALL',
  );
  assert.deepEqual(
    ofSpeed.map(({ run_id }) => run_id),
    counted,
  );
  assert.deepEqual(
    (await trials(data)).map(({ run_id }) => run_id),
    counted,
  );
});

test.for(['disruption_s', 'in_time'])(
  'the mean of %s has the runs of every session, and those that never reached their limit',
  async (measure) => {
    const rows = await data.query(
      `SELECT DISTINCT fault, trials FROM estimates WHERE measure = $measure AND fault <> 'none' ORDER BY fault`,
      { measure },
    );
    assert.deepEqual(rows, [
      { fault: 'crash', trials: 3 },
      { fault: 'memory-limit', trials: 2 },
    ]);
  },
);

test('a run that never reached its limit does not hide that the others stayed down', async (context) => {
  const staysDown = (trial: number) => ({
    ...onLeader('memory-limit', trial, true, memory),
    outage: { fromS: 5, toS: 60 },
  });
  const unreached = { ...onLeader('memory-limit', 3, false, memory), outage: { fromS: 5, toS: 5 } };
  const limited = await openDatasetOfLoads(context, {
    down: staysDown(1),
    downAgain: staysDown(2),
    unreached,
  });
  const rows = await limited.query(
    `SELECT trials, lower_bound, value > 10 AS is_long FROM estimates WHERE measure = 'downtime_s'`,
  );
  assert.deepEqual(rows, [{ trials: 2, lower_bound: true, is_long: true }]);
});
