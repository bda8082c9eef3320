import assert from 'node:assert/strict';
import { test } from 'vitest';
import { scriptedVolume } from '../../test/helpers/fakes/scripted-volume.js';
import type { Nodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import diskFull from './disk-full.js';
import diskReadOnly from './disk-read-only.js';

test('the lift also frees the space that a running measurement is filling', async () => {
  const quick = scriptedVolume({ effective: true });
  const slowly = () => new Promise(setImmediate).then(quick.fill);
  const volume = { ...quick, fill: slowly };
  const cluster = {
    nodes: [],
    volume: () => volume,
    state: async () => ({ running: true }),
  } as unknown as Nodes;
  const fault = await diskFull.prepare({ cluster } as Parameters<typeof diskFull.prepare>[0]);
  const node = { name: 'raft1' } as Node;
  await fault.inject(node);
  const [measured] = await fault.measure(node);
  assert.deepEqual([measured?.during, await fault.hasEnded(node)], [1, false]);

  const look = fault.measure(node);
  await fault.lift(node);
  await look;
  assert.equal(await volume.tryWrite(), undefined);
  assert.equal(await fault.hasEnded(node), true);
});

test('a repeated fault needs evidence of its own', async () => {
  const volume = scriptedVolume({ effective: true });
  const cluster = {
    ...{ nodes: [], volume: () => volume, state: async () => ({ running: true }) },
    ...{ signal: async () => {}, start: async () => {} },
  } as unknown as Nodes;
  const node = { name: 'raft1' } as Node;
  for (const mechanics of [diskFull, diskReadOnly]) {
    const fault = await mechanics.prepare({ cluster } as Parameters<typeof diskFull.prepare>[0]);
    for (const _ of [1, 2]) {
      await fault.inject(node);
      assert.equal((await fault.measure(node))[0]!.during, 1);
      await fault.lift(node);
    }
  }
});
