// Which disks the nodes of a study get. On one real disk, a follower that crashes or slows down leaves its flushes to the
// other nodes, and writes get faster. So each node gets an emulated disk by default.

import { UserError } from '../../src/common/errors.js';
import { formatDisks } from '../../src/vocabulary/disks.js';
import { DEFAULT_FLUSH_MS } from '../../src/vocabulary/faults.js';
import { asksForRealDisk, REAL_DISK, REAL_DISK_WITH_DELAY } from '../model/node-settings.js';
import { nodeSettingsOf } from './combinations.js';
import type { Study } from './configurations.js';
import { parseFaultLevel } from './fault-table.js';
import type { ResolvedStudy } from './resolve.js';
import { levelsOf } from './stated-faults.js';

/**
 * Whether a study needs emulated disks that its file does not state.
 * @throws UserError if it states disks that its faults cannot use
 */
export function wantsOwnDisks({ nodes, kind, faults, dqlite }: ResolvedStudy): boolean {
  const stated = typeof nodes === 'object' ? nodes : {};
  const levels = [...faults.flatMap(levelsOf), ...dqlite.read_faults.map(parseFaultLevel)];
  const delaysDisks = levels.some((level) => level.kind === 'disk-delay');
  if (delaysDisks && asksForRealDisk(stated)) throw new UserError(REAL_DISK_WITH_DELAY);
  return stated['flush_ms'] === undefined && (kind !== 'read' || delaysDisks);
}

/**
 * States the disks of a study that has not chosen any, so that its stored file gives the same ones.
 * @param nodeCounts the default number of nodes of each system
 */
export function withDisks(
  resolved: ResolvedStudy,
  hasOwnDisks: boolean,
  nodeCounts: readonly number[],
): ResolvedStudy {
  const nodes = nodeSettingsOf(resolved.nodes, nodeCounts);
  const flush_ms = nodes['flush_ms'] ?? (hasOwnDisks ? DEFAULT_FLUSH_MS : REAL_DISK);
  return { ...resolved, nodes: { ...nodes, flush_ms } };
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
