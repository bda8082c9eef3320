import { groupBy } from '../common/group.js';
import { number } from '../common/quantities.js';
import { sumOf } from '../results/core/interval.js';
import { MAX_DIPS } from '../results/outage/dips.js';
import { type Drop, dipsSinceFault, type ServedStep } from '../results/outage/drops.js';
import { MAX_LATE_SHARE } from '../results/outage/rules.js';
import { rateOf, secondsOf } from '../results/outage/usual-service.js';
import { type Course, dropTimesOf } from '../results/series/courses.js';
import { raisedFailures } from '../results/series/failures.js';
import { FLAGS, hasFlag } from '../vocabulary/flags.js';
import { BACK_FOR_S, LATE_AFTER_S } from '../vocabulary/recovery.js';
import { cannotTell } from './caveats.js';
import { formatDrop } from './drops.js';

export function problemsOfSeries(
  course: Course,
  drop: Drop | undefined,
  limitS: number,
  lateAfterS = LATE_AFTER_S,
): string[] {
  if (limitS === Infinity) return [];
  const { kind, gaps } = course;
  const atZero = `${kind === 'request' ? '' : `${kind} `}throughput is at zero for ${gaps.finalGap ? '≥ ' : ''}${gaps.totalS} s`;
  if (gaps.totalS > limitS) return [`${atZero}, expected at most ${limitS} s`];
  const doubt = lackOfEvidence(course) || doubtOfLength(course, drop, limitS, lateAfterS);
  return doubt ? [cannotTell(doubt)] : [];
}

function lackOfEvidence(course: Course): string | false {
  const { steps, gaps, faultS, hasFault, durationS } = course;
  if (hasFlag(course, 'series_incomplete')) return `${FLAGS.series_incomplete}: see the note of its import`;
  if (hasFault && faultS === null) return 'the time of its fault is not stated: add --inject-at';
  if (!steps.some(({ toS, count }) => count > 0 && toS <= (faultS ?? Infinity)))
    return 'no step before the fault shows that service was healthy';
  if (faultS === null && !isSteady(steps, durationS))
    return 'its throughput changes too much to tell what healthy service is: add --inject-at, or leave out its warm-up';
  const endS = durationS - (gaps.periods.at(-1)?.toS ?? faultS ?? 0);
  return endS < BACK_FOR_S && `the series does not show ${BACK_FOR_S} s of service at its end`;
}

/** Whether a series serves requests within its first fifth, and none of its tenths has three times the median rate. */
function isSteady(steps: readonly ServedStep[], durationS: number): boolean {
  const tenths = groupBy(steps, ({ fromS }) => Math.floor((10 * fromS) / durationS));
  const rates = [...tenths.values()].map(rateOf).sort((a, b) => a - b);
  const beginsEarly = steps.some(({ fromS, count }) => count > 0 && fromS <= durationS / 5);
  return beginsEarly && (rates.at(-1) ?? 0) <= 3 * (rates[Math.floor(rates.length / 2)] ?? 0);
}

/** The time of all dips, also of those that may be the end of the load. Unbounded if the series ends in a long one. */
function lowThroughputS(course: Course): number {
  const { dips = [] } = dipsSinceFault(course.steps, dropTimesOf(course), 'throughput') ?? {};
  const endsLow = dips.some(
    ({ lastsToEnd, seconds }) => lastsToEnd && seconds > 2 * Math.max(1, course.stepS),
  );
  return endsLow || dips.length >= MAX_DIPS ? Infinity : sumOf(dips.map(({ seconds }) => seconds));
}

/** The steps since the fault with slow requests or many failures. */
function badSteps({ steps, faultS }: Course, lateAfterS: number): ServedStep[] {
  const isBad = ({ count, failed, tailMs }: ServedStep) =>
    (tailMs ?? 0) > 1000 * lateAfterS || (failed ?? 0) > MAX_LATE_SHARE * count;
  return steps.filter((step) => step.toS > (faultS ?? 0) && isBad(step));
}

/** A series does not show single requests, so all time in which service was worse than before may be an outage. */
function doubtOfLength(
  course: Course,
  drop: Drop | undefined,
  limitS: number,
  lateAfterS: number,
): string | false {
  const { gaps, stepS } = course;
  if (drop && (drop.lastsToEnd || gaps.totalS + drop.seconds > limitS))
    return `service was worse than before (${formatDrop(drop)}), and a time series does not show which requests were late`;
  const lowS = lowThroughputS(course);
  if (gaps.totalS + lowS > limitS)
    return `its throughput was low ${lowS === Infinity ? 'until the end, or very often' : `for ${number(lowS)} s in all`}, and a time series does not show which requests were late`;
  const failures = raisedFailures(course);
  const badS = secondsOf([...new Set([...badSteps(course, lateAfterS), ...failures.steps])]);
  if (gaps.totalS + badS > limitS) return `requests failed or were slow in steps of ${number(badS)} s in all`;
  if (!failures.isOver) return 'its last steps do not show that failures are as rare as before the fault';
  // an outage may reach into a step at each of its ends
  const possibleS = gaps.totalS + gaps.missingS + 2 * stepS * Math.max(1, gaps.count);
  const causes = gaps.missingS > 0 ? ', and its missing rows,' : '';
  return (
    Math.max(possibleS, gaps.longestPauseS) > limitS + 1e-9 &&
    `its steps of ${number(stepS)} s${causes} may hide an outage of ${number(Math.max(possibleS, gaps.longestPauseS))} s`
  );
}
