import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { NOTES } from '../../vocabulary/notes.js';
import { COMMITTED_DATASETS } from '../pages/committed-datasets.js';

const DELAYED_LEADER = `fault = 'network-delay' AND target_role = 'leader' AND failover_s IS NULL
  AND NOT contains(coalesce(note, ''), '${NOTES.leaderReplaced}')`;

/** Each query selects the runs that violate a bound. Every worker may have one request under way when a window begins. */
const VIOLATIONS = {
  'a delayed leader answers each worker at most once per delay': `
    SELECT run_id FROM performance LEFT JOIN impact USING (run_id)
    WHERE ${DELAYED_LEADER}
    GROUP BY run_id, workers, severity HAVING sum(throughput_per_s) > workers * (1000 / severity + 1 / min(seconds))`,
  'the median request to a delayed leader takes at least the delay': `
    SELECT run_id FROM performance LEFT JOIN impact USING (run_id)
    WHERE ${DELAYED_LEADER} AND p50_ms < severity`,
  'a cluster without power answers nothing': `
    SELECT run_id FROM performance WHERE fault = 'power-cut'
    GROUP BY run_id, workers HAVING sum(throughput_per_s * seconds) > workers`,
  // the 1% is for the time that requests had waited before the window
  "a closed loop has no more requests under way than workers (Little's law)": `
    SELECT run_id FROM performance JOIN (SELECT run_id, arrivals FROM runs) USING (run_id) WHERE arrivals IS DISTINCT FROM 'open'
    GROUP BY run_id, workers HAVING sum(throughput_per_s * mean_ms / 1000) > 1.01 * workers`,
  'a window has no more successes than requests were due until its end': `
    SELECT run_id FROM service_levels levels JOIN seconds counts USING (run_id, kind) WHERE second < to_s
    GROUP BY run_id, kind, from_s, to_s, levels.served HAVING levels.served > sum(counts.offered)`,
  'outcomes add up, and percentiles are in order': `
    SELECT run_id FROM service_levels
    WHERE ok + fail + unknown + dropped <> offered OR within_100ms > within_1s OR within_1s > ok OR p50_due_ms > p99_due_ms`,
};

test.for(COMMITTED_DATASETS)('the results in data/%s are physically possible', (name) =>
  withDataset(packagePath(`data/${name}`), async (data) => {
    for (const [bound, sql] of Object.entries(VIOLATIONS))
      assert.deepEqual({ bound, runs: await data.query(sql) }, { bound, runs: [] });
  }),
);

test.for(COMMITTED_DATASETS)('the files in data/%s have no window that needs a correction', (name) =>
  withDataset(packagePath(`data/${name}`), async (data) => {
    assert.deepEqual(await data.query('SELECT run_id FROM corrected_windows'), []);
  }),
);
