import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import type { Cluster } from '../model/cluster.js';
import type { NormalUsage, OperationType } from './configurations.js';
import { type Design, maxWorkers } from './design.js';
import type { Roles } from './members.js';
import type { SlicedLoad } from './sliced-load.js';
import { type MeasuredSlice, withUse } from './usage.js';

// A new cluster is a fifth slower in its first second of reads, and its past writes change its reads. So all clusters get the same before
// anything is measured.

const WRITES_MS = 600;
/** For each cluster, because they share the machine meanwhile. */
const READS_MS = { beforeFaults: 500, withFaults: 900 };
/** A node's memory grows until its caches are full. A limit that is a share of less would differ from campaign to campaign. */
const READS_BEFORE_LIMITS_MS = 2000;
const MIB = 2 ** 20;

export interface LoadedCluster {
  readonly cluster: Cluster;
  readonly load: SlicedLoad;
  readonly roles: Roles;
}

/**
 * Returns what the nodes used, in the mean of the clusters: their CPU time under writes, and their memory at the end.
 * @param setsLimits whether the limits will be shares of that
 */
export async function warmUpBeforeFaults(
  all: readonly LoadedCluster[],
  kind: OperationType,
  design: Design,
  setsLimits: boolean,
): Promise<NormalUsage> {
  const writeSlices: MeasuredSlice[] = [];
  for (const { cluster, load } of all)
    writeSlices.push(
      await withUse(cluster, () => load.run({ kind: 'write', workers: design.workers, ms: WRITES_MS })),
    );
  const atEnd = await together(
    all,
    kind,
    design,
    setsLimits ? READS_BEFORE_LIMITS_MS : READS_MS.beforeFaults,
  );
  const meanOver = (amountOf: (roles: Roles, i: number) => number | null | undefined) =>
    all.reduce((sum, { roles }, i) => sum + (amountOf(roles, i) ?? 0), 0) / all.length;
  const usages = (await Promise.all(all.map(({ cluster }) => cluster.usage()))).flat();
  const normalUsage: NormalUsage = {
    clusterMB: usages.reduce((sum, { memory_bytes }) => sum + (memory_bytes ?? 0), 0) / all.length / MIB,
  };
  for (const role of ['leader', 'follower', 'node'] as const) {
    if (!all[0]?.roles[role]) continue;
    normalUsage[role] = {
      cpus: meanOver((roles, i) => writeSlices[i]?.use.coresOf(roles[role])),
      MB: meanOver((roles, i) => atEnd[i]?.use.memoryOf(roles[role])) / MIB,
    };
  }
  return normalUsage;
}

/** Under a memory limit, the kernel must first learn which pages are in use. */
export async function warmUpWithFaults(
  all: readonly LoadedCluster[],
  kind: OperationType,
  design: Design,
): Promise<void> {
  await together(all, kind, design, READS_MS.withFaults);
}

function together(all: readonly LoadedCluster[], kind: OperationType, design: Design, msOfEach: number) {
  const order = { kind, workers: maxWorkers(design), ms: msOfEach * all.length };
  return allOrFirstError(all.map(({ cluster, load }) => withUse(cluster, () => load.run(order))));
}
