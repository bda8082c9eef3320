// The panels below the bars of `overview`: the baseline by load, and an outage over time.

import type { Timeline } from '../../results/runs/timeline.js';
import { type Choices, relabel } from './choices.js';
import { type Curve, curvePanel } from './curve-panel.js';
import { beside, boldLinesOf, GAP_PX, type Strip } from './layout/layout.js';
import { legend } from './layout/legend.js';
import { margin } from './layout/panel.js';
import { MAX_MARKED_POINTS } from './load/panels.js';
import { baselinePanels, type LoadPlot } from './load/plot.js';
import { NO_FAULT_NAMES } from './text/names.js';
import { frameOf, metricsOf, timelineLegend, timelinePanel } from './timeline/panels.js';

export interface Outage {
  timeline: Timeline;
  heading: string;
}

/** In a narrower picture, the baseline stands above the outage. */
const MIN_ROW_PX = 560;
const LOAD_FRACTION = 0.28;
/** The styles of curves whose colours do not stand for a role. */
const NEUTRAL_STYLES = [4, 2, 3, 1];
const ROW_HEIGHT_PX = 84;
const STACKED_HEIGHT_PX = 52;
/** In less, the outage shows only its throughput. */
const MIN_PAIR_PX = 360;

export function overviewPanels(
  load: LoadPlot | undefined,
  outage: Outage | undefined,
  choices: Choices,
  width: number,
): Strip[] {
  const isRow = width >= MIN_ROW_PX;
  const height = isRow ? ROW_HEIGHT_PX : STACKED_HEIGHT_PX;
  const loadPx = isRow ? Math.round((outage ? LOAD_FRACTION : 0.6) * width) : width;
  const curves = load ? loadStrips(load, choices, loadPx, height) : [];
  if (!outage) return curves.length > 0 ? [margin(0), ...curves] : [];
  const neighbour = isRow ? curves.pop() : undefined;
  const leftPx = neighbour ? loadPx + GAP_PX : 0;
  const { panels, entries, marginPx } = outagePanels(outage, choices, width - leftPx, height);
  const row = neighbour ? beside(neighbour, ...panels) : beside(...panels);
  const key = beside(margin(leftPx + marginPx), legend(entries, width - leftPx - marginPx));
  return [margin(0), ...curves, row, ...(entries.length > 0 ? [key] : [])];
}

/** Only the first operation type has room. */
function loadStrips(load: LoadPlot, choices: Choices, width: number, height: number): Strip[] {
  const panels = baselinePanels(load);
  const heading = `${relabel(choices, ...NO_FAULT_NAMES)}, by load`;
  return panels
    .filter((panel) => panel.heading === panels[0]?.heading)
    .map((panel) => curvePanel({ ...panel, curves: simplify(panel.curves), heading, height }, width));
}

/** A long curve keeps its first, second, fourth … and last point. Only a single curve has room for labels. */
function simplify(curves: readonly Curve[]): Curve[] {
  const styles = curves.length <= NEUTRAL_STYLES.length ? NEUTRAL_STYLES : [];
  return curves.map((curve, index) => {
    const { length } = curve.points;
    const kept = curve.points.filter(
      (_, i) => length <= MAX_MARKED_POINTS || i === length - 1 || Number.isInteger(Math.log2(i + 1)),
    );
    const points = curves.length > 1 ? kept.map((point) => ({ ...point, text: '' })) : kept;
    return { ...curve, style: styles[index] ?? curve.style, points };
  });
}

function outagePanels({ timeline, heading }: Outage, choices: Choices, width: number, height: number) {
  const metrics = metricsOf(timeline).slice(0, width < MIN_PAIR_PX ? 1 : 2);
  const frame = frameOf(timeline, choices, (width + GAP_PX) / metrics.length - GAP_PX, height);
  const headingLines = boldLinesOf(heading, width - frame.marginPx);
  const panels = timeline.rows.flatMap((row) =>
    metrics.map((metric, i) =>
      timelinePanel(row, metric, frame, {
        heading: i === 0 ? headingLines : [],
        hasTitle: true,
        hasTimeLabels: true,
        namesEvents: true,
      }),
    ),
  );
  return { panels, entries: timelineLegend(frame), marginPx: frame.marginPx };
}
