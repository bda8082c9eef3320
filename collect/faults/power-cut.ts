import { type Node, runningNodes } from '../runtimes/parts/runtime.js';
import type { Fault, Measurement } from './parts/fault.js';

/** This many bytes are written without a sync just before the power cut. Their loss is evidence of the cut. */
const UNSYNCED_BYTES = 65_536;

/**
 * Simulates a power cut of all nodes at once: freezes the nodes, stops their file systems, and only then kills the nodes, so that nothing
 * reaches a disk at the last moment. Data in a disk's own cache survives.
 */
export default {
  needs: ['volumes', 'freezer', 'signals'],
  requires: ['data-folder'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster }) {
    let nodes: readonly Node[] = [];
    const onEachNode = <T>(action: (node: Node) => Promise<T>) => Promise.all(nodes.map(action));
    return {
      async inject() {
        nodes = await runningNodes(cluster);
        await onEachNode((node) => cluster.volume(node).writeUnsynced(UNSYNCED_BYTES));
        await onEachNode((node) => cluster.freeze(node, true));
        await cluster.cutPower();
        await onEachNode((node) => cluster.signal(node, 'SIGKILL'));
        await onEachNode(async (node) => {
          // thaw the node, because with cgroup v1 a frozen process does not die
          if ((await cluster.state(node)).running) await cluster.freeze(node, false);
        });
        // the power cut has also stopped the file systems of nodes that were not running, so repair all file systems
        await Promise.all(cluster.nodes.map((node) => cluster.volume(node).repair()));
      },
      async measure() {
        const measurements: Measurement[] = [];
        for (const node of nodes) {
          const { running, exitCode } = await cluster.state(node);
          const during = await cluster.volume(node).unsyncedBytes();
          // the measurements count as evidence only if all nodes have died
          if (running || during === undefined) return [];
          const common = { node: node.name, threshold: 0 };
          measurements.push({ ...common, metric: 'unsynced_bytes', before: UNSYNCED_BYTES, during });
          measurements.push({ ...common, metric: 'exit_code', before: null, during: exitCode ?? 0 });
        }
        return measurements;
      },
      lift: () => onEachNode((node) => cluster.start(node)),
      hasEnded: async () => (await onEachNode((node) => cluster.state(node))).every(({ running }) => running),
    };
  },
} satisfies Fault;
