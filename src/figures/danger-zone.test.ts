import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Sweep, sweeps } from '../results/derived/sweep.js';
import { openClientDataset } from '../testing/open-client.js';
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
