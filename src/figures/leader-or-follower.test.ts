import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openSynthetic } from '../tools/testing/synthetic-dataset.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import leaderOrFollower from './leader-or-follower.js';

/** The caption for a crash that leaves half of the writes if it hits the leader. */
function captionWith(onFollower: object): string {
  const writes = (target_role: string, share: object) => ({
    fault: 'crash',
    severity: null,
    kind: 'write',
    target_role,
    shares: { throughput_per_s: share },
  });
  const fault = writes('leader', { value: 0.5 });
  return leaderOrFollower.short!({
    pairs: [{ fault, leader: [fault], follower: [writes('follower', onFollower)] }],
  });
}

test('the caption has the same share as the mark, even above 100 %', () => {
  assert.match(captionWith({ value: 1.42 }), /follower leaves clients 142.%/);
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
  assert.match(captionWith({ value: 0.89, low: 0.6, high: 1.2 }), /has no clear effect/);
});
