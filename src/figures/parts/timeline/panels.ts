// The panels of a timeline, for `timeline` and `leader-or-follower`.

import { capitalize, round } from '../../../format/phrases.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { faultDescription } from '../../../vocabulary/faults.js';
import { NODE_MEASURES } from '../../../vocabulary/node-measures.js';
import { TooNarrow } from '../../render/render.js';
import { type Choices, type Names, relabel } from '../choices.js';
import { beside, FONT_PX, GAP_PX, LINE_PX, linesOf, type Strip, type TextLine } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { margin, panel, textAbove } from '../layout/panel.js';
import { type Axis, horizontalTicks, placeOn } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';
import { bracketsOf, drawBrackets } from './brackets.js';
import {
  eventRules,
  faultBrackets,
  faultLegend,
  faultShade,
  leaderBracket,
  stepTexts,
} from './cluster-marks.js';
import {
  type Curves,
  curveLegend,
  latenciesOf,
  latencyCurves,
  outcomeCurves,
  throughputCurves,
} from './marks.js';
import { nodeCurves, nodeLegend } from './node-curves.js';
import { seriesLegend } from './series-marks.js';
import { throughputTitle } from './series-numbers.js';
import { latencyNames } from './text.js';

export interface TimelineMetric {
  titleOf(row: TimelineRow, timeline: Timeline): string;
  curvesOf(row: TimelineRow, timeline: Timeline, height: number): Curves;
}

/** What all panels of a figure share. */
export interface Frame {
  timeline: Timeline;
  choices: Choices;
  time: Axis;
  /** The room for the labels of the y axis. */
  marginPx: number;
  width: number;
  height: number;
}

interface PanelTexts {
  hasTitle: boolean;
  hasTimeLabels: boolean;
  /** Lines above the title. */
  heading: readonly string[];
}

export const THROUGHPUT_PANEL: TimelineMetric = {
  titleOf: (_, { rows }) => throughputTitle(rows),
  curvesOf: throughputCurves,
};
const LATENCY: TimelineMetric = { titleOf: latencyTitle, curvesOf: latencyCurves };
const OUTCOMES: TimelineMetric = { titleOf: () => 'Requests/s, by start time', curvesOf: outcomeCurves };
const NODES: TimelineMetric = { titleOf: nodeTitle, curvesOf: nodeCurves };
const HOUR_S = 3600;
const MAX_AXIS_IN_SECONDS = 3 * HOUR_S;
const MIN_WIDTH_PX = 40;

export function timelinePanel(
  row: TimelineRow,
  metric: TimelineMetric,
  frame: Frame,
  shown: PanelTexts,
): Strip {
  const { timeline, choices, time, marginPx, width, height } = frame;
  const { y, layers, remark } = metric.curvesOf(row, timeline, height);
  const bars = [faultBrackets(row), bracketsOf(row), leaderBracket(row) ?? []].flat();
  const steps = metric === THROUGHPUT_PANEL ? stepTexts(row, time, width) : [];
  const brackets = drawBrackets(
    metric === THROUGHPUT_PANEL ? bars : [],
    { time, y, width, height },
    steps.length > 0 ? LINE_PX : 0,
  );
  const title = shown.hasTitle
    ? linesOf(
        relabel(choices, metric.titleOf(row, timeline), metric === LATENCY ? 'Maximum latency' : ''),
        width,
      )
    : [];
  const above = [...shown.heading, ...title].reverse();
  const texts = [
    ...brackets.texts,
    ...above.map((text, i) => textAbove(text, brackets.abovePx / LINE_PX + i, i >= title.length)),
    ...remarkText(remark, frame),
    ...endLabel(row, frame),
    ...steps,
  ];
  const x = shown.hasTimeLabels ? time : { ...time, title: '', hidesLabels: true };
  const all = [
    faultShade(row, timeline, time, y),
    ...layers,
    ...eventRules(row, time, y, width),
    ...brackets.layers,
  ];
  return beside(margin(marginPx), panel({ x, y, width, height, layers: all, texts }));
}

/** @param fullWidth of one panel, with the labels of its y axis */
export function frameOf(timeline: Timeline, choices: Choices, fullWidth: number, height: number): Frame {
  const ticks = metricsOf(timeline).flatMap(({ curvesOf }) =>
    timeline.rows.flatMap((row) => curvesOf(row, timeline, height).y.ticks ?? []),
  );
  const marginPx = Math.ceil(Math.max(GAP_PX + 1, ...ticks.map(([, label]) => textPx(label, FONT_PX) + 7)));
  const width = Math.floor(fullWidth - marginPx);
  if (width < MIN_WIDTH_PX)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  return { timeline, choices, marginPx, width, height, time: timeAxis(timeline, choices, width) };
}

