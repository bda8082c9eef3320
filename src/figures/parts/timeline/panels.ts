// The panels of a timeline, for `timeline` and `overview`.

import { capitalize, round } from '../../../format/phrases.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { TooNarrow } from '../../render/render.js';
import { type Choices, type Names, relabel } from '../choices.js';
import {
  beside,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  type TextLine,
  textLines,
} from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { type Marks, margin, marks, panel, textAbove } from '../layout/panel.js';
import { type Axis, clamp, horizontalTicks, placeOn, type Scale, valueAt } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';
import { canBeLabelled, eventLabels, eventLegend, eventLines, eventsWithin } from './events.js';
import { binsOf, type Curves, curveLegend, latenciesOf, latencyCurves, throughputCurves } from './marks.js';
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
  namesEvents: boolean;
  /** Lines above the title. */
  heading: readonly string[];
}

const THROUGHPUT: TimelineMetric = {
  titleOf: (_, { rows }) => throughputTitle(rows),
  curvesOf: throughputCurves,
};
const LATENCY: TimelineMetric = { titleOf: latencyTitle, curvesOf: latencyCurves };
const HOUR_S = 3600;
const MAX_AXIS_IN_SECONDS = 3 * HOUR_S;
const MIN_WIDTH_PX = 40;
/** In a lower panel, a second line of a warning would cross the curve. */
const MIN_TWO_LINE_HEIGHT_PX = 64;

export function timelinePanel(
  row: TimelineRow,
  metric: TimelineMetric,
  frame: Frame,
  shown: PanelTexts,
): Strip {
  const { timeline, choices, time, marginPx, width, height } = frame;
  const { y, layers, warning = '', highTimesS = [] } = metric.curvesOf(row, timeline, height);
  const labels = shown.namesEvents ? directLabels(frame) : [];
  const labelLines = Math.min(1, labels.length);
  const inset = warningLines(warning, [...highTimesS, ...row.milestones.map(({ timeS }) => timeS)], frame);
  const warnsAbove = inset.length === 0;
  const title = [
    shown.hasTitle ? relabel(choices, metric.titleOf(row, timeline)) : '',
    warnsAbove ? warning : '',
  ].flatMap((text) => linesOf(text, width));
  const above = [...shown.heading, ...title].reverse();
  const texts = [
    ...labels,
    ...above.map((text, i) => textAbove(text, labelLines + i, i >= title.length)),
    ...inset,
    ...endLabel(row, frame),
  ];
  const lineTop = valueAt(y, 1 + (labelLines * LINE_PX) / height);
  const events = eventLines(eventsWithin(row.milestones, time), y.domain[0], y.domain[1], lineTop);
  const x = shown.hasTimeLabels ? time : { ...time, title: '', hidesLabels: true };
  return beside(
    margin(marginPx),
    panel({ x, y, width, height, layers: [faultShade(row, time, y), ...layers, ...events], texts }),
  );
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

export function metricsOf({ rows }: Timeline): TimelineMetric[] {
  return rows.some((row) => latenciesOf(row).length > 0) ? [THROUGHPUT, LATENCY] : [THROUGHPUT];
}

/** The curves, and the events unless they are named at their lines. */
export function timelineLegend(frame: Frame): LegendEntry[] {
  const events = frame.timeline.rows.flatMap(({ milestones }) => eventsWithin(milestones, frame.time));
  const unlabelled =
    directLabels(frame).length > 0 ? events.filter((event) => !canBeLabelled(event)) : events;
  return [...curveLegend(frame.timeline), ...seriesLegend(frame.timeline), ...eventLegend(unlabelled)];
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

/** Stands at the top of the panel, as far right as it is free of lines. Empty if there is no such place. */
function warningLines(
  warning: string,
  busyTimesS: readonly number[],
  { time, width, height }: Frame,
): TextLine[] {
  if (!warning) return [];
  const busyPx = busyTimesS.map((timeS) => width * placeOn(time, clamp(time, timeS)));
  const ends = [width, ...busyPx.map((px) => px - 3)].sort((a, b) => b - a);
  const wrappings = height < MIN_TWO_LINE_HEIGHT_PX ? [[warning]] : [[warning], warning.split(/(?<=:) /)];
  for (const lines of wrappings) {
    const neededPx = Math.max(...lines.map((line) => textPx(line, FONT_PX))) + 2;
    const isFree = (endPx: number) => busyPx.every((px) => px <= endPx - neededPx || px >= endPx + 2);
    const dx = ends.find((endPx) => endPx >= neededPx && isFree(endPx));
    if (dx !== undefined) return textLines(lines, 0, { dx, align: 'right', colour: '$muted' });
  }
  return [];
}

/** Without it, the end of a shorter run could be taken for an outage. */
function endLabel(row: TimelineRow, { time, width, height }: Frame): TextLine[] {
  const endS = binsOf(row).reduce((latest, { toS }) => Math.max(latest, toS), -Infinity);
  const dx = width * placeOn(time, endS) + 4;
  const text = ['end of run', 'end'].find((words) => dx + textPx(words, FONT_PX) <= width);
  return text ? [{ text, dx, dy: height - LINE_PX / 2, colour: '$muted' }] : [];
}

function directLabels({ timeline, time, width }: Frame) {
  const [row, second] = timeline.rows;
  return row && !second
    ? eventLabels(eventsWithin(row.milestones, time).filter(canBeLabelled), time, width)
    : [];
}

/** A fault that stays needs no shade. */
function faultShade(
  { faultPeriods, milestones }: TimelineRow,
  time: Scale,
  { domain: [y, y2] }: Scale,
): Marks {
  const periods = milestones.some(({ type }) => type === 'removal') ? faultPeriods : [];
  const positions = periods
    .map(([fromS, toS]) => ({ x: round(clamp(time, fromS)), x2: round(clamp(time, toS)), y, y2 }))
    .filter(({ x, x2 }) => x < x2);
  return marks('rect', positions, { color: '$line', opacity: 0.2 });
}
