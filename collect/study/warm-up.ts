import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import type { Cluster } from '../model/cluster.js';
import type { Roles } from './members.js';
import { FAULT_WORKERS, type Kind, MAX_WORKERS, type UsualUse } from './settings.js';
import type { SlicedLoad } from './sliced-load.js';
import { withUse } from './usage.js';

// A new cluster is a fifth slower in its first second of reads, and its past writes change its reads. So all clusters get the same before
// anything is measured.

const WRITES_MS = 600;
/** For each cluster, because they share the machine meanwhile. */
const READS_MS = { beforeFaults: 500, withFaults: 900 };
const MIB = 2 ** 20;

export interface LoadedCluster {
  readonly cluster: Cluster;
  readonly load: SlicedLoad;
  readonly roles: Roles;
}

/** Returns what the nodes of the first cluster used: their CPU time under writes, and their memory at the end. */
export async function warmUpBeforeFaults(all: readonly LoadedCluster[], kind: Kind): Promise<UsualUse> {
  const ofWrites = [];
  for (const { cluster, load } of all)
    ofWrites.push(
      await withUse(cluster, () => load.run({ kind: 'write', workers: FAULT_WORKERS, ms: WRITES_MS })),
    );
  const [atEnd] = await together(all, kind, READS_MS.beforeFaults);
  const usual: UsualUse = {};
  for (const role of ['leader', 'follower', 'node'] as const) {
    const node = all[0]?.roles[role];
    if (node)
      usual[role] = { cpus: ofWrites[0]?.use.coresOf(node) ?? 0, MB: (atEnd?.use.memoryOf(node) ?? 0) / MIB };
  }
  return usual;
}

/** Under a memory limit, the kernel must first learn which pages are in use. */
export async function warmUpWithFaults(all: readonly LoadedCluster[], kind: Kind): Promise<void> {
  await together(all, kind, READS_MS.withFaults);
}

function together(all: readonly LoadedCluster[], kind: Kind, msOfEach: number) {
  const order = { kind, workers: MAX_WORKERS, ms: msOfEach * all.length };
  return allOrFirstError(all.map(({ cluster, load }) => withUse(cluster, () => load.run(order))));
}
