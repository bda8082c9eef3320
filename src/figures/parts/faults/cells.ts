// Turns summaries into bars: their length, error bar, text, colour and axis.

import { formatRowWarnings } from '../../../format/failed-runs.js';
import { NOT_MEASURED } from '../../../format/measures.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import type { Estimate } from '../../../results/core/interval.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { systemKey } from '../../../results/derived/systems.js';
import { roleOf } from '../../../results/performance/order.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import type { BarCell, BarRow } from '../bars/types.js';
import { type Choices, relabel } from '../choices.js';
import { drawnEstimate, scaleEstimate } from '../layout/scale-estimate.js';
import { type Axis, type Interval, scaleFor } from '../layout/ticks.js';
import { absenceText, amountText, axisNames, type DrawnStatistic, THROUGHPUT } from '../statistic.js';
import { type FaultItem, isRemark } from './choice.js';
import type { FaultRow } from './rows.js';

/** What an axis measures. */
export interface BarMetric {
  kind: Kind;
  statistic: DrawnStatistic;
  /** Whether the bars show the ratio to the baseline instead of the mean. */
  isRelative: boolean;
}

/** What a column shows. */
interface ColumnContent extends BarMetric {
  /** The result of `systemKey`. */
  system: string;
}

export const BAR_COLOURS = {
  leader: '$leader',
  follower: '$measured',
  node: '$node',
  control: '$ended',
} as const;

export function barRow(row: FaultRow, columns: readonly ColumnContent[]): BarRow {
  if (row.items.length === 0) return { label: row.label };
  return { label: row.label, cells: columns.map((column) => cellOf(row, column)) };
}

function cellOf(row: FaultRow, column: ColumnContent): BarCell {
  const item = row.items.find((candidate) => belongsInColumn(candidate, column));
  if (!item) {
    if (row.atOtherLoads?.some((other) => belongsInColumn(other, column))) return { text: 'at other loads' };
    // the rows of its faults say what a system lacks
    return { text: row.isBaseline ? '' : NOT_MEASURED };
  }
  if (isRemark(item)) return { text: item.text };

  const mean = item.means[column.statistic];
  if (!mean) return { text: absenceText(item, column.statistic) };

  const drawn = drawnEstimate(item, column.statistic) ?? mean;
  const cell = row.isBaseline ? baselineCell(drawn, column) : faultCell(item, drawn, column, row);
  const colour = BAR_COLOURS[row.isBaseline ? 'control' : roleOf(item)];
  return { ...cell, colour, warning: formatWarning(item, mean) };
}

function belongsInColumn(item: FaultItem, column: ColumnContent): boolean {
  return systemKey(item) === column.system && (isRemark(item) || item.kind === column.kind);
}

function baselineCell(mean: Interval, { statistic, isRelative }: BarMetric): BarCell {
  const relative = scaleEstimate(
    { ...mean, low: null, high: null },
    relativeBaseline(statistic) / (mean.value || 1),
  );
  const bar = isRelative ? relative : mean;
  return { text: amountText(statistic, mean.value), bar };
}

/** The error bar is the confidence interval of what the axis shows: the ratio, or the mean. */
function faultCell(
  summary: ConfigurationSummary,
  mean: Interval,
  { statistic, isRelative }: BarMetric,
  { isUnderNoBaseline }: FaultRow,
): BarCell {
  const ratio = summary.ratios[statistic];
  if (!ratio) {
    const amount = joinWithCommas(amountText(statistic, mean.value), !isUnderNoBaseline && 'no baseline');
    return { text: amount, bar: isRelative ? undefined : mean };
  }

  const text = formatRatioValue(ratio, ratioUnitOf(statistic));
  if (!isRelative) return { text, bar: mean, reference: summary.baselineMeans[statistic] ?? undefined };

  const reference = relativeBaseline(statistic);
  return { text, bar: scaleEstimate(drawnEstimate(summary, statistic, true) ?? ratio, reference), reference };
}

/** The baseline's value on a relative axis: 100% for throughput, and 1× for latency. */
function relativeBaseline(statistic: DrawnStatistic): number {
  return statistic === THROUGHPUT ? 100 : 1;
}

function formatWarning(summary: ConfigurationSummary, mean: Estimate): string {
  const trialCount = summary.rows.length;
  const lacksTrials = mean.trials < trialCount;
  return joinWithCommas(formatRowWarnings(summary), lacksTrials && `${mean.trials} of ${trialCount} trials`);
}

/** Returns one axis that fits all these cells. */
export function barAxis(cells: readonly BarCell[], metric: BarMetric, choices: Choices): Axis {
  const { statistic, kind, isRelative } = metric;
  const bars = cells.flatMap(({ bar }) => bar ?? []);
  const prefersLog = choices.scale ? choices.scale === 'log' : cells.some(isFarAboveBaseline);
  const scale = scaleFor(bars, prefersLog, choices.xRange);
  const name = relabel(choices, ...axisNames(statistic, kind, isRelative));
  return {
    ...scale,
    title: joinWithCommas(name, scale.isLog && 'log scale'),
    suffix: isRelative ? ratioUnitOf(statistic) : '',
  };
}

/** Beyond this ratio, the baseline's bar would be too short to see on a linear axis. */
const MAX_LINEAR_RATIO = 20;

function isFarAboveBaseline({ bar, reference }: BarCell): boolean {
  if (!bar || !reference) return false;
  return bar.value > MAX_LINEAR_RATIO * reference;
}
