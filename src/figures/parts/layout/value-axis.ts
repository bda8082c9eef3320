import { capitalize } from '../../../common/capitalize.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { ratioUnitOf } from '../../../format/ratio.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { type Choices, labelFor } from '../choices.js';
import { axisNames, type DrawnStatistic, formatMetric, THROUGHPUT } from '../statistic.js';
import { type Axis, type Interval, type Scale, scaleFor } from './ticks.js';

export interface Quantity {
  statistic: DrawnStatistic;
  kind: Kind;
  isRelative: boolean;
}

const MAX_LINEAR_RATIO = 20;

const PERCENT_TICKS = [
  [0, '0'],
  [50, '50%'],
  [100, '100%'],
] as const;

/** The y axis of curves, whose title names the operation type. */
export function valueAxis(values: readonly Interval[], quantity: Quantity, choices: Choices): Axis {
  const { statistic, isRelative } = quantity;
  const scale = valueScale(values, statistic, choices);
  const suffix = isRelative ? ratioUnitOf(statistic) : '';
  const endsNear100 = suffix === '%' && !scale.isLog && !choices.yRange && scale.domain[1] < 150;
  const title = joinWithCommas(titleOf(quantity, choices), scale.isLog && 'log scale');
  return { ...scale, suffix, title, ...(endsNear100 && { ticks: PERCENT_TICKS }) };
}

/** Latencies that lie far apart get a log scale. */
export function valueScale(values: readonly Interval[], statistic: DrawnStatistic, choices: Choices): Scale {
  const heights = values.map(({ value }) => value);
  const [min, max] = [Math.min(...heights), Math.max(...heights)];
  const isSpread = statistic !== THROUGHPUT && min > 0 && max > MAX_LINEAR_RATIO * min;
  return scaleFor(values, choices.scale ? choices.scale === 'log' : isSpread, choices.yRange);
}

function titleOf({ statistic, kind, isRelative }: Quantity, choices: Choices): string {
  const names = axisNames(statistic, kind, isRelative);
  const ownTitle = labelFor(choices, names);
  const namesKind = statistic === THROUGHPUT && !isRelative;
  if (namesKind || kind === 'request') return ownTitle ?? names[0];
  if (ownTitle !== undefined) return joinWithCommas(ownTitle, !choices.kind && `${kind}s`);
  const metric = formatMetric(statistic, kind);
  return isRelative ? `Relative ${metric}` : `${capitalize(metric)} (ms)`;
}
