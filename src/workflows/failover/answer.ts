import { CANNOT_TELL, doubtOfWrites, EVIDENCE } from '../../format/caveats.js';
import { formatSystem } from '../../format/failover/system.js';
import { failoverTables } from '../../format/failover/table.js';
import { judgeLimits, type Limits, latenessNote } from '../../format/limits.js';
import type { Queryable } from '../../results/core/query.js';
import { isOwnLoad } from '../../results/core/run-filters.js';
import { runsBySystem, type SystemRun } from '../../results/derived/system-runs.js';
import { adviceOn } from './advice.js';

export interface Answer {
  /** A table for each system, and what the limits say. If it has not passed, it ends with a reason. */
  readonly text: string;
  /** False if a run breaks a promise, cannot show that it keeps it, or is not within the limits, or if a system has no usable run. */
  readonly passed: boolean;
}

const LEGEND =
  '\nOutage: how long requests failed or exceeded the latency threshold (default: 1 s). Downtime: the same, weighted by the error rate.\n' +
  'Failover time: until another node led. Verified: acknowledged writes that were read back.\n' +
  'Return: the outage once the fault was lifted, under load. The other times end before that.\n';

/**
 * @param lastLine ends the tables
 * @param stop why the campaign has stopped before its last run
 * @param leftOut the faults that the machine cannot inject, with the reasons. Limits cannot pass without them
 */
export async function answerOf(
  data: Queryable,
  limits: Limits,
  lastLine = '',
  stop?: string,
  leftOut: readonly string[] = [],
): Promise<Answer> {
  const systems = await runsBySystem(data);
  const runs = systems.flatMap((one) => one.runs);
  const invalid = runs.filter(({ consistency }) => consistency === 'invalid');
  const unmeasured = systems
    .filter(({ impacts }) => impacts.length === 0)
    .flatMap(({ runs }) => runs.slice(0, 1));
  const unproven = runs.flatMap(unprovenWords);
  const { passed, text } = await judgeLimits(data, limits);
  const untold = unproven.filter((line) => !text.includes(line));
  const advice = await adviceOn(data, runs);
  const hasLimits = text !== '';
  const lacksFaults = leftOut.length > 0 && hasLimits;
  const isIncomplete = Boolean(stop) || lacksFaults;
  return {
    text:
      (await failoverTables(data)) +
      LEGEND +
      latenessNote(limits) +
      section('What to try', advice) +
      lastLine +
      (isIncomplete && passed ? '' : text) +
      section(
        `${lacksFaults ? 'Not passed' : 'Left out'}, because this machine cannot inject these faults`,
        leftOut,
      ) +
      section('Not passed, because these runs lack evidence', untold) +
      section('Not passed, because these systems have no usable run', unmeasured.map(formatSystem)) +
      section(
        'Not passed, because these runs break a promise',
        invalid.map(({ run_id }) => run_id),
      ) +
      (stop ? `\n${stop}\n` : ''),
    passed: !isIncomplete && passed && unmeasured.length + invalid.length + unproven.length === 0,
  };
}

const section = (heading: string, lines: readonly string[]): string =>
  lines.length > 0 ? `\n${heading}:\n${lines.map((line) => `  ${line}\n`).join('')}` : '';

/** Even without limits, a run must have been healthy before its fault, and show the writes that its system promises to keep. */
function unprovenWords(run: SystemRun): string[] {
  if (run.status === 'failed' || run.repeated) return [];
  const mustKeep = !run.may_lose_writes && !(isOwnLoad(run) && run.lost_writes === null);
  const ofWrites = mustKeep ? [EVIDENCE['writes read back'](run), doubtOfWrites(run)] : [];
  return [EVIDENCE['healthy before'](run), ...ofWrites].flatMap((why) =>
    why ? `${run.run_id}: ${CANNOT_TELL}, because ${why}` : [],
  );
}
