import { runningNodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** Kills all nodes at once. Their hosts live on, so what they have written without a sync is kept. */
export default {
  needs: ['signals'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster }) {
    let hit: readonly Node[] = [];
    let firstAtMs: number | undefined;
    const onEach = <T>(action: (node: Node) => Promise<T>) => Promise.all(hit.map(action));
    const countRunning = async () =>
      (await onEach((node) => cluster.state(node))).filter(({ running }) => running).length;
    return {
      async inject() {
        hit = await runningNodes(cluster);
        [firstAtMs] = await onEach((node) => cluster.signal(node, 'SIGKILL'));
      },
      injectedAtMs: () => firstAtMs,
      async measure({ name: node }) {
        const during = hit.length - (await countRunning());
        return [{ metric: 'processes_ended', node, before: null, during, threshold: hit.length }];
      },
      async lift() {
        await onEach((node) => cluster.start(node));
        await cluster.restoreRestartPolicies?.();
      },
      hasEnded: async () => (await countRunning()) === hit.length,
    };
  },
} satisfies Fault;
