import type { Duck } from '../../dataset/duck.js';
import type { RunToIngest } from '../run.js';
import { completeLogRun, MIN_UNIX_NS } from './complete.js';
import { doubtOutcomes } from './doubt-outcomes.js';
import {
  doubtSilences,
  requirePossibleUnit,
  requireSingleRows,
  requireSteadyClock,
  type StagedLog,
} from './doubt-times.js';

/** Completes a run like `completeLogRun`, and holds what was read against itself. @throws UserError if the file contradicts that reading */
export async function completeWithDoubts(duck: Duck, run: RunToIngest, log: StagedLog) {
  const { requests, file, totals } = log;
  if (file.layout.isCaptured) return completeLogRun(run, file.layout, totals);
  const notes = await doubtOutcomes(duck, requests, file, totals);
  requirePossibleUnit(file, totals);
  await requireSteadyClock(duck, log);
  await requireSingleRows(duck, log);
  const completed = completeLogRun(run, file.layout, totals);
  const faultsNs = run.events.flatMap(({ event, time_ns }) =>
    event === 'fault_injected' ? time_ns - completed.offsetNs : [],
  );
  notes.push(...(await doubtSilences(duck, log, faultsNs, totals.firstNs >= MIN_UNIX_NS)));
  return { ...completed, notes: [...completed.notes, ...notes] };
}
