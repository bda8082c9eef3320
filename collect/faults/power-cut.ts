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
  needsClientNodes: true,
  liftStartsNode: true,
  async prepare({ cluster }) {
    let nodes: readonly Node[] = [];
    const onEachNode = (action: (node: Node) => Promise<void>) => Promise.all(nodes.map(action));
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
      async measure(): Promise<readonly Measurement[]> {
        const measurementsByNode = await Promise.all(
          nodes.map(async (node): Promise<Measurement[]> => {
            const common = { node: node.name, before: null, threshold: 0 };
            const { running, exitCode } = await cluster.state(node);
            const survivingBytes = await cluster.volume(node).unsyncedBytes();
            if (running || survivingBytes === undefined) return [];
            return [
              { ...common, metric: 'unsynced_bytes', before: UNSYNCED_BYTES, during: survivingBytes },
              { ...common, metric: 'exit_code', during: exitCode ?? 0 },
            ];
          }),
        );
        // the measurements count as evidence only if all nodes have died
        return measurementsByNode.every((rows) => rows.length > 0) ? measurementsByNode.flat() : [];
      },
      lift: () => onEachNode((node) => cluster.start(node)),
      hasEnded: async () =>
        (await Promise.all(nodes.map((node) => cluster.state(node)))).every(({ running }) => running),
    };
  },
} satisfies Fault;
