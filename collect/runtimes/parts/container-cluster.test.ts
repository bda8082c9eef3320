import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { systemClock } from '../../observe/clock.js';
import { containerCluster } from './container-cluster.js';

test('a node whose old process never exits does not count as restarted', async () => {
  let isRunning = false;
  const engine = {
    async call(_method: string, path: string) {
      isRunning ||= path.endsWith('/start');
      return { State: { Running: isRunning, Pid: 1 } };
    },
  };
  const node = { name: 'raft1', address: { host: '127.0.0.1', port: 9001, database: 'etcd' as const } };
  const containers = new Map([[node.name, { machine: { engine, groupOf: () => undefined }, id: 'id' }]]);
  const options = { nodes: [node], spec: { driver: node.name }, containers, imageOf: () => 'image' };
  const cluster = await containerCluster(options as never);
  let elapsedMs = 0;
  vi.spyOn(systemClock, 'elapsedMs').mockImplementation(() => (elapsedMs += 10_000));
  await assert.rejects(cluster.start(node), /raft1 cannot be restarted.* 30 s/);
});
