import { sumOf } from '../results/core/interval.js';
import {
  endsWithLift,
  type Impact,
  isUnrecovered,
  wasAlwaysSlow,
  wasDownBefore,
} from '../results/derived/impacts.js';
import { LATE_AFTER_S } from '../vocabulary/recovery.js';
import { MEASURES, type RunValues } from './measures.js';
import { joinWithCommas } from './phrases.js';
import {
  meanAndRangeText,
  meanOutage,
  meanReading,
  outageMeasureOf,
  phraseOf,
  type Reading,
  runReading,
  valueText,
} from './readings.js';

export const NO_OUTAGE = 'no outage';
export const NO_LONG_OUTAGE = `${NO_OUTAGE} over ${LATE_AFTER_S} s`;
export const NOT_RECOVERED = 'not recovered';
const NOT_SHOWN_BACK = 'recovery unclear';
export const DOWN_BEFORE = 'already down before the fault';
export const NOT_HEALTHY = 'requests failed even before the fault';
export const ALWAYS_SLOW = 'slow throughout';
const THRESHOLD = 'the latency threshold';
export const UNTIL_LIFT = 'until the fault was lifted';

/** From this share on, requests are down. A queue lets some through in time as it drains, so the share is seldom 1. */
const MIN_DOWN_SHARE = 0.75;
/** If less than this share of the reads is hit, only the writes are named, and the other way round. */
const MAX_SPARED_SHARE = 0.1;
/** Beside writes that are down, reads may be hit more often than that and still go unnamed. */
const MAX_SIDE_SHARE = 1 / 3;

const FRACTIONS = [
  [1 / 10, 'a tenth'],
  [1 / 6, 'a sixth'],
  [1 / 5, 'a fifth'],
  [1 / 4, 'a quarter'],
  [1 / 3, 'a third'],
  [1 / 2, 'half'],
  [2 / 3, 'two thirds'],
  [3 / 4, 'three quarters'],
] as const;

function shareWords(share: number): string {
  const [nearest] = FRACTIONS.toSorted(([a], [b]) => Math.abs(a - share) - Math.abs(b - share));
  return share < 0.08 ? `${Math.max(1, Math.round(100 * share))} %` : nearest![1];
}

/** What a disruption hit. Without `share`, these were down. */
export interface Depth {
  readonly of: 'reads' | 'writes' | 'requests';
  /** Such as `a third`. */
  readonly share?: string;
}

/** A shorter gap makes no request late, and may be a normal pause of the workload. */
const MIN_SILENCE_S = 1;

/** Requests that are due in the last second of a silence still succeed in time, so the error rate understates a short one. */
function wereMostlySilent(runs: readonly RunValues[]): boolean {
  const silencesS = runs.map(({ longest_gap_s: gapS, disruption_s: lengthS }) =>
    gapS && gapS > MIN_SILENCE_S ? Math.min(gapS, lengthS ?? 0) : 0,
  );
  return sumOf(silencesS) > MIN_DOWN_SHARE * sumOf(runs.map((run) => run.disruption_s ?? 0));
}

/** Each run counts by the length of its disruption, so that a single failed request does not make a long and shallow one look deep. */
export function depthOf(runs: readonly RunValues[]): Depth {
  if (wereMostlySilent(runs) && !wereOnlySlow(runs)) return { of: 'requests' };
  const [reads, writes, all = 1] = (['reads_hit', 'writes_hit', 'requests_hit'] as const).map((name) => {
    const told = runs.filter((run) => run[name] != null && run.disruption_s);
    const totalS = sumOf(told.map((run) => run.disruption_s!));
    return totalS > 0 ? sumOf(told.map((run) => run[name]! * run.disruption_s!)) / totalS : undefined;
  });
  if (reads !== undefined && writes !== undefined) {
    const [most, least] = [Math.max(reads, writes), Math.min(reads, writes)];
    const of = writes > reads ? 'writes' : 'reads';
    if (most >= MIN_DOWN_SHARE && least < MAX_SIDE_SHARE) return { of };
    if (least < MAX_SPARED_SHARE && least < most / 2) return { of, share: shareWords(most) };
  }
  return all >= MIN_DOWN_SHARE ? { of: 'requests' } : { of: 'requests', share: shareWords(all) };
}

const DOWN = 'down';
/** If nothing is answered for longer than this, and for most of the disruption, service is down even if the requests succeed in the end. */
const MAX_SLOW_GAP_S = 2;

