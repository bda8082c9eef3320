import { type Estimate, meanEstimate } from '../../results/core/interval.js';
import { repeats2022 } from '../../results/core/setting.js';
import type { LoadCurve, LoadPoint } from '../../results/derived/load-curve.js';
import { publishedCurve } from '../../results/derived/published.js';
import { plotTitle, styleEncoding } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { INTERVAL_MARK, layersWithRows, withInterval } from './layers.js';
import { scaleEstimate } from './words.js';

const CURVE_STYLES = {
  reads: { colour: '$strong', dash: [] },
  writes: { colour: '$second', dash: [] },
  'reads in 2022': { colour: '$published', dash: [4, 2] },
};

/** Throughput and latency at one load. */
export interface CurvePoint extends Pick<LoadPoint, 'load' | 'offered'> {
  throughput: Estimate;
  estimates: Partial<Record<'mean_ms' | 'p99_ms', Estimate | null>>;
  /** Estimates divided by their values at the lowest load. `answered` is the throughput. */
  relative: Partial<Record<'answered' | 'mean_ms', Estimate | null>>;
}

/** The points of one kind of request, from the lowest load to the highest. */
export interface Curve {
  name: keyof typeof CURVE_STYLES;
  points: CurvePoint[];
}

/**
 * Returns the curves to draw: usually one of reads and one of writes. Runs that repeat the 2022 evaluation get two curves of reads instead:
 * the measured curve, and the curve that was published in 2022. `without2022` leaves out the published curve.
 */
export function curvesOf({ points }: LoadCurve, without2022 = false): Curve[] {
  const curveOf = (kind: LoadPoint['kind']): Curve => ({
    name: `${kind}s`,
    points: points.filter((one) => one.kind === kind),
  });
  if (!points.every((one) => repeats2022(one) && one.arrivals !== 'open'))
    return [curveOf('read'), curveOf('write')].filter((one) => one.points.length > 0);
  const points2022 = publishedCurve().map(
    ({ workers, reads_per_s, read_mean_ms }, _, [lowest]): CurvePoint => ({
      load: String(workers),
      offered: workers,
      throughput: meanEstimate([reads_per_s]),
      estimates: { mean_ms: meanEstimate([read_mean_ms]) },
      relative: {
        answered: meanEstimate([reads_per_s / lowest!.reads_per_s]),
        mean_ms: meanEstimate([read_mean_ms / lowest!.read_mean_ms]),
      },
    }),
  );
  return [curveOf('read'), ...(without2022 ? [] : [{ name: 'reads in 2022', points: points2022 } as const])];
}

/** Draws the panels side by side. Each plots one estimate against the load. */
export function loadSpec(
  curves: readonly Curve[],
  panels: readonly [title: string, estimateOf: (one: CurvePoint) => Estimate | null | undefined][],
): Spec {
  const loads = curves.flatMap(({ points }) => points.map(({ load }) => load));
  const isShare = loads.every((load) => load.endsWith('%'));
  const hasRate = loads.some((load) => /%|\/s/.test(load));
  const x = {
    field: 'load',
    type: 'quantitative',
    title: isShare ? 'Load, in % of the capacity' : hasRate ? 'Requests a second' : 'Workers',
    scale: { zero: false, nice: false },
    axis: { tickCount: 4, grid: false, format: ',~r' },
  } as const;
  const y = {
    type: 'quantitative',
    title: null,
    axis: { tickCount: 4, format: ',~r' },
    scale: { domainMin: 0 },
  } as const;
  const plot = ([title, estimateOf]: (typeof panels)[number]): Plot => {
    const rows = curves.flatMap(({ name: curve, points }) =>
      points.flatMap((one) => {
        const estimate = estimateOf(one);
        const load = isShare ? Number.parseFloat(one.load) : one.offered;
        return estimate ? { curve, load, ...scaleEstimate(estimate) } : [];
      }),
    );
    const rowsWithInterval = withInterval(rows);
    const styles = [
      ...curves.map((one) => ({ name: one.name, ...CURVE_STYLES[one.name] })),
      ...(rowsWithInterval.length > 0 ? [{ name: INTERVAL_MARK.name, colour: '$line', dash: [] }] : []),
    ];
    return {
      height: 100,
      title: plotTitle(title),
      layer: layersWithRows([
        {
          data: { values: rowsWithInterval },
          mark: { type: 'rule', color: '$line', strokeWidth: 1 },
          encoding: { x, y: { ...y, field: 'low' }, y2: { field: 'high' } },
        },
        {
          data: { values: rows },
          mark: { type: 'line', strokeWidth: 1.6, point: { size: 14 } },
          encoding: {
            x,
            y: { ...y, field: 'value' },
            color: styleEncoding('curve', styles, 'colour'),
            strokeDash: styleEncoding('curve', styles, 'dash'),
          },
        },
      ]),
    };
  };
  return {
    spacing: 20,
    hconcat: panels.map(plot),
    resolve: { scale: { color: 'shared', strokeDash: 'shared' } },
  };
}
