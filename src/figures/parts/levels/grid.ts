// Lays out rows of panels with curves against the levels of a number, and their legend.

import { formatFailedRequests } from '../../../format/failed-runs.js';
import { TooNarrow } from '../../render/render.js';
import {
  beside,
  boldLinesOf,
  chunks,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  textLines,
} from '../layout/layout.js';
import { type LegendEntry, legend } from '../layout/legend.js';
import { margin, panel } from '../layout/panel.js';
import { type Axis, verticalTicks } from '../layout/ticks.js';
import { warningLines } from '../layout/warning-lines.js';
import { textPx } from '../layout/wrap.js';
import { MAX_CURVES, ROLE_STYLES, seriesStyle, styleNumbers } from '../styles.js';
import { type Levels, levelAxis } from './axis.js';
import {
  fitToAxis,
  LANE_PX,
  type LevelPoint,
  lanesOf,
  levelMarks,
  type SeriesStyle,
  valueLabels,
  WARNING_SIZE,
} from './panel.js';
import { WARNINGS } from './warnings.js';

export interface LevelPanel {
  heading?: string;
  levels: Levels;
  points: readonly LevelPoint[];
  /** The value without a fault. */
  reference?: number;
}

/** Panels with a common y axis, whose title stands above them. */
export interface LevelRow {
  y: Axis;
  panels: readonly LevelPanel[];
}

/** With fewer levels, bars are clearer. */
export const MIN_LEVELS = 3;

const MIN_PANEL_PX = 105;
const [MIN_HEIGHT_PX, MAX_HEIGHT_PX] = [70, 100];
const MAX_CURVES_OF_COLOUR = 3;
const TICK_LABELS_PX = 18;

type Sizes = Record<'marginPx' | 'fullWidth' | 'width' | 'height', number>;

/** More curves than there are markers continue in another grid with the same axes. */
export function levelGrid(rows: readonly LevelRow[], fullWidth: number): Strip[] {
  const labels = [...new Set(pointsIn(rows).map(({ label }) => label))];
  const tickLabels = rows.flatMap(({ y }) => verticalTicks(y).map(([, label]) => label));
  const marginPx = Math.ceil(Math.max(GAP_PX, ...tickLabels.map((label) => textPx(label, FONT_PX)))) + 7;
  const room = fullWidth - marginPx + GAP_PX;
  const groups = rows.flatMap(({ panels }) => chunks(panels, room / (MIN_PANEL_PX + GAP_PX)));
  const columns = Math.max(1, ...groups.map(({ length }) => length));
  const width = Math.floor(room / columns) - GAP_PX;
  if (width < MIN_PANEL_PX / 2)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const height = Math.min(MAX_HEIGHT_PX, Math.max(MIN_HEIGHT_PX, Math.round(width / 2)));

  return chunks(labels, MAX_CURVES).flatMap((someLabels) => {
    const shown = rows.map((row) => withCurves(row, someLabels));
    const styles = stylesOf(someLabels, pointsIn(shown));
    const strips = shown.flatMap(({ y, panels }) =>
      chunks(panels, columns).map((group, i) => {
        const row = { y: i === 0 ? y : { ...y, title: '' }, panels: group };
        return rowStrip(row, styles, { marginPx, fullWidth, width, height });
      }),
    );
    const entries = legendEntries(styles, pointsIn(shown));
    const drawn = [...new Set(pointsIn(shown).flatMap(({ summary }) => summary ?? []))];
    const key = entries.length > 0 ? [legend(entries, fullWidth)] : [];
    return [...strips, ...key, ...warningLines(drawn.filter(formatFailedRequests), fullWidth, drawn)];
  });
}

function pointsIn(rows: readonly LevelRow[]): LevelPoint[] {
  return rows.flatMap(({ panels }) => panels).flatMap(({ points }) => points);
}

