// Which disks the nodes of a study get. On one real disk, a follower that crashes or slows down leaves its flushes to the
// other nodes, and writes get faster. So each node gets an emulated disk by default.

import { UserError } from '../../src/common/errors.js';
import { formatDisks } from '../../src/vocabulary/disks.js';
import { DEFAULT_FLUSH_MS } from '../../src/vocabulary/faults.js';
import { asksForRealDisk, REAL_DISK, REAL_DISK_WITH_DELAY } from '../model/node-settings.js';
import { nodeSettingsOf } from './combinations.js';
import type { Study } from './configurations.js';
import type { ResolvedStudy } from './resolve.js';
import { levelsOf, type StatedFault } from './stated-faults.js';

/**
 * Whether a study needs emulated disks that its file does not state.
 * @throws UserError if it states disks that its faults cannot use
 */
export function wantsOwnDisks(resolved: ResolvedStudy): boolean {
  const stated = typeof resolved.nodes === 'object' ? resolved.nodes : {};
  if (delaysDisks(resolved) && asksForRealDisk(stated)) throw new UserError(REAL_DISK_WITH_DELAY);
  return stated['flush_ms'] === undefined && (resolved.kind !== 'read' || delaysDisks(resolved));
}

const isDiskDelay = (fault: StatedFault): boolean =>
  levelsOf(fault).some(({ kind }) => kind === 'disk-delay');

export function delaysDisks({ faults, dqlite }: ResolvedStudy): boolean {
  return [...faults, ...dqlite.read_faults].some(isDiskDelay);
}

/**
 * States the disks of a study that has not chosen any, so that its stored file gives the same ones. On a real disk, that
 * file also lacks `disk-delay`, which could not be injected.
 * @param nodeCounts the default number of nodes of each system
 */
export function withDisks(
  resolved: ResolvedStudy,
  hasOwnDisks: boolean,
  nodeCounts: readonly number[],
): ResolvedStudy {
  const nodes = nodeSettingsOf(resolved.nodes, nodeCounts);
  if (nodes['flush_ms'] !== undefined) return resolved;
  if (hasOwnDisks) return { ...resolved, nodes: { ...nodes, flush_ms: DEFAULT_FLUSH_MS } };
  const { faults, dqlite } = resolved;
  return {
    ...resolved,
    nodes: { ...nodes, flush_ms: REAL_DISK },
    faults: faults.filter((fault) => !isDiskDelay(fault)),
    dqlite: { ...dqlite, read_faults: dqlite.read_faults.filter((fault) => !isDiskDelay(fault)) },
  };
}

/** Such as `independent, emulated with 1 ms per flush`. */
export function describeStudyDisks(study: Study, isOnHosts: boolean): string {
  const parts = study.combinations ?? [study];
  const texts = parts.map(({ design }) => formatDisks(design.nodes?.flush_ms, isOnHosts));
  return [...new Set(texts)].join('; or ');
}

export function sharedDiskNote(reason: string): string {
  return `a follower’s write ratios will be marked as not independent. The nodes share one disk, because ${reason}`;
}
