import { isDefaultLateness, type Lateness, latenessFor } from '../results/core/lateness.js';
import type { Queryable } from '../results/core/query.js';
import { type FaultWindow, faultWindows } from '../results/derived/fault-windows.js';
import { type LimitedRun, limitedRuns } from '../results/derived/limits.js';
import { type OutageInterval, outageIntervals } from '../results/derived/outage-intervals.js';
import { dropsByRun, type RunDrop } from '../results/runs/run-drops.js';
import { type Course, coursesByRun } from '../results/series/courses.js';
import { LATE_AFTER_S } from '../vocabulary/recovery.js';
import { cannotTell, doubtOfLength, doubtOfWrites, doubtsOf } from './caveats.js';
import { formatInterval, formatShortBaseline } from './interval.js';
import { MEASURES, type MeasureName } from './measures.js';
import { formatOutageOfRun, formatStatedOutage, formatWindow } from './outage.js';
import { labelledText, type Reading, runReading } from './readings.js';
import { formatReturn, formatStillWorse } from './recovery.js';
import { ENDED_EARLY } from './series.js';
import { problemsOfSeries } from './series-limits.js';
import { withUnit } from './units.js';

export interface Limits {
  readonly maxDisruptionS?: number | undefined;
  readonly maxDowntimeS?: number | undefined;
  readonly maxLost?: number | undefined;
  /** Is no limit itself: it says which requests count for the limits of time. Default: 1. */
  readonly lateAfterS?: number | undefined;
}

const hasLimits = ({ maxDisruptionS, maxDowntimeS, maxLost }: Limits): boolean =>
  (maxDisruptionS ?? maxDowntimeS ?? maxLost) !== undefined;

const shortestLimitS = ({ maxDisruptionS, maxDowntimeS }: Limits): number =>
  Math.min(maxDisruptionS ?? Infinity, maxDowntimeS ?? Infinity);

/** A dataset must be opened with this to be judged by these limits. */
export function latenessOf(limits: Limits): Lateness {
  return latenessFor(limits.lateAfterS ?? LATE_AFTER_S, shortestLimitS(limits));
}

/** Tells when requests count as late, unless that is as in the stored results. */
export function latenessNote(limits: Limits): string {
  const lateness = latenessOf(limits);
  if (isDefaultLateness(lateness)) return '';
  const { afterS, beyondUsualS } = lateness;
  const sooner =
    beyondUsualS === undefined
      ? ''
      : `, or if it takes ${beyondUsualS} s longer than usual, since a limit is shorter than that`;
  return `\nHere, a request counts as failed after ${afterS} s${sooner}. The dataset and its figures count by ${LATE_AFTER_S} s.\n`;
}

export interface LimitsVerdict {
  readonly passed: boolean;
  /** A line for each run and limit that it does not keep, such as `killed-t1: downtime 16 s, expected at most 15 s`. */
  readonly problems: readonly string[];
  /** Tells the outcome in the terminal. Empty without limits. */
  readonly text: string;
}

/**
 * Judges all runs of a dataset, or only `run`. Without limits, all pass. A gate must not pass because nothing was measured, so a run that
 * cannot show that it keeps a limit does not pass.
 */
export async function judgeLimits(data: Queryable, limits: Limits, run?: string): Promise<LimitsVerdict> {
  if (!hasLimits(limits)) return { passed: true, problems: [], text: '' };
  const windows = await faultWindows(data);
  const courses = await coursesByRun(data);
  const drops = courses.size > 0 ? await dropsByRun(data) : new Map<string, RunDrop[]>();
  const problems: string[] = [];
  const lines: string[] = [];
  for (const judged of await limitedRuns(data, run)) {
    const { run_id, disruption_s, downtime_s, ending } = judged;
    const mayFail =
      Math.max(disruption_s ?? 0, downtime_s ?? 0) > shortestLimitS(limits) || ending === 'worse';
    const intervals = (mayFail && (await outageIntervals(data)).get(run_id)) || [];
    const dropOf = ({ kind }: Course) => drops.get(run_id)?.find((drop) => drop.kind === kind);
    const ofSeries = courses
      .get(run_id)
      ?.flatMap((course) =>
        problemsOfSeries(course, dropOf(course), shortestLimitS(limits), limits.lateAfterS),
      );
    if (judged.status === 'failed') ofSeries?.push(cannotTell(ENDED_EARLY));
    if (limits.maxLost !== undefined) ofSeries?.push(cannotTell('a time series does not show lost writes'));
    const ofRun = ofSeries ? new Set(ofSeries) : problemsOf(judged, limits, windows.get(run_id), intervals);
    const found = [...ofRun].map((problem) => `${run_id}: ${problem}`);
    problems.push(...found);
    lines.push(
      ...found,
      ...(found.length > 0 && intervals.length > 0 ? [`  ${formatInterval(intervals)}`] : []),
    );
  }
  const passed = problems.length === 0;
  const text = passed
    ? '\nAll runs are within the limits.\n'
    : `\nNot within the limits:\n${lines.map((line) => `  ${line}\n`).join('')}`;
  return { passed, problems, text };
}

