import { round } from '../../answers/words.js';
import { meansCsv } from '../../compat/estimates/figure-csv.js';
import { type Estimate, meanEstimate } from '../../results/core/interval.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import { publishedCurve, recomputedCurve } from '../../results/derived/published.js';
import { systemKey } from '../../results/derived/systems.js';
import { type LoadCurve, type LoadPoint, loadCurves } from '../../results/performance/load-curve.js';
import { performanceMeans, ratioOf } from '../../results/performance/means.js';
import { LATENCY_STATISTICS } from '../../results/performance/table.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { styleEncoding } from './axis.js';
import { type Choices, choicesIn } from './choices.js';
import { isLike2022 } from './fault-choice.js';
import type { FigureOptions, Plot, Queryable } from './figure.js';
import { isNearlyAllReads } from './kinds.js';
import { INTERVAL_MARK, intervalLayers, layersWithRows, withInterval } from './layers.js';
import { signsOf } from './marks.js';
import { scaleEstimate } from './scale-estimate.js';
import { requireMeasured, type Statistic, statisticsFor, THROUGHPUT } from './statistic.js';

const CURVE_STYLES = {
  reads: { colour: '$strong', dash: [] },
  writes: { colour: '$second', dash: [] },
  requests: { colour: '$third', dash: [] },
  '2022, published': { colour: '$muted', dash: [] },
  '2022, recomputed': { colour: '$published', dash: [4, 2] },
};

/** Throughput and latency at one load. */
export interface CurvePoint extends Pick<LoadPoint, 'load' | 'offered'> {
  throughput: Estimate | null;
  latency: Estimate | null;
  signs: string;
}

/** The points of one kind of request, from the lowest load to the highest. */
export interface Curve {
  name: keyof typeof CURVE_STYLES;
  points: CurvePoint[];
}

export const isOf2022 = ({ name }: Curve): boolean => name.startsWith('2022');

/** The load curves of all systems, as they are drawn. */
export interface LoadPlot {
  systems: LoadCurve[];
  choices: Choices;
  latency: Statistic;
  has2022: boolean;
  /** The names of the settings without a fault that are on no curve. */
  leftOut: string[];
}

/** Takes the latency that most loads have: one at which over 1 % of the requests fail has no 99th percentile, but a mean. */
export async function loadPlot(
  data: Queryable,
  options: FigureOptions,
  preferred?: Statistic,
): Promise<LoadPlot> {
  const choices = choicesIn(options);
  const all = await loadCurves(data);
  requireMeasured(pointsOf({ systems: all }), choices);
  const systems = all.map((curve) => {
    const onlyReads = curve.points.every((one) => isLike2022(one) || isNearlyAllReads(one));
    return {
      ...curve,
      points: curve.points.filter(({ kind }) =>
        choices.kind ? kind === choices.kind : !onlyReads || kind !== 'write',
      ),
    };
  });
  const points = pointsOf({ systems });
  const count = (statistic: Statistic) => points.filter((one) => one.means[statistic]).length;
  const statistics = [preferred ?? [], statisticsFor('latency', points, choices)].flat();
  const latency = statistics.reduce((a, b) => (count(b) > count(a) ? b : a));
  const others = (await performanceMeans(data)).filter(
    ({ fault, setting }) => fault === NO_FAULT && !points.some((one) => one.setting === setting),
  );
  const leftOut = [...new Set(others.map(({ setting }) => setting))];
  return {
    systems,
    latency,
    leftOut,
    choices,
    has2022:
      !options.without2022 && choices.kind !== 'write' && latency === 'mean_ms' && points.some(isLike2022),
  };
}

export const pointsOf = ({ systems }: Pick<LoadPlot, 'systems'>): LoadPoint[] =>
  systems.flatMap(({ points }) => points);

/** What tells a point's curve from the others of its system. Null if there are none. */
export function variantOf(point: LoadPoint, { systems }: LoadPlot): string | null {
  const same = systems.filter(({ points }) => points.some((one) => systemKey(one) === systemKey(point)));
  return same.length > 1 ? (point.variant?.replace(/^variant=/, '') ?? point.scenario) : null;
}

/** Returns a curve for each kind of request. */
export function curvesOf({ points }: LoadCurve, latency: Statistic): Curve[] {
  const pointOf = (one: LoadPoint): CurvePoint => ({
    load: one.load,
    offered: one.offered,
    throughput: one.means[THROUGHPUT],
    latency: one.means[latency],
    signs: signsOf([one]),
  });
  return KINDS.map(
    (kind): Curve => ({ name: `${kind}s`, points: points.filter((one) => one.kind === kind).map(pointOf) }),
  ).filter((curve) => curve.points.length > 0);
}

export const RECOMPUTED_SENTENCE =
  'The published curve of 2022 counts the time in which the store was filled; the one recomputed from its raw files does not.';

