import { rethrowBugs } from '../../src/common/environment-error.js';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { writeBackWords } from '../../src/vocabulary/restarts.js';
import { runningNodes } from '../model/cluster.js';
import { TEST_BYTES, type TestBytes } from '../model/disks.js';
import type { Node } from '../model/node.js';
import type { Fault, Measurement } from './parts/fault.js';
import { readOnEachMachine } from './parts/kernel-file.js';

/**
 * Cuts the power of all nodes at once: freezes them, stops their file systems, and only then kills them, so that nothing reaches a disk at
 * the last moment. Data in a disk's own cache survives.
 */
export default {
  needs: ['power', 'freezer', 'signals'],
  needsClientWorkload: true,
  liftStartsNode: true,
  liftWaitsForEvidence: true,
  async prepare({ cluster }) {
    const { disks, services = [], findSurvivor } = cluster.power;
    // a cluster in use has had its tables on disk for long. Without this, the cut would take the whole set-up with it
    await Promise.all(disks.map((one) => one.sync()));
    const syncedAtMs = Date.now();
    const writeBackDelayOf = await readOnEachMachine(cluster, '/proc/sys/vm/dirty_expire_centisecs');
    let hit: readonly Node[] = [];
    let testBytes: Promise<TestBytes[]> = Promise.resolve([]);
    let survivor: Promise<string | undefined> | undefined;
    const onEach = <T>(action: (node: Node) => Promise<T>) => Promise.all(hit.map(action));
    const killAndRemount = async () => {
      await onEach(async (node) => {
        await cluster.signal(node, 'SIGKILL');
        // with cgroup v1, a frozen process does not die. With v2, it may have died since the question
        if ((await cluster.state(node)).running) await cluster.freeze(node, false).catch(rethrowBugs);
      });
      return (await Promise.all(disks.map((one) => one.remount()))).flat();
    };
    return {
      async inject() {
        hit = await runningNodes({
          nodes: [...cluster.nodes, ...services],
          state: (one) => cluster.state(one),
        });
        await Promise.all(disks.map((one) => one.writeUnsynced()));
        await onEach((node) => cluster.freeze(node, true));
        await Promise.all(disks.map((one) => one.cut()));
        // the outage has begun, so the fault counts from now
        testBytes = killAndRemount();
        testBytes.catch(() => {}); // `measure` and `lift` throw the error
        survivor = undefined;
      },
      describeInjection() {
        const [centiseconds] = cluster.nodes.map(writeBackDelayOf);
        return centiseconds ? writeBackWords(Number(centiseconds) / 100) : '';
      },
      async measure({ name }) {
        const kept = await testBytes;
        survivor ??= findSurvivor?.(syncedAtMs);
        const reason = await survivor;
        if (reason) throw new Error(reason);
        return evidenceOf(kept, name);
      },
      async lift() {
        await testBytes;
        await onEach((node) => cluster.start(node));
        await cluster.restoreRestartPolicies?.();
      },
      hasEnded: async () => (await onEach((node) => cluster.state(node))).every(({ running }) => running),
    };
  },
} satisfies Fault;

/** Tells the worst file system. Any row that passes confirms a fault, so if one fails, the other is left out. */
function evidenceOf(kept: readonly TestBytes[], node: string): Measurement[] {
  if (kept.length === 0) throw new Error('no node has written a file, so there is no disk to cut');
  const unsynced = Math.max(...kept.map((one) => one.unsynced));
  const synced = Math.min(...kept.map((one) => one.synced));
  const rows: Measurement[] = [
    { metric: 'unsynced_bytes', node, before: TEST_BYTES, during: unsynced, threshold: 0 },
    { metric: 'synced_bytes', node, before: TEST_BYTES, during: synced, threshold: TEST_BYTES },
  ];
  return rows.every(confirmsFault) ? rows : rows.filter((one) => !confirmsFault(one));
}