export const wereOnlySlow = (runs: readonly RunValues[]): boolean =>
  runs.length > 0 && runs.every(wasOnlySlow);

function wasOnlySlow(run: RunValues): boolean {
  const { failed, longest_gap_s: gapS, disruption_s: lengthS } = run;
  // without latencies, nothing shows that requests were waiting during a silence
  const lacksLatency = run.latency_before_ms === null && run.latency_after_ms === null;
  if (lacksLatency && wereMostlySilent([run])) return false;
  return failed === 0 && gapS != null && (gapS <= MAX_SLOW_GAP_S || gapS < (lengthS ?? 0) / 2);
}

/** Tells how deep the disruption of some runs was: `down`, `writes down`, `slow`, or `a third of the requests were late or failed`. */
export function formatDepth(runs: readonly RunValues[]): string {
  const { of, share } = depthOf(runs);
  const isSlow = wereOnlySlow(runs);
  if (share) return `${share} of the ${of} were ${isSlow ? 'slow' : 'late or failed'}`;
  return `${of === 'requests' ? '' : `${of} `}${isSlow ? 'slow' : DOWN}`;
}

/** Like `formatDepth`, but empty if all requests were down. */
export function formatPartialDepth(runs: readonly RunValues[]): string {
  const { of, share } = depthOf(runs);
  return of !== 'requests' || share || wereOnlySlow(runs) ? formatDepth(runs) : '';
}

/** Joins the depth of an outage with its length. */
type Wording = (depth: string, length: string) => string;

const byDepth: Wording = (depth, length) => `${depth} for ${length}`;

/** For a text beside a curve. If that shows responses before the outage ends, “down” would look like a contradiction. */
export const asOutage: Wording = (depth, length) =>
  joinWithCommas(`outage of ${length}`, depth !== DOWN && depth.replace(/^slow$/, 'requests slow'));

/**
 * The first answer for one run: `down for 5.3 s`, `a third of the requests were late or failed for 40 s` or `not recovered: writes down for ≥ 30 s`.
 * Undefined if it is not measured.
 * @param limit a length above it gets the decimals that show that
 */
export function formatOutageOfRun(run: RunValues, limit?: number, wording = byDepth): string | undefined {
  const length = runReading(run, 'disruption_s');
  if (wasAlwaysSlow(run)) return alwaysSlowWords(run);
  if (!length) return wasDownBefore(run) ? DOWN_BEFORE : undefined;
  if (length.value === 0) return run.recovered === false ? NOT_SHOWN_BACK : noOutageWords([run]);
  const told = wording(formatDepth([run]), valueText(length, limit));
  if (run.recovered === false) return `${run.ending === 'unclear' ? NOT_SHOWN_BACK : NOT_RECOVERED}: ${told}`;
  return run.until_lift ? `${told}, ${UNTIL_LIFT}` : told;
}

/** Returns `outage 1.45 s, failover time 1.2 s (as stated)`, for a run without requests. Undefined if it states neither. */
export function formatStatedOutage({ disruption_s, failover_s, recovered }: RunValues): string | undefined {
  const times = joinWithCommas(
    recovered === false && 'did not recover',
    disruption_s != null && `${MEASURES.disruption_s.label} ${disruption_s} s`,
    failover_s != null && `${MEASURES.failover_s.label} ${failover_s} s`,
  );
  return times ? `${times} (as stated)` : undefined;
}

function alwaysSlowWords({ share_before, failed }: RunValues): string {
  const percent = Math.floor(100 * (share_before ?? 1));
  const requests = percent === 100 ? 'every request' : `${percent} % of the requests`;
  return `${requests} ${failed ? 'failed or ' : ''}took over ${THRESHOLD}`;
}

/** Warns that not all of a disruption may be the fault's work. Undefined after a healthy start, and where the first answer says it. */
export const formatSickness = (run: RunValues): string | undefined =>
  run.healthy_before === false && !wasDownBefore(run) ? NOT_HEALTHY : undefined;

/** The trials whose length and depth are told: those that were disrupted, and came back. */
export const runsWithOutage = (runs: readonly RunValues[]): RunValues[] =>
  runs.filter((run) => run.recovered && run.disruption_s);

