import { meanOf } from '../results/core/interval.js';
import type { Impact } from '../results/derived/impacts.js';
import type { RunValues } from './measures.js';
import { meanAndRangeText, meanReading, runReading, valueText } from './readings.js';

export const NO_DISRUPTION = 'no disruption';
export const NOT_BACK = 'not back';
const UNTIL_LIFT = 'until the fault was lifted';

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

export function shareWords(share: number): string {
  const [nearest] = FRACTIONS.toSorted(([a], [b]) => Math.abs(a - share) - Math.abs(b - share));
  return share < 0.08 ? `${Math.max(1, Math.round(100 * share))} %` : nearest![1];
}

/** Tells how deep the disruption of some runs was: `down`, `writes down`, or `a third of the requests failed`. */
export function depthWords(runs: readonly RunValues[]): string {
  const [reads, writes, all = 1] = (['reads_hit', 'writes_hit', 'requests_hit'] as const).map((name) => {
    const shares = runs.flatMap((run) => run[name] ?? []);
    return shares.length > 0 ? meanOf(shares) : undefined;
  });
  if (reads !== undefined && writes !== undefined) {
    const [most, least] = [Math.max(reads, writes), Math.min(reads, writes)];
    const kind = writes > reads ? 'writes' : 'reads';
    if (most >= MIN_DOWN_SHARE && least < MAX_SIDE_SHARE) return `${kind} down`;
    if (least < MAX_SPARED_SHARE && least < most / 2) return `${shareWords(most)} of the ${kind} failed`;
  }
  return all >= MIN_DOWN_SHARE ? 'down' : `${shareWords(all)} of the requests failed`;
}

/**
 * The first answer for one run: `down for 5.3 s`, `a third of the requests failed for 40 s` or `not back: writes down for ≥ 30 s`.
 * Undefined if it is not measured.
 * @param limit a length above it gets the decimals that show that
 */
export function runDisruptionWords(run: RunValues, limit?: number): string | undefined {
  const length = runReading(run, 'disruption_s');
  if (!length) return run.healthy_before === false ? 'already down before the fault' : undefined;
  if (length.value === 0) return run.recovered === false ? 'not shown to be back' : NO_DISRUPTION;
  const told = `${depthWords([run])} for ${valueText(length, limit)}`;
  if (run.recovered === false) return `${NOT_BACK}: ${told}`;
  return run.until_lift ? `${told}, ${UNTIL_LIFT}` : told;
}

/** Returns `not back in 3 of 10 trials`. Undefined if service came back in all that were measured. */
export function notBackWords(runs: readonly RunValues[]): string | undefined {
  const { length } = runs.filter((run) => run.disruption_s != null && run.recovered === false);
  return length > 0 ? `${NOT_BACK} in ${length} of ${runs.length} trials` : undefined;
}

/**
 * The same over the trials of a configuration: `down for 5.3 s`, or `not back in 3 of 10 trials, otherwise down for 5.3 s`. The length is the
 * mean of the trials that came back.
 */
export function meanDisruptionWords(one: Impact, { withRange = false } = {}): string | undefined {
  const [first, second] = one.runs;
  const mean = meanReading(one, 'disruption_s');
  const notBack = notBackWords(one.runs);
  if (!second || (!mean && !notBack)) return first && runDisruptionWords(first);
  if (!mean) return notBack;
  const disrupted = one.runs.filter((run) => run.recovered && run.disruption_s);
  const length = withRange ? meanAndRangeText(mean) : valueText(mean);
  const lift = disrupted.every((run) => run.until_lift) ? `, ${UNTIL_LIFT}` : '';
  const told = disrupted.length === 0 ? NO_DISRUPTION : `${depthWords(disrupted)} for ${length}${lift}`;
  return notBack ? `${notBack}, otherwise ${told}` : told;
}
