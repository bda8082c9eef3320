// The y axis and the curves of a timeline's panels.

import { counted } from '../../../common/counted.js';
import { joinWithCommas, number, round } from '../../../format/phrases.js';
import { formatSeriesRate } from '../../../format/series.js';
import { sumOf } from '../../../results/core/interval.js';
import {
  areAdjacent,
  type Bin,
  failureRateOf,
  quantileOf,
  throughputOf,
} from '../../../results/runs/bins.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { latencyAxis } from '../layout/latency-axis.js';
import { LINE_PX } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { dots, type Marks, marks, type Position } from '../layout/panel.js';
import { type Axis, clamp, verticalTicks } from '../layout/ticks.js';
import { seriesMarks } from './series-marks.js';
import { unitOf } from './series-numbers.js';

export interface Curves {
  y: Axis;
  layers: Marks[];
  /** Names what lies beyond the axis. */
  warning?: string;
  /** When curves reach the top line of the panel, which the warning avoids. */
  highTimesS?: number[];
}

const STEPS = {
  interpolate: 'step-after',
  order: false,
  invalid: 'break-paths-filter-domains',
  clip: true,
  aria: false,
};
const MEDIAN = { color: '$ink', strokeWidth: 1 };
const OTHERS = { color: '$line', strokeWidth: 0.6 };
const FAILED = { color: '$fail', opacity: 0.8 };
const OTHERS_FAILED = { color: '$fail', strokeWidth: 0.8, strokeDash: [1, 1] };
const CROSS = { shape: 'M-1,-1L1,1M-1,1L1,-1', color: '$fail', filled: false, strokeWidth: 1.4, size: 36 };
const SWATCH = { shape: 'square', size: 60 };
/** A backlog drains at many times the usual throughput, which would flatten the rest. */
const MAX_PEAK_RATIO = 1.7;
/** Rows share their throughput axis unless it would be this many times too long for one. */
const MAX_SHARED_RATIO = 2;
const MIN_FAILED_PX = 2;
/** Failures in so few bins of a trial, and below this fraction of the axis, would be too small to see as a curve. */
const ISOLATED = { maxBins: 5, maxFraction: 0.1 };

export function throughputCurves(row: TimelineRow, timeline: Timeline, height: number): Curves {
  const { rows } = timeline;
  const tops = rows.map(axisEndOf);
  const isShared = Math.max(...tops) <= MAX_SHARED_RATIO * Math.min(...tops);
  const top = isShared ? Math.max(...tops) : axisEndOf(row);
  const failedOf = (bin: Bin) =>
    bin.failed > 0 ? Math.max(failureRateOf(bin), (top * MIN_FAILED_PX) / height) : null;
  const isHigh = (bin: Bin) => Math.max(throughputOf(bin), failureRateOf(bin)) > top * (1 - LINE_PX / height);
  const failures = failuresIn(row);
  const crosses = failures.isolated.map((bin) => ({
    x: round((bin.fromS + bin.toS) / 2, 7),
    y: round(failedOf(bin)),
  }));
  const successes = steps([row.median], throughputOf);
  return {
    y: throughputAxis(top, height),
    layers: [
      area(successes, fillOf(row, rows)),
      line(steps(row.others, throughputOf), OTHERS),
      line(steps(failures.others, failedOf), OTHERS_FAILED),
      area(steps(failures.median, failedOf), { ...FAILED, stroke: FAILED.color, strokeWidth: 0.5 }),
      line(successes, MEDIAN),
      dots(crosses, CROSS),
      ...seriesMarks(row, timeline),
    ],
    warning: peakWords(row, top),
    highTimesS: binsOf(row)
      .filter(isHigh)
      .flatMap(({ fromS, toS }) => [fromS, toS]),
  };
}

export function latencyCurves(row: TimelineRow, { rows, range }: Timeline, height: number): Curves {
  const latencies = rows.flatMap(latenciesOf);
  // a mean or a percentile varies little, and cannot be read without a tick above it
  if (rows.some(({ series }) => series))
    latencies.push(10 ** Math.ceil(Math.log10(quantileOf(latencies, 1))));
  const y = latencyAxis(latencies, height);
  if (latenciesOf(row).length === 0) {
    // a panel needs a mark to have axes
    const floor = marks('rule', [{ x: range[0], x2: range[1], y: y.domain[0] }], OTHERS);
    return { y, layers: [floor], warning: 'Not measured' };
  }
  const latencyOf = ({ maxMs }: Bin) => (maxMs === null ? null : clamp(y, maxMs));
  return {
    y,
    layers: [line(steps(row.others, latencyOf), OTHERS), line(steps([row.median], latencyOf), MEDIAN)],
  };
}