function* problemsOf(
  run: LimitedRun,
  limits: Limits,
  windows: readonly FaultWindow[] = [],
  intervals: readonly OutageInterval[] = [],
): Generator<string> {
  if (run.status === 'failed') return yield cannotTell('the run failed');
  if (run.only_totals) return yield* problemsOfTotals(run, limits);
  const { maxDisruptionS, maxDowntimeS, maxLost } = limits;
  const lost = runReading(run, 'lost_writes');
  const losesTooMany = lost && maxLost !== undefined && lost.value > maxLost;
  if (losesTooMany) yield excessWords(lost, maxLost);
  if (run.repeated) return;
  const hasResults = (run.failed ?? run.disruption_s ?? run.healthy_before) !== null;
  if (!hasResults && !isDefaultLateness(latenessOf(limits)))
    return yield cannotTell(
      `its requests are not stored, and its results only show which took over ${LATE_AFTER_S} s`,
    );
  const doubts = doubtsOf(run);
  const unseenS = Math.min(limits.lateAfterS ?? LATE_AFTER_S, shortestLimitS(limits));
  doubts.push(...listOf(doubtOfLength(run, unseenS)));
  if (maxDisruptionS !== undefined) {
    const told = formatOutageOfRun(run, maxDisruptionS);
    const isTooLong = (run.disruption_s ?? 0) > maxDisruptionS;
    const shortBaseline = isTooLong && windows.length === 0 && formatShortBaseline(intervals, maxDisruptionS);
    // each of several stated faults has the limit to itself, if service was back between them
    if (
      windows.length > 0 &&
      windows.every(({ recovered, disruption_s }) => recovered && disruption_s != null)
    )
      for (const one of windows.filter(({ disruption_s }) => disruption_s! > maxDisruptionS))
        yield `${formatWindow(one)}: ${formatOutageOfRun(one, maxDisruptionS)}, expected at most ${maxDisruptionS} s`;
    else if (shortBaseline) return yield cannotTell(shortBaseline);
    else if (isTooLong) yield `${told}, expected at most ${maxDisruptionS} s`;
    else if (told === undefined) doubts.push(whyMissing('disruption_s', run));
  }
  if (maxDowntimeS !== undefined) {
    const downtime = downtimeOf(run);
    if (!downtime) doubts.push(whyMissing('downtime_s', run));
    else if (downtime.value > maxDowntimeS) yield excessWords(downtime, maxDowntimeS);
  }
  if (maxLost !== undefined && !losesTooMany) doubts.push(...listOf(doubtOfWrites(run)));
  yield* listOf(formatStillWorse(run));
  yield* problemsOfReturn(run, limits);
  yield* doubts.map(cannotTell);
}

/** A stated outage is taken at its word, and shows nothing else. */
function* problemsOfTotals(run: LimitedRun, limits: Limits): Generator<string> {
  const stated = run.is_stated && formatStatedOutage(run);
  if (!stated) return yield cannotTell('only its totals are known');
  const { maxDisruptionS = Infinity, maxDowntimeS, maxLost, lateAfterS } = limits;
  if (run.recovered === false) yield stated;
  else if (run.disruption_s !== null && run.disruption_s > maxDisruptionS)
    yield `${formatStatedOutage({ disruption_s: run.disruption_s })}, expected at most ${maxDisruptionS} s`;
  else if (run.disruption_s === null || (maxDowntimeS ?? maxLost ?? lateAfterS) !== undefined)
    yield cannotTell(`only this is known: ${stated}`);
}

/** The return of a node has each limit of time to itself, and service must be back after it. */
function* problemsOfReturn(run: LimitedRun, limits: Limits): Generator<string> {
  if (run.return_ending == null) return;
  const { maxDisruptionS = Infinity, maxDowntimeS = Infinity } = limits;
  const told = `the return of its node: ${formatReturn(run, maxDisruptionS)}`;
  if ((run.return_disruption_s ?? 0) > maxDisruptionS) yield `${told}, expected at most ${maxDisruptionS} s`;
  else if (run.return_ending === 'unclear')
    yield `${told}, because its errors may be chance: measure at a higher rate`;
  else if (run.return_ending !== 'back') yield told;
  // as for the fault, the disruption stands in for the downtime of a closed loop
  const value = run.return_downtime_s ?? run.return_disruption_s ?? 0;
  const downtime = { measure: MEASURES.downtime_s, value, isBound: run.return_ending !== 'back' };
  if (value > maxDowntimeS) yield `the return of its node: ${excessWords(downtime, maxDowntimeS)}`;
}

/** A closed loop has no downtime. Its longest gap stands in: that of all requests, or that of its reads or its writes. */
function downtimeOf(run: LimitedRun): Reading | undefined {
  const gaps = (['longest_gap_s', 'longest_down_s'] as const).flatMap((name) => runReading(run, name) ?? []);
  return runReading(run, 'downtime_s') ?? gaps.toSorted((a, b) => b.value - a.value)[0];
}

const listOf = (doubt: string | undefined): string[] => (doubt ? [doubt] : []);

const whyMissing = (name: MeasureName, run: LimitedRun): string => MEASURES[name].missing(run).why;

function excessWords(reading: Reading, limit: number): string {
  return `${labelledText(reading, limit)}, expected at most ${withUnit(reading.measure.unit, limit)}`;
}
