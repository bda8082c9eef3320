import { round } from '../../answers/words.js';
import { type Estimate, meanEstimate } from '../../results/core/interval.js';
import { repeats2022 } from '../../results/core/setting.js';
import { KINDS } from '../../results/derived/find-service-levels.js';
import type { LoadCurve, LoadPoint } from '../../results/derived/load-curve.js';
import { publishedCurve } from '../../results/derived/published.js';
import { styleEncoding } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { isNearlyAllReads } from './kinds.js';
import { INTERVAL_MARK, intervalLayers, layersWithRows, withInterval } from './layers.js';
import { scaleEstimate } from './scale-estimate.js';

const CURVE_STYLES = {
  reads: { colour: '$strong', dash: [] },
  writes: { colour: '$second', dash: [] },
  requests: { colour: '$third', dash: [] },
  'reads in 2022': { colour: '$published', dash: [4, 2] },
};

/** Throughput and latency at one load. */
export interface CurvePoint extends Pick<LoadPoint, 'load' | 'offered'> {
  throughput: Estimate;
  estimates: Partial<Record<'mean_ms' | 'p99_ms', Estimate | null>>;
}

/** The points of one kind of request, from the lowest load to the highest. */
export interface Curve {
  name: keyof typeof CURVE_STYLES;
  points: CurvePoint[];
}

export const isOf2022 = ({ name }: Curve): boolean => name === 'reads in 2022';

/**
 * Returns the curves to draw: usually one of reads and one of writes. Runs that repeat the 2022 evaluation get two curves of reads instead:
 * the measured curve, and the curve that was published in 2022. `without2022` leaves out the published curve.
 */
export function curvesOf({ points }: LoadCurve, without2022 = false): Curve[] {
  const curveOf = (kind: LoadPoint['kind']): Curve => ({
    name: `${kind}s`,
    points: points.filter((one) => one.kind === kind),
  });
  if (!points.every((one) => repeats2022(one) && one.arrivals !== 'open')) {
    const kinds = points.every(isNearlyAllReads) ? KINDS.filter((kind) => kind !== 'write') : KINDS;
    return kinds.map(curveOf).filter((one) => one.points.length > 0);
  }
  const points2022 = publishedCurve().map(
    ({ workers, reads_per_s, read_mean_ms }): CurvePoint => ({
      load: String(workers),
      offered: workers,
      throughput: meanEstimate([reads_per_s]),
      estimates: { mean_ms: meanEstimate([read_mean_ms]) },
    }),
  );
  return [curveOf('read'), ...(without2022 ? [] : [{ name: 'reads in 2022', points: points2022 } as const])];
}

/** Returns the encodings that tell curves apart. Their legend also explains the intervals. */
export function curveStyles(curves: readonly Curve[], hasIntervals: boolean) {
  const styles = [
    ...curves.map((one) => ({ name: one.name, ...CURVE_STYLES[one.name] })),
    ...(hasIntervals ? [{ name: INTERVAL_MARK.name, colour: '$line', dash: [] }] : []),
  ];
  return {
    color: styleEncoding('curve', styles, 'colour'),
    strokeDash: styleEncoding('curve', styles, 'dash'),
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
): Spec {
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
        return estimate ? { curve, load: loadOf(one), ...scaleEstimate(estimate) } : [];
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
      ]),
    };
  };
  return {
    spacing: 16,
    hconcat: panels.map(plot),
    resolve: { scale: { color: 'shared', strokeDash: 'shared' } },
  };
}