export function curveLegend({ rows }: Timeline): LegendEntry[] {
  const hasTrials = rows.some(({ others }) => others.length > 0);
  const failing = rows.find((row) => failuresIn(row).median.length > 0);
  const othersFailed = rows.some((row) => failuresIn(row).others.length > 0);
  const isolated = sumOf(rows.flatMap((row) => failuresIn(row).isolated.map(({ failed }) => failed)));
  const count = counted(isolated, failing || othersFailed ? 'isolated failure' : 'failed request');
  return [
    hasTrials && { label: 'Median trial', style: MEDIAN },
    hasTrials && { label: 'Other trials', style: OTHERS },
    failing && { label: 'Successful', style: { ...fillOf(failing, rows), ...SWATCH } },
    failing && { label: 'Failed', style: { ...FAILED, ...SWATCH } },
    othersFailed && { label: 'Failed in other trials', style: OTHERS_FAILED },
    isolated > 0 && { label: hasTrials ? `${count} in total` : count, style: CROSS },
  ].flatMap((entry) => entry || []);
}

export const binsOf = ({ median, others }: TimelineRow): Bin[] => [median, ...others].flat();

export const latenciesOf = (row: TimelineRow): number[] => binsOf(row).flatMap(({ maxMs }) => maxMs ?? []);

/** Whether throughput leaves the axis with requests that had queued since earlier bins. A closed loop has no such queue. */
export function hasBacklogPeak(row: TimelineRow): boolean {
  const [peak] = binsOf(row).sort((a, b) => throughputOf(b) - throughputOf(a));
  if (!peak || row.series || row.configuration.arrivals !== 'open') return false;
  return throughputOf(peak) > axisEndOf(row) && (peak.maxMs ?? 0) / 1000 > peak.toS - peak.fromS;
}

/** The trials whose failures are curves, and the bins whose failures are crosses. */
function failuresIn(row: TimelineRow): { median: Bin[][]; others: Bin[][]; isolated: Bin[] } {
  const maxRate = ISOLATED.maxFraction * axisEndOf(row);
  const isCurve = (bins: readonly Bin[]) =>
    // a series reports rates, from which no number of requests follows exactly
    bins.length > (row.series ? 0 : ISOLATED.maxBins) || bins.some((bin) => failureRateOf(bin) > maxRate);
  const trials = [row.median, ...row.others].map((bins) => bins.filter(({ failed }) => failed > 0));
  return {
    median: trials.slice(0, 1).filter(isCurve),
    others: trials.slice(1).filter(isCurve),
    isolated: trials.filter((bins) => !isCurve(bins)).flat(),
  };
}

/** A step function for each trial. It breaks between trials, and where a bin is missing or has no value. */
function steps(trials: readonly Bin[][], valueIn: (bin: Bin) => number | null): Position[] {
  return trials.flatMap((trial) => {
    const bins = trial.filter((bin) => valueIn(bin) !== null);
    return bins.flatMap((bin, i) => {
      const y = round(valueIn(bin), 4);
      const start = { x: round(bin.fromS, 7), y };
      const end = { x: round(bin.toS, 7), y };
      const next = bins[i + 1];
      return next && areAdjacent(bin, next) ? [start] : [start, end, { ...end, y: null }];
    });
  });
}

function line(positions: readonly Position[], style: object): Marks {
  return { ...marks('line', positions, { ...STEPS, ...style }), isCompact: true };
}

function area(positions: readonly Position[], style: object): Marks {
  const toZero = positions.map((position) => ({ ...position, y2: 0 }));
  return { ...marks('area', toZero, { ...STEPS, ...style }), isCompact: true };
}

function fillOf({ configuration }: TimelineRow, rows: readonly TimelineRow[]): object {
  const fills: Record<string, string> = { leader: '$leader', follower: '$measured' };
  const showsRoles = rows.some((row) => row.configuration.target_role in fills);
  return { color: fills[configuration.target_role] ?? (showsRoles ? '$ended' : '$measured'), opacity: 0.4 };
}

function axisEndOf(row: TimelineRow): number {
  const bins = binsOf(row);
  const faultS = row.faultPeriods[0]?.[0] ?? -Infinity;
  const usualIn = (some: readonly Bin[]) => quantileOf(some.map(throughputOf).filter(Boolean), 0.9);
  const usual = Math.max(usualIn(bins), usualIn(bins.filter(({ toS }) => toS <= faultS)));
  const peak = quantileOf([...bins.map(throughputOf), ...bins.map(failureRateOf)], 1);
  return round(Math.min(1.1 * peak, MAX_PEAK_RATIO * (usual || peak)), 3) || 1;
}

function throughputAxis(top: number, height: number): Axis {
  const axis: Axis = { domain: [0, top], isLog: false };
  return { ...axis, ticks: verticalTicks(axis, height) };
}

function peakWords(row: TimelineRow, top: number): string {
  const successes = quantileOf(binsOf(row).map(throughputOf), 1);
  const failures = quantileOf(binsOf(row).map(failureRateOf), 1);
  const peaks = joinWithCommas(
    successes > top && formatSeriesRate(successes, unitOf(row.series)),
    failures > top && `${number(failures)} failed/s`,
  );
  return peaks && `Peak: ${peaks}`;
}
