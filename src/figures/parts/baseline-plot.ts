import { capitalize, LATENCY_LABELS, number, round, uncapitalize } from '../../answers/words.js';
import { logTicks } from './axis.js';
import type { Plot } from './figure.js';
import {
  OWN_SCALES_NOTE,
  PADDING_PX,
  PANEL_2022,
  PANEL_GAP_PX,
  PANEL_TODAY,
  type Part,
  panelTitle,
} from './five-plots.js';
import { intervalLayers, layersWithRows } from './layers.js';
import { axisEnd, type Curve, curveStyles, isOf2022, loadScale } from './load-plot.js';
import { placeLabels, type Scene } from './point-labels.js';
import { scaleEstimate } from './scale-estimate.js';

export type Latency = keyof typeof LATENCY_LABELS;

const HEIGHT_PX = 150;
/** About the room that the labels of a y axis take. */
const AXIS_PX = 26;
/** Labels of an axis may reach beyond its end. */
const FIXED_MARGIN_PX = 8;
/** Narrower panels have room for only one title of their y axes. */
const MIN_TITLED_PX = 75;
/** If the longest latency is more than this many times the shortest, the axis is logarithmic. */
const MAX_LINEAR_RATIO = 8;
/** If a curve has more points, only some get a label. */
const MAX_LABELS = 8;

/**
 * Draws latency against throughput, in 2022 and today.
 * @param isFixed whether the panels state their width, because they share the picture with narrower ones
 */
export function baselinePart(
  curves: readonly Curve[],
  latency: Latency,
  widthPx: number,
  isFixed = false,
): Part {
  const [of2022, today] = [curves.filter(isOf2022), curves.filter((one) => !isOf2022(one))];
  const groups = of2022.length > 0 ? [of2022, today] : [today];
  const panelPx = Math.floor((widthPx - PADDING_PX + PANEL_GAP_PX) / groups.length - PANEL_GAP_PX - AXIS_PX);
  const panels = groups.map((some, i) => ({
    ...(groups.length > 1 && { title: panelTitle(i === 0 ? PANEL_2022 : PANEL_TODAY) }),
    ...(isFixed && { width: panelPx - FIXED_MARGIN_PX }),
    ...curvePanel(some, latency, panelPx, i === 0 || panelPx >= MIN_TITLED_PX),
  }));
  return {
    heading: 'No fault: latency against throughput',
    panels: panels as Plot[],
    notes: [
      ...(of2022.length > 0 ? [OWN_SCALES_NOTE] : []),
      `Numbers at the points: ${uncapitalize(loadScale(curves).title)}`,
    ],
  };
}

/** The points of a curve are joined in the order of their loads, and labelled with them. */
function curvePanel(curves: readonly Curve[], measure: Latency, panelPx: number, hasYTitle: boolean): object {
  const { loadOf } = loadScale(curves);
  const points = curves.flatMap(({ name: curve, points }) =>
    points.flatMap((one, i) => {
      const latency = one.estimates[measure];
      if (!latency) return [];
      const isLabelled =
        points.length <= MAX_LABELS || i === points.length - 1 || Number.isInteger(Math.log2(i + 1));
      const load = round(loadOf(one));
      const estimates = { throughput: scaleEstimate(one.throughput), latency: scaleEstimate(latency) };
      return { curve, load, text: isLabelled ? number(load) : '', ...estimates };
    }),
  );
  const latencies = points.map(({ latency }) => latency.value);
  const isLog = Math.max(...latencies) > MAX_LINEAR_RATIO * Math.min(...latencies);
  const [bottom, top] = [
    isLog ? round(Math.min(...latencies) / 1.3) : 0,
    round((isLog ? 1.1 : 1) * axisEnd(points.map((one) => one.latency))),
  ];
  const right = axisEnd(points.map((one) => one.throughput));
  const x = {
    type: 'quantitative',
    title: `${curves.length === 1 ? capitalize(curves[0]!.name.split(' ')[0]!) : 'Requests'}/s`,
    scale: { domainMin: 0, domainMax: right, nice: false },
    axis: { tickCount: panelPx < 150 ? 2 : 4, format: ',~r', labelOverlap: true },
  } as const;
  const y = {
    type: 'quantitative',
    title: hasYTitle ? `${capitalize(LATENCY_LABELS[measure])} (ms${isLog ? ', logarithmic' : ''})` : null,
    scale: { type: isLog ? 'log' : 'linear', domainMin: bottom, domainMax: top, nice: false },
    axis: { format: ',~r', ...(isLog ? { values: logTicks([bottom, top]) } : { tickCount: 4 }) },
  } as const;
  const sceneAt = (width: number): Scene => {
    const height = (ms: number) =>
      isLog ? Math.log(Math.max(ms, bottom) / bottom) / Math.log(top / bottom) : ms / top;
    const at = (perS: number, ms: number) => [(width * perS) / right, HEIGHT_PX * (1 - height(ms))] as const;
    const positions = points.map(({ throughput, latency }) => at(throughput.value, latency.value));
    const lines = points.flatMap(({ curve, throughput: { low, high }, latency }, i) => [
      ...(points[i - 1]?.curve === curve ? [{ from: positions[i - 1]!, to: positions[i]!, cost: 30 }] : []),
      ...(low === null ? [] : [{ from: at(low, latency.value), to: at(high!, latency.value), cost: 3 }]),
    ]);
    return { width, height: HEIGHT_PX, points: positions, lines };
  };
  const offsets = placeLabels(
    points.map(({ text }) => text),
    [0.9, 1, 1.15, 1.6].map((factor) => sceneAt(factor * panelPx)),
  );
  const rows = points.map(({ curve, load, throughput, latency }) => ({
    curve,
    load,
    per_s: throughput.value,
    ms: latency.value,
  }));
  const labels = rows.flatMap((row, i) =>
    offsets[i] ? { ...row, text: points[i]!.text, dx: offsets[i][0], dy: offsets[i][1] } : [],
  );
  const position = { x: { ...x, field: 'per_s' }, y: { ...y, field: 'ms' } };
  const intervalsOf = (estimate: 'throughput' | 'latency') =>
    points.map((one, i) => ({ ...rows[i]!, ...one[estimate] }));
  const styles =
    curves.length > 1
      ? curveStyles(curves, false)
      : { color: { value: isOf2022(curves[0]!) ? '$muted' : '$strong' } };
  return {
    height: HEIGHT_PX,
    layer: layersWithRows([
      ...intervalLayers(intervalsOf('throughput'), 'x', x, position.y, '$line'),
      ...intervalLayers(intervalsOf('latency'), 'y', y, position.x, '$line'),
      {
        data: { values: rows },
        mark: { type: 'line', strokeWidth: 1.2, point: { size: 14 } },
        encoding: { ...position, order: { field: 'load', type: 'quantitative' }, ...styles },
      },
      {
        data: { values: labels },
        mark: { type: 'text', dx: { expr: 'datum.dx' }, dy: { expr: 'datum.dy' } },
        encoding: { ...position, text: { field: 'text' } },
      },
    ]),
  };
}
