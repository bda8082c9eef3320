import { capitalize, commaList, number, round, uncapitalize } from '../../answers/words.js';
import { CHOICE_NAMES, labelFor, type Names, type Offer, relabel } from './choices.js';
import type { Plot } from './figure.js';
import {
  inLines,
  kindTitle,
  PADDING_PX,
  PANEL_2022,
  PANEL_GAP_PX,
  type Part,
  panelTitle,
  systemTitles,
} from './five-plots.js';
import { intervalLayers, layersWithRows } from './layers.js';
import {
  axisEnd,
  type Curve,
  curveStyles,
  curves2022,
  curvesOf,
  isOf2022,
  type LoadPlot,
  loadScale,
  pointsOf,
  variantOf,
} from './load-plot.js';
import { NO_FAULT_NAMES, systemNames } from './names.js';
import { placeLabels, type Scene } from './point-labels.js';
import { scaleEstimate } from './scale-estimate.js';
import { axisTitle, THROUGHPUT } from './statistic.js';
import { horizontalAxis, MIN_LOG_RATIO, verticalAxis } from './ticks.js';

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
/** Panels that would get less room go on in another line. */
const MIN_PANEL_PX = 150;
/** The title of the panel has the year. */
const LEGEND_2022 = {
  title: null,
  symbolType: 'stroke',
  symbolSize: 150,
  labelExpr: "replace(datum.label, '2022, ', '')",
  orient: 'top-left',
  direction: 'vertical',
  columns: 1,
  offset: 2,
};
/** The room above the curves of 2022 for their legend, as a factor. */
const LEGEND_STRETCH = 1.4;

/**
 * Draws latency against throughput, in a panel for 2022 and for each system and kind of request.
 * @param isFixed whether the panels state their width, because they share the picture with narrower ones
 */
export function baselinePart(plot: LoadPlot, widthPx: number, isFixed = false): Part {
  const { systems, latency, has2022, choices } = plot;
  const titleOf = systemTitles(pointsOf(plot), has2022, choices);
  const measured = systems.flatMap((system) => {
    const first = system.points[0]!;
    const name = commaList(titleOf(first), variantOf(first, plot));
    const curves = curvesOf(system, latency).filter(({ points }) =>
      points.some((one) => one.throughput && one.latency),
    );
    return curves.map((one) => ({
      title: curves.length > 1 ? kindTitle(name, one.name) : name,
      curves: [one],
    }));
  });
  const panels = has2022
    ? [{ title: relabel(choices, PANEL_2022), curves: curves2022() }, ...measured]
    : measured;
  const lines = inLines(panels, widthPx / MIN_PANEL_PX);
  const across = Math.max(...lines.map(({ length }) => length));
  const panelPx = Math.floor((widthPx - PADDING_PX + PANEL_GAP_PX) / across - PANEL_GAP_PX - AXIS_PX);
  const panelOf = ({ title, curves }: (typeof panels)[number], i: number) => ({
    ...(title && { title: panelTitle(title, panelPx) }),
    ...(isFixed && { width: panelPx - FIXED_MARGIN_PX }),
    ...curvePanel(curves, plot, panelPx, i === 0 || panelPx >= MIN_TITLED_PX),
  });
  return {
    heading: labelFor(choices, [headingOf(plot)]) ?? headingOf(plot, labelFor(choices, NO_FAULT_NAMES)),
    choices,
    lines: lines.map((line) => line.map(panelOf) as Plot[]),
    marks: pointsOf(plot),
    has2022,
    leftOut: [],
  };
}

function headingOf({ systems, latency }: LoadPlot, subject = NO_FAULT_NAMES[0]): string {
  const loads = new Set(systems.map((one) => uncapitalize(loadScale(curvesOf(one, latency)).title)));
  return `${subject}: latency against throughput, by ${[...loads].join(' or ')}`;
}

