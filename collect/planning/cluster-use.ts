import { MECHANICS } from '../faults/index.js';
import { initialRolesOf } from '../model/node-roles.js';
import type { Configuration } from '../model/planned-run.js';
import { systemOf } from '../model/system.js';

/**
 * How a run uses its cluster:
 * - `shared`: the run may reuse the nodes of an earlier run. Later runs may reuse the nodes too.
 * - `renewed`: the run needs new nodes, but later runs may reuse them. This is for runs that limit memory, because reused nodes still
 *   hold memory from earlier runs.
 * - `exclusive`: the run needs new nodes, and later runs must not reuse them. The nodes might not recover from this run.
 */
export type ClusterUse = 'shared' | 'renewed' | 'exclusive';

export function clusterUseOf({
  faults,
  release,
  stack,
  nodeSettings,
  hasOwnCluster,
}: Configuration): ClusterUse {
  if (hasOwnCluster) return 'exclusive';
  // a fault can permanently promote a standby or spare to voter, but the next run needs the planned roles
  if (faults.length > 0 && initialRolesOf(nodeSettings).some((role) => role !== 'voter')) return 'exclusive';
  // nodes of other databases may still be recovering when a run ends
  if (!systemOf({ release, stack }).can('reuse')) return 'exclusive';
  const needs = new Set(faults.flatMap(({ kind }) => MECHANICS[kind].needs));
  if ((['members', 'releases', 'volumes', 'fuse', 'power'] as const).some((one) => needs.has(one)))
    return 'exclusive';
  return needs.has('memory-limit') ? 'renewed' : 'shared';
}
