import assert from 'node:assert/strict';
import { test } from 'vitest';
import leaderOrFollower from '../../src/figures/diagnostics/leader-or-follower.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { barsIn, cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { areasIn, silenceIn } from '../helpers/figures/drawn-steps.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';

test('the bars of a fault on both roles touch, on an axis that reaches the baseline', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,throughput
     none,,1000
     backup,leader,100
     scan,leader,50
     backup,follower,300
     scan,follower,200`,
  );
  const spec = await specOf(data, 'leader-or-follower');
  assert.deepEqual(cellTextsIn(spec), [['Leader: 10%', 'Follower: 30%', 'Leader: 5.0%', 'Follower: 20%']]);
  const [{ axis } = assert.fail()] = barsIn(spec);
  assert.equal(axis.title?.replace(/\s/g, ' '), '100% = 1,000/s');
  assert.ok(axis.domain && axis.domain[1] >= 100);
});

test('only at full width, the figure and its caption have the outage', async (t) => {
  const backup = { scenario: 'backup', fault: 'Backup', inject_at_s: 0, fault_confirmed: true };
  const data = await openDatasetOfLoads(t, {
    healthy: {},
    leader: { run: { ...backup, target_role: 'leader' } },
    follower: { run: { ...backup, target_role: 'follower' } },
    crash: {
      outage: { fromS: 5, toS: 9 },
      run: { scenario: 'crash', fault: 'crash', target_role: 'leader' },
    },
  });
  const wide = leaderOrFollower.spec(await leaderOrFollower.query(data, { width: 'full' }), 672);
  assert.deepEqual(areasIn(wide).map(silenceIn), [[0, 4.001]]);
  assert.match(await captionOf(data, 'leader-or-follower', 'short', { width: '7in' }), /right, .* outage/);
  assert.deepEqual(areasIn(await specOf(data, 'leader-or-follower')), []);
  assert.doesNotMatch(await captionOf(data, 'leader-or-follower'), /right/);
});