export function baselineOffer(plot: LoadPlot): Offer {
  const points = pointsOf(plot);
  const axes = points.flatMap(({ kind }) => [axisTitle(THROUGHPUT, kind), axisTitle(plot.latency, kind)]);
  const texts = [...(plot.has2022 ? [PANEL_2022] : []), headingOf(plot), ...axes];
  return {
    options: CHOICE_NAMES.filter((name) => name !== 'faults' && name !== 'shares'),
    faults: [],
    labels: [NO_FAULT_NAMES, ...points.map(systemNames(points)), ...texts.map((text): Names => [text])],
  };
}

/** The points of a curve are joined in the order of their loads, and labelled with them. */
function curvePanel(
  curves: readonly Curve[],
  { latency: measure, choices }: LoadPlot,
  panelPx: number,
  hasYTitle: boolean,
): object {
  const { loadOf } = loadScale(curves);
  const is2022 = curves.some(isOf2022);
  const points = curves.flatMap(({ name: curve, points }) =>
    points.flatMap((one, i) => {
      const { throughput, latency, signs } = one;
      if (!throughput || !latency) return [];
      // at low loads, the two curves of 2022 lie on each other
      const isStep = curve !== '2022, recomputed' && Number.isInteger(Math.log2(i + 1));
      const standsOut = signs !== '' && points.some((other) => other.signs !== signs);
      const isLabelled = points.length <= MAX_LABELS || i === points.length - 1 || isStep || standsOut;
      const load = round(loadOf(one));
      const estimates = { throughput: scaleEstimate(throughput), latency: scaleEstimate(latency) };
      return { curve, load, text: isLabelled ? `${number(load)}${signs}` : '', ...estimates };
    }),
  );
  const latencies = points.map(({ latency }) => latency.value);
  const least = Math.min(...latencies);
  const isSpread = Math.max(...latencies) > MAX_LINEAR_RATIO * least;
  const isLog = least > 0 && (choices.scale ? choices.scale === 'log' : isSpread);
  const stretch = is2022 ? LEGEND_STRETCH ** (isLog ? 2 : 1) : isLog ? 1.1 : 1;
  const top = round(stretch * axisEnd(points.map((one) => one.latency)));
  const bottom = isLog ? round(Math.min(least / 1.3, top / MIN_LOG_RATIO)) : 0;
  const right = axisEnd(points.map((one) => one.throughput));
  const { axis, unit } = horizontalAxis({ domain: [0, right], isLog: false }, panelPx - FIXED_MARGIN_PX);
  const xTitle = relabel(choices, `${is2022 ? 'Reads' : capitalize(curves[0]!.name)}/s`);
  const x = {
    type: 'quantitative',
    title: unit ? [xTitle, unit] : xTitle,
    scale: { domainMin: 0, domainMax: right, nice: false },
    axis,
  } as const;
  const y = {
    type: 'quantitative',
    title: hasYTitle
      ? relabel(choices, axisTitle(measure, 'request')).replace(')', isLog ? ', log)' : ')')
      : null,
    scale: { type: isLog ? 'log' : 'linear', domainMin: bottom, domainMax: top, nice: false },
    axis: verticalAxis({ domain: [bottom, top], isLog }),
  } as const;
  const sceneAt = (width: number): Scene => {
    const height = (ms: number) =>
      isLog ? Math.log(Math.max(ms, bottom) / bottom) / Math.log(top / bottom) : ms / top;
    const at = (perS: number, ms: number) => [(width * perS) / right, HEIGHT_PX * (1 - height(ms))] as const;
    const positions = points.map(({ throughput, latency }) => at(throughput.value, latency.value));
    const lines = points.flatMap(({ curve, throughput: { value, low, high }, latency }, i) => [
      ...(points[i - 1]?.curve === curve ? [{ from: positions[i - 1]!, to: positions[i]!, cost: 30 }] : []),
      { from: at(low ?? value, latency.value), to: at(high ?? value, latency.value), cost: 3 },
      {
        from: at(value, latency.low ?? latency.value),
        to: at(value, latency.high ?? latency.value),
        cost: 6,
      },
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
  const legend =
    panelPx >= MIN_TITLED_PX ? LEGEND_2022 : { ...LEGEND_2022, symbolSize: 30, labelOffset: 2, offset: 0 };
  const styles = is2022 ? curveStyles(curves, false, legend) : { color: { value: '$strong' } };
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
