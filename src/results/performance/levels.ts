// How hard the levels of a fault are. Of a user's own fault, only the data can tell: less CPU is harder, and so is more delay.

import { faultDescription, severityRank } from '../../vocabulary/faults.js';
import { PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import { meanOf } from '../core/interval.js';
import type { ConfigurationSummary } from './summaries.js';
import type { Statistic } from './table.js';

type Values = Record<Statistic, { value: number } | null>;

export interface MeasuredLevel extends Pick<ConfigurationSummary, 'fault' | 'severity' | 'arrivals'> {
  baseline: object | null;
  means: Values;
  ratios: Values;
}

/** The lower, the more a setting suffers. It goes by throughput, and by latency where an open loop keeps its rate or none is known. */
export function mildness(one: MeasuredLevel): number {
  const values = one.baseline ? one.ratios : one.means;
  const { throughput_per_s, mean_ms, p50_ms, p99_ms } = values;
  const anyPercentile = PERCENTILE_COLUMNS.map((column) => values[column]).find(Boolean);
  const throughput = throughput_per_s?.value ?? 1;
  const latency = (mean_ms ?? p50_ms ?? p99_ms ?? anyPercentile)?.value || 1;
  return throughput_per_s && one.arrivals !== 'open' ? throughput : throughput / latency;
}

/** Returns a function that ranks the levels of one fault. The hardest has the largest rank. */
export function levelRanks(
  all: readonly MeasuredLevel[],
): (level: Pick<ConfigurationSummary, 'fault' | 'severity'>) => number {
  const compared = all.some(({ baseline }) => baseline) ? all.filter(({ baseline }) => baseline) : all;
  return ({ fault, severity }) => {
    if (faultDescription(fault)) return severityRank(fault, severity);
    const ofLevel = compared.filter((one) => one.severity === severity);
    return ofLevel.length > 0 ? -meanOf(ofLevel.map(mildness)) : -Number.MAX_VALUE;
  };
}

/** 1 if the larger severities of a fault are the harder ones, and otherwise -1. */
export function levelDirection(all: readonly MeasuredLevel[]): number {
  const sorted = all.toSorted((a, b) => (a.severity ?? 0) - (b.severity ?? 0));
  const [least, most] = [sorted[0], sorted.at(-1)];
  const rankOf = levelRanks(all);
  return least && most && rankOf(least) > rankOf(most) ? -1 : 1;
}
