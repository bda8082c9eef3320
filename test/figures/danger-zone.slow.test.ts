import assert from 'node:assert/strict';
import { test } from 'vitest';
import dangerZone, { type DangerZone } from '../../src/figures/diagnostics/danger-zone.js';
import type { Sweep } from '../../src/results/derived/sweep.js';
import { afterFile } from '../helpers/after-file.js';
import { openClientDataset } from '../helpers/data/open-client.js';
import { levelPanelsIn } from '../helpers/figures/level-marks.js';

const plot = (await dangerZone.query(await openClientDataset(afterFile), {})) as DangerZone;
const leader = plot.sweeps.find(({ target_role, for_s }) => target_role === 'leader' && for_s === 4)!;
const follower = plot.sweeps.find(({ target_role, for_s }) => target_role === 'follower' && for_s === 4)!;

test('a point is the percentage of the requests that were served in time', () => {
  const during = { value: 0.3, low: 0.2, high: 0.45, trials: 3 };
  const points = [{ severity: 50, trials: 3, write: { during, after: null } }];
  const [panel] = levelPanelsIn(dangerZone.spec({ ...plot, sweeps: [{ ...leader, points }] }));
  assert.deepEqual(
    panel?.points.map(({ level, y, y_low, y_high }) => [level, y, y_low, y_high]),
    [[50, 70, 55, 80]],
  );
});

test('each release has its own panels, with a curve for each role', () => {
  const sweeps = ['trixie', 'sid'].flatMap((debian_release) =>
    [leader, follower].map((sweep) => ({ ...sweep, debian_release })),
  );
  const [trixie, sid] = levelPanelsIn(dangerZone.spec({ ...plot, sweeps }));
  assert.match(`${trixie?.text} / ${sid?.text}`, /trixie.* \/ sid/);
  assert.deepEqual(Object.keys(sid?.curves ?? {}).sort(), ['On a follower', 'On the leader']);
});

test('a fault on a follower costs nothing only if it was as hard, as long, and in the same setting', () => {
  const caption = (changes: Partial<Sweep>) =>
    dangerZone.caption({ ...plot, sweeps: [leader, { ...follower, ...changes }] });
  assert.match(caption({}), /on a follower costs nothing/);
  assert.match(caption({ points: follower.points.slice(-1) }), /on a follower costs nothing/);
  assert.doesNotMatch(caption({ points: follower.points.slice(0, 1) }), /follower/);
  assert.doesNotMatch(caption({ for_s: 1 }), /follower/);
  assert.doesNotMatch(caption({ debian_release: 'sid' }), /follower/);
  assert.doesNotMatch(caption({ workers: 99 }), /follower/);
});
