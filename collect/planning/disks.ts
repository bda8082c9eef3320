// Which disks the nodes of a run get. Studies and scenarios both ask here.

import type { Row } from '../../src/dataset/schema.js';
import type { FaultKind } from '../../src/vocabulary/faults.js';
import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import { MECHANICS } from '../faults/index.js';
import { type DiskSpec, SPARSE_DISK_MB } from '../model/disks.js';
import { DEFAULT_VOLUME_MB } from '../model/node-roles.js';
import { type Configuration, isComparable } from '../model/planned-run.js';

export type DiskNeeds = Pick<Configuration, 'nodeSettings' | 'comparedFaults'> & {
  faults: readonly { kind: FaultKind }[];
};

export function disksOf({ faults, comparedFaults = [], nodeSettings }: DiskNeeds): Required<DiskSpec> {
  const kinds = [...faults.map(({ kind }) => kind), ...comparedFaults];
  const needs = new Set(kinds.flatMap((kind) => MECHANICS[kind].needs));
  const flushMs = nodeSettings?.flush_ms ?? null;
  const delaysFlushes = needs.has('fuse') || flushMs !== null;
  let volumeMB = nodeSettings?.volume_MB ?? null;
  if (needs.has('volumes')) volumeMB ??= DEFAULT_VOLUME_MB;
  if (delaysFlushes) volumeMB ??= SPARSE_DISK_MB;
  return { volumeMB, cutsPower: needs.has('power'), delaysFlushes, flushMs };
}

/** Gives the disks of a run with `disk-delay` to all runs that can be compared with it. */
export function withSameDisks<T extends Configuration>(runs: readonly T[]): T[] {
  const delaying = runs.filter((run) => disksOf(run).delaysFlushes);
  return runs.map((run) => {
    const isCompared = !delaying.includes(run) && delaying.some((other) => isComparable(run, other));
    return isCompared ? { ...run, comparedFaults: [...(run.comparedFaults ?? []), 'disk-delay'] } : run;
  });
}

/** The column `file_system`. */
export function fileSystemOf(run: Configuration, runtime: RuntimeName): Row<'runs'>['file_system'] {
  const { volumeMB, cutsPower, delaysFlushes } = disksOf(run);
  if (delaysFlushes) return 'ext4-on-fuse';
  if (volumeMB || cutsPower) return 'ext4';
  if (run.stack) return 'stack';
  return runtime === 'process' ? 'host' : 'container';
}

/** For a plan. Empty if the nodes get no disks. */
export function describeDisks(run: DiskNeeds): string {
  const { volumeMB, cutsPower, delaysFlushes } = disksOf(run);
  if (!volumeMB && !cutsPower) return '';
  return `each node on its own ext4 volume${delaysFlushes ? ', through FUSE' : ''}`;
}
