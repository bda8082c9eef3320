import type { System } from '../model/system.js';
import type { Design } from './design.js';
import type { FaultLevel, StudyFault } from './fault-table.js';

/** The releases without study files did not store their design. A study that they began keeps it, whatever collect/study.yml says today. */
export const UNSTORED_DESIGN: Design = {
  workers: 9,
  curve: Array.from({ length: 16 }, (_, i) => i + 1),
  writeCurve: [1, 4, 16],
  client: { keys: 10_000, value_bytes: 1024 },
  dqlite: {
    writeCurve: [1],
    readFaults: [
      { kind: 'cpu-contention', amount: 1 },
      { kind: 'cpu-contention', amount: 2 },
      { kind: 'memory-limit', share: 0.75 },
    ],
  },
  crash: {
    trials: 3,
    workers: 8,
    client: { rate: 1000, mix: { read: 0.975, write: 0.025 }, keys: 10, value_bytes: 0 },
  },
};

export const UNSTORED_FAULTS: readonly FaultLevel[] = [
  { kind: 'cpu-contention', amount: 3 },
  { kind: 'cpu-limit', amount: 0.1 },
  { kind: 'memory-limit', share: 0.5 },
  { kind: 'network-delay', amount: 10 },
  { kind: 'crash' },
];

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
