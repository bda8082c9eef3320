// The names of the latencies that are compared.

import { isPercentile, PERCENTILE_FACTS } from '../../vocabulary/percentiles.js';
import { LATENCY_STATISTICS, type LatencyStatistic } from './table.js';

/** Programs look up the median in comparison.csv as `median_ms`. */
type OfWindow = Exclude<LatencyStatistic, 'p50_ms'> | 'median_ms';

/**
 * A latency without a prefix is of the measurement window. `before_`, `since_` and `after_` are of the requests that an outage did not hit:
 * before the fault, from then until its lift, and after that. `typical_` stands in where the window has no such value.
 */
export type Prefix = '' | 'typical_' | 'before_' | 'since_' | 'after_';
export type LatencyMeasure = `${Prefix}${OfWindow}`;

const HEADINGS: Record<Prefix, (name: string) => string> = {
  '': (name) => name,
  typical_: (name) => `typical ${name}`,
  before_: (name) => `${name} before the fault`,
  since_: (name) => `${name} since the fault`,
  after_: (name) => `${name} after the lift`,
};

export function latencyMeasure(prefix: Prefix, statistic: LatencyStatistic): LatencyMeasure {
  return `${prefix}${statistic === 'p50_ms' ? 'median_ms' : statistic}`;
}

export function latenciesOf(...prefixes: Prefix[]): LatencyMeasure[] {
  return prefixes.flatMap((prefix) => LATENCY_STATISTICS.map((name) => latencyMeasure(prefix, name)));
}

export function latencyHeading(measure: LatencyMeasure): string {
  const prefix = (Object.keys(HEADINGS) as Prefix[]).find((one) => latenciesOf(one).includes(measure)) ?? '';
  const statistic = LATENCY_STATISTICS.find((name) => latencyMeasure(prefix, name) === measure) ?? '';
  return HEADINGS[prefix](isPercentile(statistic) ? PERCENTILE_FACTS[statistic].name : 'mean');
}

export const OUTSIDE_PREFIXES: readonly Prefix[] = ['before_', 'since_', 'after_'];
export const LATENCY_MEASURES = latenciesOf('', 'typical_', ...OUTSIDE_PREFIXES);

/** Whether it is a percentile above the median, which few requests decide. */
export const isTail = (measure: string): boolean => /p\d+_ms$/.test(measure);
