// Arranges the panels of `timeline`.

import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { PAGE_HEIGHT_PX } from '../../render/fixed-layout.js';
import type { Choices } from '../choices.js';
import {
  beside,
  boldLinesOf,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  textLines,
  textPanel,
} from '../layout/layout.js';
import { legend } from '../layout/legend.js';
import { margin } from '../layout/panel.js';
import { type Frame, frameOf, metricsOf, timelineLegend, timelinePanel } from './panels.js';
import { latencyNames } from './text.js';

export interface RowHeading {
  name: string;
  outcome: string;
}

interface Layout {
  frame: Frame;
  headingOf(row: TimelineRow): RowHeading;
  width: number;
  /** The room for headings left of the panels. If it is 0, they stand above. */
  headingPx: number;
  isPaired: boolean;
}

const MIN_WIDE_PX = 500;
const MIN_PANEL_PX = 130;
const MAX_STACKED_ROWS = 2;
const MAX_ROWS_BELOW_HEADINGS = 6;
const HEIGHTS_PX = [64, 56, 48, 40, 34, 30];
const SINGLE_ROW_PX = 72;
const SPACING_PX = 8;
/** What the title and the notes leave of a page. */
const ROOM_PX = PAGE_HEIGHT_PX - 70;

/** Takes the highest panels that fit on a page. If none do, each row gets its own titles, because any may begin a page. */
export function timelineStrips(
  timeline: Timeline,
  headingOf: Layout['headingOf'],
  choices: Choices,
  width: number,
): Strip[] {
  const rowCount = timeline.rows.length;
  const isWide = width >= MIN_WIDE_PX;
  const { length: panelCount } = metricsOf(timeline);
  const hasRoom = width / panelCount >= MIN_PANEL_PX;
  const isPaired = panelCount > 1 && hasRoom && rowCount > (isWide ? 0 : MAX_STACKED_ROWS);
  const headingPx = isWide && rowCount > MAX_ROWS_BELOW_HEADINGS ? Math.round(0.26 * width) : 0;
  const panelPx = isPaired ? (width - headingPx + GAP_PX) / panelCount - GAP_PX : width - headingPx;
  const stripsAt = (height: number, repeatsTitles: boolean) => {
    const frame = frameOf(timeline, choices, panelPx, height);
    const layout = { frame, headingOf, width, headingPx, isPaired };
    return [
      ...timeline.rows.flatMap((row) => rowStrips(row, layout, repeatsTitles)),
      ...legendStrips(layout),
    ];
  };
  if (rowCount === 1) return stripsAt(SINGLE_ROW_PX, false);
  for (const height of HEIGHTS_PX.filter((px) => rowCount * (px + SPACING_PX) < ROOM_PX)) {
    const strips = stripsAt(height, false);
    if (strips.reduce((sum, strip) => sum + strip.height + SPACING_PX, 0) <= ROOM_PX) return strips;
  }
  return stripsAt(48, true);
}

function rowStrips(row: TimelineRow, layout: Layout, repeatsTitles: boolean): Strip[] {
  const { frame, headingOf, width, headingPx, isPaired } = layout;
  const { rows } = frame.timeline;
  const metrics = metricsOf(frame.timeline);
  const isStacked = !isPaired && metrics.length > 1;
  const { name, outcome } = headingOf(row);
  const text = headingPx > 0 ? '' : [name, outcome].filter(Boolean).join(': ');
  const panels = metrics.map((metric, i) =>
    timelinePanel(row, metric, frame, {
      heading: i === 0 ? boldLinesOf(text, width - frame.marginPx) : [],
      hasTitle: repeatsTitles || isStacked || latencyNames(frame.timeline).length > 1 || row === rows[0],
      hasTimeLabels: (repeatsTitles || row === rows.at(-1)) && (isPaired || metric === metrics.at(-1)),
    }),
  );
  if (headingPx > 0) return [beside(sideHeading({ name, outcome }, headingPx - GAP_PX), ...panels)];
  return isPaired ? [beside(...panels)] : panels;
}

function sideHeading({ name, outcome }: RowHeading, width: number): Strip {
  const names = textLines(boldLinesOf(name, width), 0, { bold: true });
  const texts = [...names, ...textLines(linesOf(outcome, width), names.length * LINE_PX)];
  return { panels: [textPanel(texts, width)], height: texts.length * LINE_PX };
}

function legendStrips({ frame, width }: Layout): Strip[] {
  const entries = timelineLegend(frame.timeline);
  return entries.length > 0 ? [beside(margin(frame.marginPx), legend(entries, width - frame.marginPx))] : [];
}
