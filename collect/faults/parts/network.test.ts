import assert from 'node:assert/strict';
import { test } from 'vitest';
import { containerCluster } from '../../runtimes/parts/container-cluster.js';
import { MECHANICS } from '../index.js';
import type { FaultContext } from './fault.js';

/** Prepares a fault on simulated containers. `rules` has the changes of raft1's firewall, each with the start that its shell belongs to. */
async function prepare(kind: keyof typeof MECHANICS, address: 'stays' | 'goes') {
  const starts: Record<string, number> = { raft1: 0, raft2: 0, raft3: 0 };
  const running = new Set<string>();
  const openShells = new Set<object>();
  const rules: string[] = [];
  const machine = {
    engine: {
      async call(_method: string, path: string) {
        const [, , id = '', verb] = path.split('/');
        if (verb === 'start') starts[id]! += 1;
        if (verb === 'start') running.add(id);
        return { State: { Running: running.has(id), Pid: starts[id] } };
      },
    },
    groupOf: async () => undefined,
    async networkShell(id: string) {
      assert.ok(running.has(id), 'only a running container has a network to join');
      const start = starts[id];
      const shell: object = {
        async run(command: string) {
          const verb = /iptables .*?(-[ID]) /.exec(command)?.[1];
          if (verb && id === 'raft1') rules.push(`${verb} ${start}`);
          return '';
        },
        close: async () => openShells.delete(shell),
      };
      openShells.add(shell);
      return shell;
    },
  };
  const nodes = Object.keys(starts).map((name) => ({ name, address: { host: name, database: 'etcd' } }));
  const containers = new Map(nodes.map(({ name }) => [name, { machine, id: name }]));
  const spec = {
    workload: 'registers',
    load: { workload: 'registers', settings: {} },
    nodeSettings: { address },
  };
  const options = { nodes, spec, containers, client: { machine }, label: 'a=b', imageOf: () => 'image' };
  const cluster = await containerCluster({ ...options, volumes: new Map() } as never);
  const fault = await MECHANICS[kind].prepare({ cluster, severity: 1 } as unknown as FaultContext);
  const node = cluster.nodes[0]!;
  const kill = () => running.delete(node.name);
  const restart = async () => {
    kill();
    await cluster.start(node);
  };
  return { fault, node, kill, restart, rules, openShells };
}

for (const kind of ['network-cut', 'network-delay-link', 'partition-chained'] as const) {
  test(`${kind} is injected in the current network of a node, and lifted where it was injected`, async () => {
    const { fault, node, restart, rules, openShells } = await prepare(kind, 'goes');
    await restart();
    await fault.inject(node, null);
    await restart();
    await fault.lift(node);
    await fault.cleanUp?.();
    assert.deepEqual(rules, ['-I 2', '-D 2']);
    assert.equal(openShells.size, 0);
  });
}

test('a node keeps its shell if its address stays, or if it is not running', async () => {
  for (const address of ['stays', 'goes'] as const) {
    const { fault, node, kill, restart, rules } = await prepare('partition-chained', address);
    await restart();
    if (address === 'goes') kill();
    await fault.inject(node, null);
    assert.deepEqual(rules, ['-I 1']);
  }
});