export function curves2022(): Curve[] {
  const pointOf = ({ workers, reads_per_s, read_mean_ms }: ReturnType<typeof publishedCurve>[number]) => ({
    load: String(workers),
    offered: workers,
    throughput: meanEstimate([reads_per_s]),
    latency: meanEstimate([read_mean_ms]),
    signs: '',
  });
  return [
    { name: '2022, published', points: publishedCurve().map(pointOf) },
    { name: '2022, recomputed', points: recomputedCurve().map(pointOf) },
  ];
}

/** The numbers of the points, also as shares of the lowest load. */
export function loadCsv({ systems }: LoadPlot): Record<string, string> {
  const means = systems.flatMap(({ points }) =>
    points.map((one) => {
      const baseline = points.find(({ kind }) => kind === one.kind);
      if (!baseline || baseline === one) return one;
      const shares = { ...one.ratios };
      for (const name of [THROUGHPUT, ...LATENCY_STATISTICS] as const)
        shares[name] = ratioOf(one, baseline, name);
      return { ...one, baseline, ratios: shares };
    }),
  );
  return meansCsv(means, ['answered', ...LATENCY_STATISTICS]);
}

/** Returns the encodings that tell curves apart. Their legend also explains the intervals. */
export function curveStyles(curves: readonly Curve[], hasIntervals: boolean, legend?: object) {
  const styles = [
    ...curves.map((one) => ({ name: one.name, ...CURVE_STYLES[one.name] })),
    ...(hasIntervals ? [{ name: INTERVAL_MARK.name, colour: '$line', dash: [] }] : []),
  ];
  return {
    color: styleEncoding('curve', styles, 'colour', legend),
    strokeDash: styleEncoding('curve', styles, 'dash', legend),
  };
}

/** Tells how the load of the curves was set, and returns it as a number for each point. */
export function loadScale(curves: readonly Curve[]) {
  const loads = curves.flatMap(({ points }) => points.map(({ load }) => load));
  const isShare = loads.every((load) => load.endsWith('%'));
  const hasRate = loads.some((load) => /%|\/s/.test(load));
  return {
    title: isShare ? 'Load (% of capacity)' : hasRate ? 'Load (requests/s)' : 'Workers',
    loadOf: (one: CurvePoint) => (isShare ? Number.parseFloat(one.load) : one.offered),
  };
}

/** To show intervals, an axis extends to at most this many times the largest value. Longer intervals end in an arrow. */
const MAX_AXIS_STRETCH = 1.3;

/** Returns the end of an axis that has room for the estimates. */
export function axisEnd(estimates: readonly Pick<Estimate, 'value' | 'high'>[]): number {
  const largest = Math.max(...estimates.map(({ value }) => value));
  const highest = Math.max(largest, ...estimates.map(({ high }) => high ?? 0));
  return round(1.05 * Math.min(MAX_AXIS_STRETCH * largest, highest));
}

/** Draws the panels side by side. Each plots one estimate against the load. */
export function loadSpec(
  curves: readonly Curve[],
  panels: readonly [title: string, estimateOf: (one: CurvePoint) => Estimate | null | undefined][],
): Plot {
  const { title: loadTitle, loadOf } = loadScale(curves);
  const x = {
    field: 'load',
    type: 'quantitative',
    title: loadTitle,
    scale: { zero: false, nice: false },
    axis: { tickCount: 4, grid: false, format: ',~r' },
  } as const;
  const plot = ([title, estimateOf]: (typeof panels)[number]): Plot => {
    const rows = curves.flatMap(({ name: curve, points }) =>
      points.flatMap((one) => {
        const estimate = estimateOf(one);
        return estimate
          ? { curve, load: loadOf(one), ...(one.signs && { signs: one.signs }), ...scaleEstimate(estimate) }
          : [];
      }),
    );
    const y = {
      type: 'quantitative',
      title,
      axis: { tickCount: 4, format: ',~r' },
      scale: { domainMin: 0, domainMax: axisEnd(rows), nice: false },
    } as const;
    return {
      height: 100,
      layer: layersWithRows([
        ...intervalLayers(rows, 'y', y, x, '$line'),
        {
          data: { values: rows },
          mark: { type: 'line', strokeWidth: 1.6, point: { size: 14 } },
          encoding: { x, y: { ...y, field: 'value' }, ...curveStyles(curves, withInterval(rows).length > 0) },
        },
        {
          data: { values: rows.filter(({ signs }) => signs) },
          mark: { type: 'text', fontSize: 8, dy: 10 },
          encoding: { x, y: { ...y, field: 'value' }, text: { field: 'signs' } },
        },
      ]),
    };
  };
  return {
    spacing: 16,
    hconcat: panels
      .filter(([, estimateOf]) => curves.some(({ points }) => points.some(estimateOf)))
      .map(plot),
    resolve: { scale: { color: 'shared', strokeDash: 'shared' } },
  };
}
