import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openSynthetic } from '../tools/testing/synthetic-dataset.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import leaderOrFollower from './leader-or-follower.js';

const writes = (node_address: string, target_role: string, value: number) => ({
  fault: 'crash',
  severity: null,
  kind: 'write',
  node_address,
  target_role,
  share: { value },
});

test('the caption has the same share as the mark, even above 100 %', () => {
  const caption = leaderOrFollower.caption([
    writes('stays', 'leader', 0.5),
    writes('stays', 'follower', 1.42),
  ]);
  assert.match(caption, /follower leaves clients 142.%/);
});

test('the caption compares the same variant of a fault on the leader and on a follower', () => {
  const caption = leaderOrFollower.caption([
    writes('stays', 'leader', 0.5),
    writes('stays', 'follower', 0.1),
    writes('goes', 'leader', 0.2),
    writes('goes', 'follower', 0.9),
  ]);
  assert.match(caption, /Host failure.* on a follower leaves clients 90.%/);
});

test('the length of an outage does not cover the mark of the follower', async (context) => {
  const data = await openSynthetic(context, {
    operations: 8_000,
    keep: ({ scenario, workers }) => workers === 9 && /^(baseline|crash)/.test(scenario),
    change: (plan) =>
      plan.scenario === 'crash-follower' ? { ...plan, reads_per_s: plan.reads_per_s / 4 } : plan,
  });
  const layout = await layoutAt(leaderOrFollower.spec(await leaderOrFollower.query(data, {})));
  assert.ok(layout.texts.some(({ text }) => /down for/.test(text)));
  assert.deepEqual(textProblems(layout), []);
});

test('a ratio whose interval includes 1 is no clear effect', () => {
  const unclear = { ...writes('stays', 'follower', 0.89), share: { value: 0.89, low: 0.6, high: 1.2 } };
  assert.match(leaderOrFollower.caption([writes('stays', 'leader', 0.5), unclear]), /has no clear effect/);
});
