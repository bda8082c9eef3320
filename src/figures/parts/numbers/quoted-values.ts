// The values of `\figvalue`. What was not measured has no key, so that a paper cannot quote it.

import { isMostlyUnrecovered } from '../../../format/cells.js';
import { formatMeanParts } from '../../../format/mean.js';
import { formatRatioInterval, formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import { bareText, meanReading, rangeText, sumReading } from '../../../format/readings.js';
import { LAST_UNTIL_BACK } from '../../../results/derived/estimates.js';
import { type Impact, isUnrecovered } from '../../../results/derived/impacts.js';
import type { ExcludedRun } from '../../../results/performance/excluded-runs.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { type DrawnStatistic, formatMetric } from '../statistic.js';
import { keyText, SOME_TRIALS } from './value-keys.js';

type Value = [key: string, text: string];

export type AttemptedImpact = Impact & { excluded: ExcludedRun[] };

const OUTAGE_MEASURES = [
  ['outage', 'disruption_s'],
  ['longest-gap', 'longest_gap_s'],
  ['failover', 'failover_s'],
] as const;

export function valuesOf(
  keys: Iterable<[ConfigurationSummary | AttemptedImpact, string]>,
  statistics: readonly DrawnStatistic[] = [],
): Record<string, string> {
  const values = [...keys].flatMap(([item, key]) =>
    'means' in item
      ? statistics.flatMap((statistic) => meanValues(item, statistic, key))
      : outageValues(item, key),
  );
  return Object.fromEntries(values.filter(([, text]) => text !== ''));
}

/** A run whose fault did not take effect has not failed: it is no trial of that fault. */
export function hasFailedRuns(excluded: readonly ExcludedRun[]): boolean {
  return excluded.some(({ cause }) => cause !== 'unconfirmed');
}

function omitsRuns({ means, rows, excluded }: ConfigurationSummary, statistic: DrawnStatistic): boolean {
  return hasFailedRuns(excluded) || means[statistic]?.trials !== rows.length;
}

function meanValues(summary: ConfigurationSummary, statistic: DrawnStatistic, prefix: string): Value[] {
  const { means, ratios, kind, baseline } = summary;
  const [estimate, ratio] = [means[statistic], ratios[statistic]];
  if (!estimate) return [];
  const plainKey = `${prefix}/${keyText(formatMetric(statistic, kind))}`;
  const key = omitsRuns(summary, statistic) ? plainKey + SOME_TRIALS : plainKey;
  const ratioKey = baseline && omitsRuns(baseline, statistic) ? plainKey + SOME_TRIALS : key;
  const { mean, margin = '' } = formatMeanParts(estimate);
  const unit = ratioUnitOf(statistic);
  return [
    [key, mean],
    [`${key}/margin`, margin],
    [`${ratioKey}/ratio`, ratio ? formatRatioValue(ratio, unit) : ''],
    [`${ratioKey}/ratio-ci`, ratio ? formatRatioInterval(ratio, unit) : ''],
    [`${key}/trials`, String(estimate.trials)],
    [`${plainKey}/trials`, String(estimate.trials)],
  ];
}

function outageValues(impact: AttemptedImpact, prefix: string): Value[] {
  const keyOf = (name: string, trials: number) => {
    const hasAllRuns = trials === impact.trials.length && !hasFailedRuns(impact.excluded);
    return `${prefix}/${name}${hasAllRuns ? '' : SOME_TRIALS}`;
  };
  const times = OUTAGE_MEASURES.flatMap(([name, measure]): Value[] => {
    const mean = meanReading(impact, measure);
    if (!mean || (LAST_UNTIL_BACK.includes(measure) && isMostlyUnrecovered(impact))) return [];
    const key = keyOf(name, mean.trials);
    return [
      [key, bareText(mean)],
      [`${key}/range`, rangeText(mean) || bareText(mean)],
      [`${key}/trials`, String(mean.trials)],
      [`${prefix}/${name}/trials`, String(mean.trials)],
    ];
  });
  const unrecovered = impact.runs.filter(isUnrecovered).length;
  if (unrecovered > 0) times.push([`${prefix}/unrecovered-trials`, String(unrecovered)]);
  const checked = impact.runs.filter(({ lost_writes }) => lost_writes !== null);
  if (checked.length === 0) return times;
  return [...times, [keyOf('lost-writes', checked.length), bareText(sumReading(checked, 'lost_writes'))]];
}
