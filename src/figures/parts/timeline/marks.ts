// The y axis and the curves of a timeline's panels.

import { round } from '../../../format/phrases.js';
import { type Bin, EPSILON_S, failureRateOf, quantileOf, throughputOf } from '../../../results/runs/bins.js';
import type { SentBin } from '../../../results/runs/sent-requests.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { LATE_AFTER_S } from '../../../vocabulary/recovery.js';
import { latencyAxis } from '../layout/latency-axis.js';
import type { LegendEntry } from '../layout/legend.js';
import { dots, type Marks, marks, type Position } from '../layout/panel.js';
import { type Axis, clamp, verticalTicks } from '../layout/ticks.js';
import { seriesMarks } from './series-marks.js';

export interface Curves {
  y: Axis;
  layers: Marks[];
  /** Stands at the top of the panel, beside this time. */
  remark?: { text: string; timeS: number } | undefined;
}

type Span = Pick<Bin, 'fromS' | 'toS'>;

const STEPS = {
  interpolate: 'step-after',
  order: false,
  invalid: 'break-paths-filter-domains',
  clip: true,
  aria: false,
};
const LINE = { color: '$ink', strokeWidth: 0.9 };
/** The responses of a request log include the late ones, so they have none of the legend's colours. */
const FILLS = { ok: '$ended', late: '$second', failed: '$fail', responses: '$heatlow' };
const CUT_OFF = { shape: 'triangle-up', color: '$ink', size: 24 };
/** A backlog drains at many times the usual throughput, which would flatten the rest. */
const MAX_PEAK_RATIO = 1.6;
/** Rows share their axis unless it would be this many times too long for one. */
const MAX_SHARED_RATIO = 2;
/** A single failure stays visible. */
const MIN_HEIGHT_PX = 2;

export function throughputCurves(row: TimelineRow, timeline: Timeline, height: number): Curves {
  const y = rateAxis(row, timeline, height);
  const [, top] = y.domain;
  const successes = steps(row.bins, throughputOf);
  // only a series lacks the time at which a failed request was sent
  const failing = row.series ? row.bins.filter(({ failed }) => failed > 0) : [];
  const failures = steps(failing, (bin) => Math.max(failureRateOf(bin), (top * MIN_HEIGHT_PX) / height));
  const [peak] = row.bins
    .filter((bin) => throughputOf(bin) > top)
    .sort((a, b) => throughputOf(b) - throughputOf(a));
  return {
    y,
    layers: [
      area(successes, row.series ? FILLS.ok : FILLS.responses),
      area(failures, FILLS.failed),
      line(successes),
      cutOffMarks(row.bins, (bin) => Math.max(throughputOf(bin), row.series ? failureRateOf(bin) : 0), top),
      ...seriesMarks(row, timeline),
    ],
    remark: peak && {
      text: hasBacklogPeak(row) ? 'backlog drains' : 'peak cut off',
      timeS:
        row.bins.find((bin) => bin.fromS > peak.fromS && throughputOf(bin) < 0.7 * top)?.fromS ?? peak.toS,
    },
  };
}

/** Stacks the failed, the late and the other requests, at the time when they were due. */
export function outcomeCurves(row: TimelineRow, timeline: Timeline, height: number): Curves {
  const y = rateAxis(row, timeline, height);
  if (row.sent.length === 0) return notMeasured(y, timeline);
  const least = (y.domain[1] * MIN_HEIGHT_PX) / height;
  const rateOf = (count: number, { fromS, toS }: SentBin) => count / (toS - fromS);
  const failedUpTo = (bin: SentBin) => (bin.failed > 0 ? Math.max(least, rateOf(bin.failed, bin)) : null);
  const lateUpTo = (bin: SentBin) =>
    bin.late > 0 ? (failedUpTo(bin) ?? 0) + Math.max(least, rateOf(bin.late, bin)) : null;
  const sentRate = (bin: SentBin) => rateOf(bin.sent, bin);
  return {
    y,
    layers: [
      area(steps(row.sent, sentRate), FILLS.ok),
      area(steps(row.sent, lateUpTo), FILLS.late),
      area(steps(row.sent, failedUpTo), FILLS.failed),
      cutOffMarks(row.sent, sentRate, y.domain[1]),
    ],
  };
}

export function latencyCurves(row: TimelineRow, timeline: Timeline, height: number): Curves {
  const latencies = timeline.rows.flatMap(latenciesOf);
  // a mean or a percentile varies little, and cannot be read without a tick above it
  if (timeline.rows.some(({ series }) => series))
    latencies.push(10 ** Math.ceil(Math.log10(quantileOf(latencies, 1))));
  const y = latencyAxis(latencies, height);
  if (latenciesOf(row).length === 0) return notMeasured(y, timeline);
  return { y, layers: [line(steps(row.bins, ({ maxMs }) => (maxMs === null ? null : clamp(y, maxMs))))] };
}

