import type { Duck } from '../../dataset/duck.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { RunToIngest } from '../run.js';
import { completeLogRun } from './complete.js';
import { requireClearOutcomes } from './doubt-outcomes.js';
import {
  type FaultSpan,
  requireDistinctRows,
  requireNoPause,
  requirePlausibleUnit,
  requireSteadyClock,
  type StagedLog,
} from './doubt-times.js';
import { requireOneClock } from './restarts.js';

/** Completes a run like `completeLogRun`. @throws UserError if its file can also be read in another way */
export async function completeWithDoubts(duck: Duck, run: RunToIngest, log: StagedLog, copyPath: string) {
  const { requests, file, totals } = log;
  if (file.layout.isCaptured) return completeLogRun(run, file.layout, totals);
  await requireClearOutcomes(duck, requests, file, totals);
  requirePlausibleUnit(file, totals);
  await requireSteadyClock(duck, log);
  await requireDistinctRows(duck, log);
  await requireOneClock(duck, log, copyPath);
  const completed = completeLogRun(run, file.layout, totals);
  requireNoPause(log, faultSpanOf(run));
  return completed;
}

/** A fault without a stated time counts for the whole run. */
function faultSpanOf({ row }: RunToIngest): FaultSpan | undefined {
  if (row.fault === NO_FAULT) return undefined;
  return { fromS: row.inject_at_s ?? 0, toS: row.lift_at_s ?? Number.POSITIVE_INFINITY };
}
