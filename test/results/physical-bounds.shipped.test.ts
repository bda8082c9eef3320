import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { COMMITTED_DATASETS } from '../../src/tools/pages/committed-datasets.js';
import { NOTES } from '../../src/vocabulary/notes.js';

const DELAYED_LEADER = `fault = 'network-delay' AND target_role = 'leader' AND failover_s IS NULL
  AND NOT contains(coalesce(note, ''), '${NOTES.leaderReplaced}')`;

/** Each query selects what a bound applies to, and whether it is violated. Every worker may have one request under way when a window begins. */
const BOUNDS = {
  'a delayed leader answers each worker at most once per delay': `
    SELECT run_id, sum(throughput_per_s) > workers * (1000 / severity + 1 / min(seconds)) AS is_violated
    FROM performance LEFT JOIN impact USING (run_id) WHERE ${DELAYED_LEADER} GROUP BY run_id, workers, severity`,
  'the median request to a delayed leader takes at least the delay': `
    SELECT run_id, p50_ms < severity AS is_violated FROM performance LEFT JOIN impact USING (run_id) WHERE ${DELAYED_LEADER}`,
  'a cluster without power answers nothing': `
    SELECT run_id, sum(throughput_per_s * seconds) > workers AS is_violated
    FROM performance WHERE fault = 'power-cut' GROUP BY run_id, workers`,
  // the 1% is for the time that requests had waited before the window
  "a closed loop has no more requests under way than workers (Little's law)": `
    SELECT run_id, sum(throughput_per_s * mean_ms / 1000) > 1.01 * workers AS is_violated
    FROM performance JOIN (SELECT run_id, arrivals FROM runs) USING (run_id) WHERE arrivals IS DISTINCT FROM 'open'
    GROUP BY run_id, workers`,
  'a window has no more successes than requests were due until its end': `
    SELECT run_id, levels.served > sum(counts.offered) AS is_violated
    FROM service_levels levels JOIN seconds counts USING (run_id, kind) WHERE second < to_s
    GROUP BY run_id, kind, from_s, to_s, levels.served`,
  'outcomes add up, and percentiles are in order': `
    SELECT run_id,
      ok + fail + unknown + dropped <> offered OR within_100ms > within_1s OR within_1s > ok OR p50_due_ms > p99_due_ms AS is_violated
    FROM service_levels`,
};

test('the results in data/ are physically possible, and each bound is tested by some run', async () => {
  const untested = new Set(Object.keys(BOUNDS));
  const violations: string[] = [];
  for (const name of COMMITTED_DATASETS)
    await withDataset(packagePath(`data/${name}`), async (data) => {
      for (const [bound, sql] of Object.entries(BOUNDS)) {
        const rows = await data.query<{ run_id: string; is_violated: boolean }>(
          `FROM (${sql}) WHERE is_violated IS NOT NULL`,
        );
        if (rows.length > 0) untested.delete(bound);
        for (const { run_id, is_violated } of rows)
          if (is_violated) violations.push(`${name}, ${run_id}: ${bound}`);
      }
    });
  assert.deepEqual({ violations, untested: [...untested] }, { violations: [], untested: [] });
});

test.for(COMMITTED_DATASETS)('the files in data/%s have no window that needs a correction', (name) =>
  withDataset(packagePath(`data/${name}`), async (data) => {
    assert.deepEqual(await data.query('SELECT run_id FROM corrected_windows'), []);
  }),
);