/** A panel needs a mark to have axes. */
export function notMeasured(y: Axis, { range: [x, x2] }: Timeline): Curves {
  const floor = marks('rule', [{ x, x2, y: y.domain[0] }], { color: '$line' });
  return { y, layers: [floor], remark: { text: 'Not measured', timeS: x } };
}

export function curveLegend({ rows }: Timeline): LegendEntry[] {
  const sent = rows.flatMap((row) => row.sent);
  const ofSeries = rows.flatMap((row) => (row.series ? row.bins : []));
  const hasLate = sent.some(({ late }) => late > 0);
  const hasFailed = [...sent, ...ofSeries].some(({ failed }) => failed > 0);
  const swatch = (label: string, color: string) => ({ label, style: { shape: 'square', size: 60, color } });
  return [
    (hasLate || hasFailed) && swatch(hasLate ? `Served within ${LATE_AFTER_S} s` : 'Successful', FILLS.ok),
    hasLate && swatch('Served later', FILLS.late),
    hasFailed && swatch('Failed', FILLS.failed),
  ].flatMap((entry) => entry || []);
}

export const latenciesOf = ({ bins }: TimelineRow): number[] => bins.flatMap(({ maxMs }) => maxMs ?? []);

/** Whether throughput leaves the axis with requests that had queued since earlier bins. A closed loop has no such queue. */
export function hasBacklogPeak(row: TimelineRow): boolean {
  const [peak] = row.bins.toSorted((a, b) => throughputOf(b) - throughputOf(a));
  if (!peak || row.series || row.configuration.arrivals !== 'open') return false;
  return throughputOf(peak) > axisEndOf(row) && (peak.maxMs ?? 0) / 1000 > peak.toS - peak.fromS;
}

/** A step function. It breaks where a bin is missing or has no value. */
function steps<T extends Span>(all: readonly T[], valueIn: (bin: T) => number | null): Position[] {
  const bins = all.filter((bin) => valueIn(bin) !== null);
  return bins.flatMap((bin, i) => {
    const y = round(valueIn(bin), 4);
    const start = { x: round(bin.fromS, 7), y };
    const end = { x: round(bin.toS, 7), y };
    const next = bins[i + 1];
    return next && next.fromS - bin.toS < EPSILON_S ? [start] : [start, end, { ...end, y: null }];
  });
}

function line(positions: readonly Position[]): Marks {
  return { ...marks('line', positions, { ...STEPS, ...LINE }), isCompact: true };
}

function area(positions: readonly Position[], color: string): Marks {
  const toZero = positions.map((position) => ({ ...position, y2: 0 }));
  // the outline keeps a bin visible that is narrower than a pixel
  const outline = [FILLS.late, FILLS.failed].includes(color) && { stroke: color, strokeWidth: 0.4 };
  return { ...marks('area', toZero, { ...STEPS, color, ...outline }), isCompact: true };
}

function cutOffMarks<T extends Span>(bins: readonly T[], rateOf: (bin: T) => number, top: number): Marks {
  const starts = bins.filter((bin, i) => rateOf(bin) > top && !(i > 0 && rateOf(bins[i - 1] ?? bin) > top));
  return dots(
    starts.map(({ fromS, toS }) => ({ x: round((fromS + toS) / 2, 7), y: top })),
    CUT_OFF,
  );
}

function rateAxis(row: TimelineRow, { rows }: Timeline, height: number): Axis {
  const tops = rows.map(axisEndOf);
  const isShared = Math.max(...tops) <= MAX_SHARED_RATIO * Math.min(...tops);
  const axis: Axis = { domain: [0, isShared ? Math.max(...tops) : axisEndOf(row)], isLog: false };
  return { ...axis, ticks: verticalTicks(axis, height) };
}

function axisEndOf({ bins, faultPeriods }: TimelineRow): number {
  const faultS = faultPeriods[0]?.[0] ?? -Infinity;
  const usualIn = (some: readonly Bin[]) => quantileOf(some.map(throughputOf).filter(Boolean), 0.8);
  const usual = Math.max(usualIn(bins), usualIn(bins.filter(({ toS }) => toS <= faultS)));
  const peak = quantileOf([...bins.map(throughputOf), ...bins.map(failureRateOf)], 1);
  return round(Math.min(1.1 * peak, MAX_PEAK_RATIO * (usual || peak)), 3) || 1;
}
