// What is known about the disks of a study before its machine is set up.

import { asksForRealDisk } from '../../../collect/model/node-settings.js';
import type { ResolvedStudy } from '../../../collect/study/resolve.js';
import { delaysDisks, sharedDiskNote, wantsOwnDisks } from '../../../collect/study/study-disks.js';
import { UserError } from '../../common/errors.js';
import type { StartingRuntime } from '../../vocabulary/runtimes.js';
import type { Systems } from './study.js';

export interface DiskPlan {
  /** The set-up may still find that the machine cannot make them. */
  readonly hasOwnDisks: boolean;
  readonly notes: readonly string[];
}

/** All systems of a study get the same type of disk, or their rates could not be compared. */
export function planDisks(
  resolved: ResolvedStudy,
  systems: Systems,
  runtime: StartingRuntime | undefined,
): DiskPlan {
  const isWanted = wantsOwnDisks(resolved);
  const leftOut =
    isWanted && delaysDisks(resolved) ? ['disk-delay is left out, because it needs emulated disks'] : [];
  if (runtime === 'hosts') return { hasOwnDisks: false, notes: leftOut };
  const reason = isWanted ? whyNoOwnDisks(resolved, systems, runtime) : whyRealDisk(resolved);
  return { hasOwnDisks: isWanted && !reason, notes: reason ? [sharedDiskNote(reason), ...leftOut] : [] };
}

function whyNoOwnDisks(
  resolved: ResolvedStudy,
  { stacks }: Systems,
  runtime: StartingRuntime | undefined,
): string | undefined {
  if (runtime === 'process') return '--runtime process cannot emulate disks';
  const driver = Object.values(stacks).find(({ description }) => description.data === null);
  if (!driver) return undefined;
  const reason = `${driver.path} does not say where a node keeps its data. Add a field such as data: '/data'`;
  if (delaysDisks(resolved)) throw new UserError(`disk-delay does not work, because ${reason}`);
  return reason;
}

function whyRealDisk({ nodes, kind }: ResolvedStudy): string | undefined {
  const isAsked = typeof nodes === 'object' && asksForRealDisk(nodes);
  return isAsked && kind !== 'read' ? 'the study has flush_ms: real' : undefined;
}