function timeAxis(timeline: Timeline, choices: Choices, width: number): Axis {
  const [fromS, toS] = timeline.range;
  const [full, short] = timeTitles(timeline);
  const title = relabel(choices, textPx(full, FONT_PX) <= width ? full : short, full);
  const axis: Axis = { domain: [round(fromS), round(toS)], isLog: false, title };
  if (!isInHours(timeline)) return axis;
  const ticks = horizontalTicks({ domain: [fromS / HOUR_S, toS / HOUR_S], isLog: false }, width);
  return { ...axis, ticks: ticks.map(([hours, label]) => [round(hours * HOUR_S), label.replace('-', '−')]) };
}

function isInHours({ rows, range: [fromS, toS] }: Timeline): boolean {
  return rows.some(({ series }) => series) && toS - fromS > MAX_AXIS_IN_SECONDS;
}

function latencyTitle(row: TimelineRow, timeline: Timeline): string {
  const [name = 'latency'] = [...latencyNames({ rows: [row] }), ...latencyNames(timeline)];
  return /^p\d/.test(name) ? name : capitalize(name);
}

function nodeTitle(_: TimelineRow, { nodeMeasure = 'cpu' }: Timeline): string {
  const { name, unit } = NODE_MEASURES[nodeMeasure];
  return `${capitalize(name)} (${unit})`;
}

/** If a node was lost and requests were late or failed, these say more than the latency of the others. */
export function metricsOf({ rows, nodeMeasure }: Timeline): TimelineMetric[] {
  const hasTrouble = ({ sent }: TimelineRow) => sent.some(({ late, failed }) => late + failed > 0);
  const needsLatency = (row: TimelineRow) =>
    latenciesOf(row).length > 0 &&
    !(hasTrouble(row) && faultDescription(row.configuration.fault)?.unavailable);
  return [
    THROUGHPUT_PANEL,
    ...(rows.some(hasTrouble) ? [OUTCOMES] : []),
    ...(rows.some(needsLatency) ? [LATENCY] : []),
    ...(nodeMeasure ? [NODES] : []),
  ];
}

export function timelineLegend(timeline: Timeline): LegendEntry[] {
  return [
    ...curveLegend(timeline),
    ...seriesLegend(timeline),
    ...faultLegend(timeline),
    ...nodeLegend(timeline),
  ];
}

/** Names the panels for a caption. */
export function panelNames(timeline: Timeline): string[] {
  const metrics = metricsOf(timeline);
  return [
    'throughput',
    ...(metrics.includes(OUTCOMES) ? ['request outcomes'] : []),
    ...(metrics.includes(LATENCY) ? [`${latencyNames(timeline).join(' or ')} (log scale)`] : []),
    ...(timeline.nodeMeasure ? [`each node’s ${NODE_MEASURES[timeline.nodeMeasure].name}`] : []),
  ];
}

/** The titles that the option `labels` can replace. */
export function timelineTitles(timeline: Timeline): Names[] {
  const titles = metricsOf(timeline).flatMap(({ titleOf }) =>
    timeline.rows.map((row) => titleOf(row, timeline)),
  );
  return [timeTitles(timeline), ...titles.map((title): Names => [title])];
}

function timeTitles(timeline: Timeline): [full: string, short: string] {
  const unit = isInHours(timeline) ? 'h' : 's';
  const isRepeated = timeline.rows.some(({ faultPeriods }) => faultPeriods.length > 1);
  const since = ` since the ${isRepeated ? 'first ' : ''}fault`;
  return [`Time${timeline.startsAtFault ? since : ''} (${unit})`, `Time (${unit})`];
}

function remarkText(remark: Curves['remark'], { time, width }: Frame): TextLine[] {
  if (!remark) return [];
  const { text, timeS } = remark;
  const dx = width * placeOn(time, timeS) + 5;
  const place =
    dx + textPx(text, FONT_PX) <= width
      ? { dx }
      : { dx: Math.max(dx - 14, textPx(text, FONT_PX)), align: 'right' as const };
  return [{ text, ...place, dy: LINE_PX / 2 + 3, colour: '$muted' }];
}

/** Without it, the end of a shorter run could be taken for an outage. */
function endLabel(row: TimelineRow, { time, width, height }: Frame): TextLine[] {
  const endS = row.bins.at(-1)?.toS ?? Infinity;
  const dx = width * placeOn(time, endS) + 4;
  const text = ['end of run', 'end'].find((words) => dx + textPx(words, FONT_PX) <= width);
  return text ? [{ text, dx, dy: height - LINE_PX / 2, colour: '$muted' }] : [];
}
