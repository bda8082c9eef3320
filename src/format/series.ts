// How outputs word the results of an imported time series.

import { capitalize } from '../common/capitalize.js';
import { number } from '../common/quantities.js';
import { asOneGap, hasSeveralGaps, type SeriesSummary } from '../results/runs/series-summary.js';
import type { SeriesSummaryRow } from '../results/series/summary-table.js';
import { NOT_MEASURED } from './measures.js';
import { joinWithCommas } from './phrases.js';
import { numberText, type Unit } from './units.js';

export const SERIES_NOTE = `A time series has no single requests, so partial outages, failover time, lost writes and consistency are ${NOT_MEASURED}.`;

export const ENDED_EARLY = 'the load tool ended early';

export function seriesSentences({ kinds, worst }: SeriesSummary): string[] {
  const sentences = kinds.flatMap((row) => [
    throughputWords(row),
    ...(row.failure && !row.longest_gap_s ? [] : [gapsWords(row)]),
  ]);
  if (worst.failure) sentences.unshift(`${ENDED_EARLY}: ${worst.failure}`);
  const missingS = Math.max(...kinds.map(({ missing_s }) => missing_s));
  if (missingS > 0)
    sentences.push(`rows are missing for ${seriesTime(missingS, worst)}, which does not count as zero`);
  return sentences.map((sentence) => `${capitalize(sentence)}.`);
}

/** Returns `850/s` for requests, or `4.89 GB/s`. */
export function formatSeriesRate(perS: number, unit: string | null | undefined): string {
  return unit ? `${number(perS)} ${unit}` : `${number(perS)}/s`;
}

const throughputOf = ({ kind }: SeriesSummaryRow): string =>
  kind === 'request' ? 'throughput' : `${kind} throughput`;

function throughputWords(row: SeriesSummaryRow): string {
  const rate = (perS: number | null): string =>
    perS === null ? NOT_MEASURED : formatSeriesRate(perS, row.throughput_unit);
  if (row.fault_s === null) return `mean ${throughputOf(row)}: ${rate(row.throughput_per_s)}`;
  const phases = joinWithCommas(
    `${rate(row.before_per_s)} before the fault`,
    `${rate(row.during_per_s)} during it`,
    row.after_per_s !== null && `${rate(row.after_per_s)} after it`,
  );
  return `${throughputOf(row)}: ${phases}`;
}

function gapsWords(row: SeriesSummaryRow): string {
  if (!hasSeveralGaps(row)) return formatGap(row);
  return joinWithCommas(
    `${throughputOf(row)} is at zero ${formatTimeAtZero(row)}`,
    `in steps of ${stepText(row)}`,
    row.ends_at_zero && 'and the series ends at zero',
  );
}

/** Returns `for 7 s`, or `3 times, for 17 s in all (longest 7 s)`. */
export function formatTimeAtZero(row: SeriesSummaryRow): string {
  if (!hasSeveralGaps(row)) return `for ${gapText(asOneGap(row))}`;
  return `${number(row.gaps ?? 0)} times, for ${gapText(asOneGap(row))} in all (longest ${gapText(row)})`;
}

function formatGap(row: SeriesSummaryRow): string {
  if (row.longest_gap_s === null) return 'the series ends before the fault';
  const precision = `(in steps of ${stepText(row)})`;
  const since = row.fault_s === null ? '' : ' from the fault on';
  if (row.gap_start_s === null) return `no outage${since} shows in the ${throughputOf(row)} ${precision}`;
  return joinWithCommas(
    `longest time at zero ${throughputOf(row)}: ${gapText(row)} ${precision}`,
    `from ${seriesTime(row.gap_start_s, row)}`,
    row.ends_at_zero && 'and the series ends at zero',
  );
}

/** Such as `6 s` or `≥ 1.6 s`. */
export function gapText(row: SeriesSummaryRow): string {
  const { longest_gap_s: value, is_lower_bound: isBound } = row;
  if (value === null || (value === 0 && isBound)) return 'unknown';
  // without the nanosecond, a bound of 0.29 would be rounded down to 0.28
  const amount = { value: isBound ? value + 1e-9 : value, isBound };
  return `${numberText(unitOfStep(row.step_s), amount, value > 0 ? 0 : undefined)} s`;
}

export const stepText = ({ step_s }: SeriesSummaryRow): string => `${number(step_s)} s`;

export function seriesTime(seconds: number, row: SeriesSummaryRow): string {
  return `${numberText(unitOfStep(row.step_s), { value: seconds, isBound: false })} s`;
}

/** Times have as many decimals as the step. */
export function unitOfStep(stepS: number): Unit {
  const [, fraction = ''] = String(Number(stepS.toPrecision(2))).split('.');
  return { symbol: 's', decimals: () => fraction.length };
}
