import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** Kills all processes of PostgreSQL on a node. Patroni and its etcd go on, and Patroni starts the server again in its next round. */
export default {
  needs: ['tracing'],
  requires: ['patroni'],
  needsClientWorkload: true,
  async prepare({ cluster }) {
    const shells = new Map(
      await Promise.all(cluster.nodes.map(async (node) => [node, await cluster.traceShell(node)] as const)),
    );
    const pidsFrom = async (node: Node, command: string): Promise<string[]> =>
      (await shells.get(node)!.run(command)).match(/\d+/g) ?? [];
    const serverPids = (node: Node) => pidsFrom(node, 'pgrep -x postgres || true');
    let killed: string[] = [];
    let ended = 0;
    return {
      async inject(node) {
        killed = await pidsFrom(node, 'pkill --echo -KILL -x postgres');
        ended = 0;
      },
      async measure(node) {
        if (ended < killed.length) {
          const living = await serverPids(node);
          ended = killed.filter((pid) => !living.includes(pid)).length;
        }
        const threshold = Math.max(killed.length, 1);
        return [{ metric: 'processes_ended', node: node.name, before: null, during: ended, threshold }];
      },
      lift: async () => {},
      hasEnded: async (node) => (await serverPids(node)).length > 0,
      cleanUp: () => Promise.all([...shells.values()].map((shell) => shell.close())),
    };
  },
} satisfies Fault;
