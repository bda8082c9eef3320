import type { System } from '../model/system.js';
import type { StudyFault } from './fault-table.js';

/** What 0.5.0 measured, with writes in slices too. A study that it began is finished in the same way, so that its trials stay alike. */
export function earlierDesign({ can }: System): { faults: StudyFault[]; writers: number[] } {
  const role = can('leader') ? 'leader' : 'node';
  const other = can('leader') ? 'follower' : 'node';
  const faults: StudyFault[] = [
    { kind: 'cpu-contention', role, amount: 3 },
    { kind: 'memory-limit', role, share: 0.5 },
  ];
  if (can('peers'))
    faults.push({ kind: 'cpu-limit', role: other, share: 0.25 }, { kind: 'crash', role: other });
  if (can('peers') && can('leader')) faults.push({ kind: 'memory-limit', role: other, share: 0.5 });
  return { faults, writers: [1, 2, 4, 16] };
}
