import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { clusterUseOf } from '../planning/cluster-use.js';
import { KeptClusters } from './kept-clusters.js';

const client = (workers: number) => ({ workers, settings: {} });
const registers = { release: 'trixie', workload: 'registers', load: client(1) } as ClusterSpec;

/** Clusters that record what happens to them. */
function noted({ breaks = false } = {}) {
  const notes: string[] = [];
  let count = 0;
  const up = async () => {
    const name = ++count;
    notes.push(`${name} up`);
    const cluster = {
      async withLoad({ workers }: { workers: number }) {
        if (breaks) throw new Error('the engine is gone');
        notes.push(`${name} with ${workers}`);
        return cluster;
      },
      nodes: [{ name: 'a' }, { name: 'crashed' }],
      state: async (node: { name: string }) => ({ running: node.name !== 'crashed' }),
      signal: async (node: { name: string }, signal: string) => void notes.push(`${node.name} ${signal}`),
      renew: async () => void notes.push(`${name} renewed`),
      down: async () => void notes.push(`${name} down`),
    } as unknown as Cluster;
    return cluster;
  };
  return { notes, clusters: new KeptClusters({ up }) };
}

test('an intact cluster is reused for the next run with the same nodes', async () => {
  const { notes, clusters } = noted();
  await (await clusters.up(registers, 'shared')).down(true);
  const lists = { ...registers, workload: 'lists', load: client(2) } as ClusterSpec;
  await (await clusters.up(lists, 'shared')).down(true);
  await (await clusters.up({ ...registers, release: 'sid' }, 'shared')).down(false);
  assert.deepEqual(notes, ['1 up', '1 with 2', '1 down', '2 up', '2 down']);
});

test('a run that needs its own nodes gets new ones', async () => {
  const { notes, clusters } = noted();
  await (await clusters.up(registers, 'shared')).down(true);
  await clusters.up(registers, 'exclusive');
  assert.deepEqual(notes, ['1 up', '1 down', '2 up']);
});

test('a run that needs new nodes replaces those of the last run, and later runs reuse them', async () => {
  const { notes, clusters } = noted();
  for (const needed of ['shared', 'renewed', 'shared'] as const)
    await (await clusters.up(registers, needed)).down(true);
  assert.deepEqual(notes, ['1 up', '1 renewed', '1 with 1', '1 with 1']);
});

test('each block begins with new nodes', async () => {
  const { notes, clusters } = noted();
  for (let block = 0; block < 2; block++) {
    clusters.beginBlock();
    for (let run = 0; run < 2; run++) await (await clusters.up(registers, 'shared')).down(true);
  }
  assert.deepEqual(notes, ['1 up', '1 with 1', '1 renewed', '1 with 1', '1 with 1']);
});

test('a cluster whose nodes were killed keeps its network for new ones', async () => {
  const { notes, clusters } = noted();
  await (await clusters.up(registers, 'shared')).down(true);
  await clusters.killNodes();
  await clusters.up(registers, 'shared');
  assert.deepEqual(notes, ['1 up', 'a SIGKILL', '1 renewed', '1 with 1']);
});

test('the last cluster is taken down at the end', async () => {
  const { notes, clusters } = noted();
  await (await clusters.up(registers, 'shared')).down(true);
  await clusters.end();
  await clusters.end();
  assert.deepEqual(notes, ['1 up', '1 down']);
});

test('a cluster that cannot take another client is replaced', async () => {
  const { notes, clusters } = noted({ breaks: true });
  await (await clusters.up(registers, 'shared')).down(true);
  await clusters.up(registers, 'shared');
  assert.deepEqual(notes, ['1 up', '1 down', '2 up']);
});

test('after a fault in a cluster with standbys, the next run gets nodes with the planned roles', () => {
  const needed = (nodeSettings: object) =>
    clusterUseOf({ release: 'trixie', faults: [{ kind: 'shutdown' }], nodeSettings } as never);
  assert.equal(needed({ count: 5 }), 'exclusive');
  assert.notEqual(needed({ count: 5, voters: 5 }), 'exclusive');
});
