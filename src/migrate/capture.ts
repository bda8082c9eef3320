import type { Row } from '../dataset/schema.js';
import { confirmsFault } from '../vocabulary/evidence.js';
import { driverRole1, upgradeEvent1, upgradeRun1 } from './capture-1.js';
import { evidence1 } from './evidence-1.js';

interface CapturedRun {
  row: Row<'runs'>;
  events: readonly Row<'events'>[];
  samples: readonly Row<'samples'>[];
  evidence: Row<'evidence'>[];
}

/** How the files of one capture become today's rows. */
export interface CaptureMigration {
  /** The manifest's `run`, with today's fields. */
  readonly runFields: Record<string, unknown>;
  eventName(stored: string): string;
  corrected(run: CapturedRun): Pick<CapturedRun, 'row' | 'evidence'>;
}

interface Manifest {
  format: number;
  run: Record<string, unknown>;
}

export function captureMigrationOf({ format, run }: Manifest): CaptureMigration {
  if (format > 1)
    return {
      runFields: run,
      eventName: (stored) => stored,
      corrected: ({ row, evidence }) => ({ row, evidence }),
    };

  const sentence = typeof run['fault_evidence'] === 'string' ? run['fault_evidence'] : null;
  return {
    runFields: upgradeRun1(run),
    eventName: upgradeEvent1,
    corrected({ row, events, samples }) {
      // format 1 has no table of evidence, only a sentence
      const evidence = evidence1(row, sentence, events, samples);
      const fault_confirmed = row.fault_confirmed === null ? null : evidence.some(confirmsFault);
      return { row: { ...row, fault_confirmed, driver_role: driverRole1(row, events) }, evidence };
    },
  };
}