/** Tells the trials that no mean includes: `not recovered in 3 of 10 trials`. Empty if there are none. */
function unfinishedWords(runs: readonly RunValues[], isShort: boolean): string {
  const inTrials = (words: string, { length }: readonly RunValues[]) =>
    length > 0 && `${words} in ${length} of ${runs.length}${isShort ? '' : ' trials'}`;
  return joinWithCommas(
    inTrials(NOT_RECOVERED, runs.filter(isUnrecovered)),
    inTrials(
      DOWN_BEFORE,
      runs.filter((run) => wasDownBefore(run) && !wasAlwaysSlow(run)),
    ),
    inTrials(ALWAYS_SLOW, runs.filter(wasAlwaysSlow)),
  );
}

/** Like `formatOutageOfRun`, but a run of the oldest datasets gets its longest gap: `no answer for 5.5 s`. */
export function formatOutageOrGap(run: RunValues, wording = byDepth): string | undefined {
  const gap = runReading(run, 'longest_gap_s');
  return (
    formatOutageOfRun(run, undefined, wording) ??
    (gap && `${isUnrecovered(run) ? `${NOT_RECOVERED}: ` : ''}${phraseOf(gap)}`)
  );
}

/**
 * The same over the trials of a configuration: `down for 5.3 s`, or `not recovered in 3 of 10 trials, otherwise down for 5.3 s`. The length is the
 * mean of the trials that came back: say so with `formatMeanTrials`. `isShort` is for the row of a plot.
 */
export function formatMeanOutage(
  one: Impact,
  { withRange = false, isShort = false, wording = byDepth } = {},
): string | undefined {
  const [first, second] = one.runs;
  if (!second) return first && formatOutageOrGap(first, wording);
  const mean = meanOutage(one);
  const unfinished = unfinishedWords(one.runs, isShort);
  if (!mean) {
    const depth = formatDepth(one.runs.filter(isUnrecovered));
    return `${unfinished}${depth === DOWN ? '' : `: ${depth}`}` || undefined;
  }
  const lengthWords = (textOf: (length: Reading) => string) =>
    withRange ? meanAndRangeText(mean, textOf) : textOf(mean);
  const length =
    outageMeasureOf(one.runs) === 'disruption_s'
      ? depthAndLengthWords(one.runs, lengthWords(valueText), wording)
      : lengthWords(phraseOf);
  if (isShort && !length.startsWith(NO_OUTAGE))
    return joinWithCommas(length, endsWithLift(one) && 'until lifted', unfinished);
  const told = joinWithCommas(length, endsWithLift(one) && UNTIL_LIFT);
  return unfinished ? `${unfinished}, otherwise ${told}` : told;
}

function depthAndLengthWords(runs: readonly RunValues[], length: string, wording: Wording): string {
  const disrupted = runsWithOutage(runs);
  return disrupted.length === 0 ? noOutageWords(runs) : wording(formatDepth(disrupted), length);
}

/** A shorter time without a response also occurs in healthy runs. */
const MIN_STALL_S = 0.25;

/** Whether responses stopped, but no request was late. */
function hasStalled({ disruption_s, longest_gap_s: gapS }: RunValues, maxGapS: number): boolean {
  return disruption_s === 0 && gapS != null && gapS >= MIN_STALL_S && gapS <= maxGapS;
}

function noOutageWords(runs: readonly RunValues[]): string {
  return runs.some((run) => hasStalled(run, LATE_AFTER_S)) ? NO_LONG_OUTAGE : NO_OUTAGE;
}

/** Puts the threshold into the words. Only for stored results, because `check` and `failover` can judge by another. */
export function withThreshold(words: string | undefined): string | undefined {
  return words === NO_OUTAGE ? NO_LONG_OUTAGE : words?.replace(THRESHOLD, `${LATE_AFTER_S} s`);
}

/** Returns `no response for 0.7 s` if responses stopped, but no trial had an outage. */
export function formatStall(impact: Impact): string | undefined {
  const { runs } = impact;
  const hasStall = runs.some((run) => hasStalled(run, Infinity));
  if (!hasStall || runs.some(({ disruption_s }) => disruption_s)) return undefined;
  const gap = runs.length > 1 ? meanReading(impact, 'longest_gap_s') : runReading(runs[0], 'longest_gap_s');
  return gap && phraseOf(gap);
}

/** Names one of the stated faults of a run: `fault 2, at 40 s`. */
export function formatWindow({ fault_no, inject_at_s }: { fault_no: number; inject_at_s: number }): string {
  return `fault ${fault_no}, at ${Number(inject_at_s.toFixed(3))} s`;
}
