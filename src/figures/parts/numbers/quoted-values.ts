// The values of `\figvalue`. What was not measured has no key, so that a paper cannot quote it.

import { formatMeanParts } from '../../../format/mean.js';
import { formatRatioInterval, formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import { bareText, meanReading, rangeText, sumReading } from '../../../format/readings.js';
import type { Impact } from '../../../results/derived/impacts.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { type DrawnStatistic, formatMetric } from '../statistic.js';
import { keyText } from './value-keys.js';

type Value = [key: string, text: string];

const OUTAGE_MEASURES = [
  ['outage', 'disruption_s'],
  ['longest-gap', 'longest_gap_s'],
  ['failover', 'failover_s'],
] as const;

export function valuesOf(
  keys: Iterable<[ConfigurationSummary | Impact, string]>,
  statistics: readonly DrawnStatistic[] = [],
): Record<string, string> {
  const values = [...keys].flatMap(([item, key]) =>
    'means' in item
      ? statistics.flatMap((statistic) => meanValues(item, statistic, key))
      : outageValues(item, key),
  );
  return Object.fromEntries(values.filter(([, text]) => text !== ''));
}

function meanValues(
  { means, ratios, kind }: ConfigurationSummary,
  statistic: DrawnStatistic,
  prefix: string,
): Value[] {
  const [estimate, ratio] = [means[statistic], ratios[statistic]];
  if (!estimate) return [];
  const key = `${prefix}/${keyText(formatMetric(statistic, kind))}`;
  const { mean, margin = '' } = formatMeanParts(estimate);
  const unit = ratioUnitOf(statistic);
  return [
    [key, mean],
    [`${key}/margin`, margin],
    [`${key}/ratio`, ratio ? formatRatioValue(ratio, unit) : ''],
    [`${key}/ratio-ci`, ratio ? formatRatioInterval(ratio, unit) : ''],
    [`${key}/trials`, String(estimate.trials)],
  ];
}

function outageValues(impact: Impact, prefix: string): Value[] {
  const times = OUTAGE_MEASURES.flatMap(([name, measure]): Value[] => {
    const mean = meanReading(impact, measure);
    if (!mean) return [];
    // a mean that leaves out trials, such as those that never recovered, must not pass for that of all
    const key = `${prefix}/${name}${mean.trials < mean.allTrials ? '-in-some-trials' : ''}`;
    return [
      [key, bareText(mean)],
      [`${key}/range`, rangeText(mean) || bareText(mean)],
      [`${key}/trials`, String(mean.trials)],
    ];
  });
  const isLossKnown = impact.runs.some(({ lost_writes }) => lost_writes !== null);
  return [
    ...times,
    [`${prefix}/lost-writes`, isLossKnown ? bareText(sumReading(impact.runs, 'lost_writes')) : ''],
  ];
}