function withCurves({ y, panels }: LevelRow, labels: readonly string[]): LevelRow {
  const narrowed = panels.map(({ points, ...rest }) => ({
    ...rest,
    points: points.filter(({ label }) => labels.includes(label)).map((point) => fitToAxis(point, y)),
  }));
  return { y, panels: narrowed.filter(({ points }) => points.length > 0) };
}

/** Roles have their colours, unless many curves all have the same role. */
function stylesOf(labels: readonly string[], points: readonly LevelPoint[]): SeriesStyle[] {
  const firsts = labels.map((label) => points.find((point) => point.label === label));
  const roles = firsts.map((point) => point?.role ?? '');
  const numbers = styleNumbers(firsts.map((point) => point?.systemNumber ?? 0));
  const roleCount = new Set(roles).size;
  const hasOnlyRoles = roleCount === labels.length && roles.every((role) => role in ROLE_STYLES);
  return labels.map((label, i) => {
    const ofRole = ROLE_STYLES[roles[i] ?? ''];
    if (ofRole && hasOnlyRoles) return { label, ...ofRole };
    if (roleCount === 1 && (!ofRole || labels.length > MAX_CURVES_OF_COLOUR))
      return { label, ...seriesStyle(numbers[i] ?? i) };
    return { label, shape: seriesStyle(i).shape, colour: ofRole?.colour ?? '$third' };
  });
}

function rowStrip({ y, panels }: LevelRow, styles: readonly SeriesStyle[], sizes: Sizes): Strip {
  const { marginPx, fullWidth, width, height } = sizes;
  const lanesPx = LANE_PX * Math.max(...panels.map(({ points }) => lanesOf(points).length));
  const headingPx = LINE_PX * Math.max(...panels.map(({ heading = '' }) => linesOf(heading, width).length));
  const headingTop = -5 - lanesPx - headingPx;
  const titleLines = boldLinesOf(y.title ?? '', fullWidth - marginPx);
  const title = textLines(titleLines, headingTop - titleLines.length * LINE_PX, { bold: true });
  const strips = panels.map(({ heading = '', levels, points, reference }, i): Strip => {
    const x = levelAxis(levels, width);
    const xTitle = x.isLog ? logTitleLines(levels.title, width) : linesOf(levels.title, width);
    const frame = { x, y, width, height, reference };
    const strip = panel({
      x: { domain: [0, width], isLog: false, ticks: x.ticks },
      y: { ...y, title: '', hidesLabels: i > 0 },
      width,
      height,
      layers: levelMarks(points, styles, frame),
      texts: [
        ...(i === 0 ? title : []),
        ...textLines(linesOf(heading, width), headingTop),
        ...textLines(xTitle, height + TICK_LABELS_PX, { dx: width / 2, align: 'center' }),
        ...valueLabels(points, frame),
      ],
    });
    const textsPx = (titleLines.length + xTitle.length) * LINE_PX + TICK_LABELS_PX - headingTop;
    return { ...strip, height: height + textsPx };
  });
  return beside(margin(marginPx), ...strips);
}

function logTitleLines(title: string, width: number): string[] {
  const [full, brief] = [linesOf(`${title}, log scale`, width), linesOf(`${title}, log`, width)];
  return full.length > brief.length ? brief : full;
}

function legendEntries(styles: readonly SeriesStyle[], points: readonly LevelPoint[]): LegendEntry[] {
  const curves = styles
    .filter(({ label }) => label)
    .map(({ label, colour, shape }) => ({ label, style: { color: colour, shape, size: 28 } }));
  const used = new Set<string>(points.flatMap(({ warnings }) => warnings));
  const markers = Object.entries(WARNINGS)
    .filter(([name]) => used.has(name))
    .map(([name, { label, shape }]) => {
      const size = name === 'newLeader' ? 2 * WARNING_SIZE : WARNING_SIZE;
      return { label, style: { shape, size, color: '$ink', filled: false, strokeWidth: 0.9 } };
    });
  return [...curves, ...markers];
}
