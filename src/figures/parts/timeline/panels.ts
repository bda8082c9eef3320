// The panels of a timeline, for `timeline` and `leader-or-follower`.

import { stepLabels } from '../../../format/phase-rates.js';
import { capitalize, round } from '../../../format/phrases.js';
import { stepsOf } from '../../../results/runs/phase-rates.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { faultDescription } from '../../../vocabulary/faults.js';
import { TooNarrow } from '../../render/render.js';
import { type Choices, type Names, relabel } from '../choices.js';
import { beside, FONT_PX, GAP_PX, LINE_PX, linesOf, type Strip, type TextLine } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { type Marks, margin, marks, panel, textAbove } from '../layout/panel.js';
import { type Axis, clamp, horizontalTicks, placeOn } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';
import { bracketsOf, drawBrackets } from './brackets.js';
import {
  type Curves,
  curveLegend,
  latenciesOf,
  latencyCurves,
  outcomeCurves,
  throughputCurves,
} from './marks.js';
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
const FAULT_SHADE = { color: '$window', opacity: 0.7 };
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
  const brackets = drawBrackets(metric === THROUGHPUT_PANEL ? bracketsOf(row) : [], {
    time,
    y,
    width,
    height,
  });
  const title = shown.hasTitle
    ? linesOf(
        relabel(choices, metric.titleOf(row, timeline), metric === LATENCY ? 'Maximum latency' : ''),
        width,
      )
    : [];
  const steps = metric === THROUGHPUT_PANEL ? stepTexts(row, frame) : [];
  const above = [...shown.heading, ...title].reverse();
  const texts = [
    ...brackets.texts,
    ...above.map((text, i) => textAbove(text, brackets.abovePx / LINE_PX + i, i >= title.length)),
    ...remarkText(remark, frame, steps.length > 0 ? LINE_PX : 0),
    ...endLabel(row, frame),
    ...steps,
  ];
  const x = shown.hasTimeLabels ? time : { ...time, title: '', hidesLabels: true };
  const all = [faultMarks(row, frame, y), ...layers, ...brackets.layers];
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

/** If a node was lost and requests were late or failed, these say more than the latency of the others. */
export function metricsOf({ rows }: Timeline): TimelineMetric[] {
  const hasTrouble = ({ sent }: TimelineRow) => sent.some(({ late, failed }) => late + failed > 0);
  const needsLatency = (row: TimelineRow) =>
    latenciesOf(row).length > 0 &&
    !(hasTrouble(row) && faultDescription(row.configuration.fault)?.unavailable);
  return [
    THROUGHPUT_PANEL,
    ...(rows.some(hasTrouble) ? [OUTCOMES] : []),
    ...(rows.some(needsLatency) ? [LATENCY] : []),
  ];
}

export function timelineLegend(timeline: Timeline): LegendEntry[] {
  const shade = { label: 'Fault', style: { ...FAULT_SHADE, shape: 'square', size: 60 } };
  return [
    ...curveLegend(timeline),
    ...seriesLegend(timeline),
    ...(timeline.rows.some(needsShade(timeline)) ? [shade] : []),
  ];
}

/** Names the panels for a caption. */
export function panelNames(timeline: Timeline): string[] {
  const metrics = metricsOf(timeline);
  return [
    'throughput',
    ...(metrics.includes(OUTCOMES) ? ['request outcomes'] : []),
    ...(metrics.includes(LATENCY) ? [`${latencyNames(timeline).join(' or ')} (log scale)`] : []),
  ];
}

/** The titles that the option `labels` can replace. */
export function timelineTitles(timeline: Timeline): Names[] {
  const titles = metricsOf(timeline).flatMap(({ titleOf }) =>
    timeline.rows.map((row) => titleOf(row, timeline)),
  );
  // earlier releases always had this title
  return [timeTitles(timeline), ['', 'Maximum latency'], ...titles.map((title): Names => [title])];
}

function timeTitles(timeline: Timeline): [full: string, short: string] {
  const unit = isInHours(timeline) ? 'h' : 's';
  const isRepeated = timeline.rows.some(({ faultPeriods }) => faultPeriods.length > 1);
  const since = ` since the ${isRepeated ? 'first ' : ''}fault`;
  return [`Time${timeline.startsAtFault ? since : ''} (${unit})`, `Time (${unit})`];
}

function remarkText(remark: Curves['remark'], { time, width }: Frame, downPx: number): TextLine[] {
  if (!remark) return [];
  const { text, timeS } = remark;
  const dx = width * placeOn(time, timeS) + 5;
  const place =
    dx + textPx(text, FONT_PX) <= width
      ? { dx }
      : { dx: Math.max(dx - 14, textPx(text, FONT_PX)), align: 'right' as const };
  return [{ text, ...place, dy: downPx + LINE_PX / 2 + 3, colour: '$muted' }];
}

/** Each step of a fault gets its level, if there is room. */
function stepTexts({ configuration, faultPeriods }: TimelineRow, { time, width }: Frame): TextLine[] {
  return stepLabels(stepsOf(configuration)).flatMap((text, i) => {
    const [fromPx = 0, toPx = 0] =
      faultPeriods[i]?.map((timeS) => width * placeOn(time, clamp(time, timeS))) ?? [];
    const sparePx = toPx - fromPx - textPx(text, FONT_PX);
    return sparePx > 0 ? { text, dx: fromPx + sparePx / 2, dy: LINE_PX / 2 + 1, colour: '$muted' } : [];
  });
}

/** Without it, the end of a shorter run could be taken for an outage. */
function endLabel(row: TimelineRow, { time, width, height }: Frame): TextLine[] {
  const endS = row.bins.at(-1)?.toS ?? Infinity;
  const dx = width * placeOn(time, endS) + 4;
  const text = ['end of run', 'end'].find((words) => dx + textPx(words, FONT_PX) <= width);
  return text ? [{ text, dx, dy: height - LINE_PX / 2, colour: '$muted' }] : [];
}

/** A single fault that stays begins at 0 on an axis that says so. */
function needsShade({ startsAtFault }: Timeline): (row: TimelineRow) => boolean {
  return ({ faultPeriods, configuration }) =>
    faultPeriods.length > 1 || configuration.lifted || (!startsAtFault && (faultPeriods[0]?.[0] ?? 0) > 0);
}

function faultMarks(row: TimelineRow, { timeline, time, width }: Frame, { domain: [y, y2] }: Axis): Marks {
  // steps that follow each other at once would look like one
  const gapS = stepsOf(row.configuration).length > 0 ? (time.domain[1] - time.domain[0]) / width : 0;
  const positions = (needsShade(timeline)(row) ? row.faultPeriods : [])
    .map(([fromS, toS]) => ({ x: round(clamp(time, fromS)), x2: round(clamp(time, toS - gapS)), y, y2 }))
    .filter(({ x, x2 }) => x < x2);
  return marks('rect', positions, FAULT_SHADE);
}
