import assert from 'node:assert/strict';
import { test } from 'vitest';
import { type Sweep, sweeps } from '../results/derived/sweep.js';
import { openClientDataset } from '../tools/testing/open-client.js';
import dangerZone from './danger-zone.js';

test('two releases have plots with different titles', async (context) => {
  const client = await openClientDataset(context);
  const of = (all: readonly Sweep[], debian_release: string) =>
    all.map((one) => ({ ...one, debian_release }));
  const trixie = of(await sweeps(client), 'trixie');
  const both = [...trixie, ...of(trixie, 'sid')];
  const titles = (spec: object) =>
    [...JSON.stringify(spec).matchAll(/"text":"(Network delay[^"]*)"/g)].map(([, title]) => title);
  assert.deepEqual(titles(dangerZone.spec(trixie)), [
    'Network delay on the leader',
    'Network delay on a follower',
  ]);
  assert.deepEqual(titles(dangerZone.spec(both)), [
    'Network delay on the leader, trixie',
    'Network delay on a follower, trixie',
    'Network delay on the leader, sid',
    'Network delay on a follower, sid',
  ]);
});

test('a fault on a follower costs nothing only if it was as hard, as long, and in the same setting', async (context) => {
  const all = await sweeps(await openClientDataset(context));
  const leader = all.find(({ target_role, for_s }) => target_role === 'leader' && for_s === 4)!;
  const follower = all.find(({ target_role, for_s }) => target_role === 'follower' && for_s === 4)!;
  const caption = (changes: Partial<Sweep>) => dangerZone.caption([leader, { ...follower, ...changes }]);
  assert.match(caption({}), /on a follower costs nothing/);
  assert.match(caption({ points: follower.points.slice(-1) }), /on a follower costs nothing/);
  assert.doesNotMatch(caption({ points: follower.points.slice(0, 1) }), /follower/);
  assert.doesNotMatch(caption({ for_s: 1 }), /follower/);
  assert.doesNotMatch(caption({ debian_release: 'sid' }), /follower/);
  assert.doesNotMatch(caption({ workers: 99 }), /follower/);
});
