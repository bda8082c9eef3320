import { UserError } from '../../common/errors.js';
import type { Duck } from '../../dataset/duck.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { RunToIngest } from '../run.js';
import { dropsOf } from './activity.js';
import { completeLogRun } from './complete.js';
import { MIN_UNIX_NS } from './dates.js';
import { doubtOutcomes } from './doubt-outcomes.js';
import {
  doubtCopies,
  doubtRestarts,
  doubtSilences,
  doubtUnit,
  type FaultSpan,
  requireSteadyClock,
  type StagedLog,
} from './doubt-times.js';

/** Completes a run like `completeLogRun`, and holds what was read against itself. @throws UserError if the file contradicts that reading */
export async function completeWithDoubts(duck: Duck, run: RunToIngest, log: StagedLog) {
  const { requests, file, totals } = log;
  if (file.layout.isCaptured) return completeLogRun(run, file.layout, totals);
  const notes = await doubtOutcomes(duck, requests, file, totals);
  const unitNotes = doubtUnit(file, totals);
  await requireSteadyClock(duck, log);
  notes.push(...unitNotes, ...(await doubtCopies(duck, log)));
  const completed = await complete(duck, run, log).catch((cause: Error) => {
    // a wrong unit explains why a stated time is outside the load
    if (!(cause instanceof UserError) || unitNotes.length === 0) throw cause;
    throw new UserError(`${cause.message}\n${file.path}, ${unitNotes[0]}`, { cause });
  });
  notes.push(...doubtSilences(log, faultSpanOf(run)));
  if (totals.firstNs < MIN_UNIX_NS) notes.push(...(await doubtRestarts(duck, log)));
  return { ...completed, notes: [...completed.notes, ...notes] };
}

async function complete(duck: Duck, run: RunToIngest, { requests, file: { layout }, totals }: StagedLog) {
  const isInDoubt = layout.hasDecimalComma && run.stated?.asOneFault;
  const commas = isInDoubt ? { dropsS: await dropsOf(duck, requests, totals.firstNs) } : undefined;
  return completeLogRun(run, layout, totals, commas);
}

/** A fault without a stated time counts for the whole run. */
function faultSpanOf({ row }: RunToIngest): FaultSpan | undefined {
  if (row.fault === NO_FAULT) return undefined;
  return { fromS: row.inject_at_s ?? 0, toS: row.lift_at_s ?? Number.POSITIVE_INFINITY };
}
