// What is known about the disks of a study before its machine is set up.

import { asksForRealDisk } from '../../../collect/model/node-settings.js';
import type { ResolvedStudy } from '../../../collect/study/resolve.js';
import { sharedDiskNote, wantsOwnDisks } from '../../../collect/study/study-disks.js';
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
  if (runtime === 'hosts') return { hasOwnDisks: false, notes: [] };
  const reason = isWanted ? whyNoOwnDisks(systems, runtime) : whyRealDisk(resolved);
  return { hasOwnDisks: isWanted && !reason, notes: reason ? [sharedDiskNote(reason)] : [] };
}

function whyNoOwnDisks({ stacks }: Systems, runtime: StartingRuntime | undefined): string | undefined {
  if (runtime === 'process') return '--runtime process cannot emulate disks';
  const driver = Object.values(stacks).find(({ description }) => description.data === null);
  return (
    driver && `${driver.path} does not say where a node keeps its data. Add a field such as data: '/data'`
  );
}

function whyRealDisk({ nodes, kind }: ResolvedStudy): string | undefined {
  const isAsked = typeof nodes === 'object' && asksForRealDisk(nodes);
  return isAsked && kind !== 'read' ? 'the study has flush_ms: real' : undefined;
}
