// Marks and texts on one pair of axes.

import { GAP_PX, LINE_PX, type Strip, type TextLine, textLayer, textPanel } from './layout.js';
import { type Axis, encodeAxis, horizontalTicks, verticalTicks } from './ticks.js';

export interface PanelAxis extends Axis {
  /** Draws neither line nor ticks. */
  isHidden?: boolean;
  /** For an axis whose labels stand at a neighbouring panel. */
  hidesLabels?: boolean;
  /** Further properties of the axis in Vega-Lite. */
  style?: object;
}

/** In the units of the axes. Null breaks a line. */
export type Position = Partial<Record<'x' | 'y' | 'x2' | 'y2', number | null>>;

export interface Marks {
  /** All have the same coordinates as the first. */
  positions: readonly Position[];
  /** A mark definition of Vega-Lite. */
  mark: object;
  /** Stores the positions as CSV, which keeps a spec with thousands of them small. */
  isCompact?: boolean;
  /** Whether `x` and `y` of each position are the lists of a whole line. */
  hasLists?: boolean;
  /** Further channels, such as a colour for each position. */
  encoding?: object;
}

export interface Panel {
  x: PanelAxis;
  y: PanelAxis;
  width: number;
  height: number;
  layers: readonly Marks[];
  texts?: readonly TextLine[];
}

const TICK_PX = 6;

export function marks(type: string, positions: readonly Position[], style: object = {}): Marks {
  return { positions, mark: { type, ...style } };
}

/** Takes these properties of a mark from each position. */
export function fromData(...properties: string[]): object {
  return Object.fromEntries(properties.map((name) => [name, { expr: `datum.${name}` }]));
}

export function dots(positions: readonly Position[], style: object = {}): Marks {
  return marks('point', positions, { filled: true, opacity: 1, size: 20, ...style });
}

/** An invisible axis, for marks that are placed in px. */
export function pixelAxis(from: number, to: number): PanelAxis {
  return { domain: [from, to], isLog: false, isHidden: true };
}

/** A text above a panel. Line 0 is the nearest. */
export function textAbove(text: string, line = 0, bold = true): TextLine {
  return { text, dy: -9 - LINE_PX * line, bold };
}

/** Empty room left of a panel, for the labels of its y axis. */
export function margin(px: number): Strip {
  return { panels: [textPanel([], Math.max(1, px - GAP_PX))], height: 0 };
}

export function panel({ x, y, width, height, layers, texts = [] }: Panel): Strip {
  const channels = Object.entries({
    x: encodePosition('x', x, width),
    y: encodePosition('y', y, width),
    x2: { field: 'x2' },
    y2: { field: 'y2' },
  });
  const markLayers = layers.flatMap(({ positions, mark, isCompact, hasLists, encoding: more }) => {
    const [first] = positions;
    if (!first) return [];
    const encoding = Object.fromEntries(channels.filter(([name]) => name in first));
    return {
      data: isCompact ? csvData(positions) : { values: positions },
      ...(hasLists && { transform: [{ flatten: ['x', 'y'] }] }),
      mark,
      encoding: { ...encoding, ...more },
    };
  });
  const abovePx = Math.max(0, ...texts.map(({ dy = 0 }) => LINE_PX / 2 - dy));
  const linesBelow = Number(!x.hidesLabels) + Number(Boolean(x.title));
  const belowPx = x.isHidden ? 0 : TICK_PX + linesBelow * LINE_PX;
  // Vega-Lite cannot lay out a panel without layers
  const needsTextLayer = texts.length > 0 || markLayers.length === 0;
  return {
    panels: [{ width, height, layer: needsTextLayer ? [...markLayers, textLayer(texts)] : markLayers }],
    height: abovePx + height + belowPx,
  };
}

function csvData(positions: readonly Position[]): object {
  const fields = Object.keys(positions[0] ?? {}) as (keyof Position)[];
  const rows = positions.map((position) => fields.map((field) => position[field]));
  const parse = Object.fromEntries(fields.map((field) => [field, 'number']));
  return { values: [fields, ...rows].join('\n'), format: { type: 'csv', parse } };
}

function encodePosition(field: 'x' | 'y', axis: PanelAxis, width: number): object {
  if (axis.isHidden) return { field, ...encodeAxis(axis, [], {}), axis: null };
  const style = { title: axis.title || null, labels: !axis.hidesLabels, ...axis.style };
  if (field === 'x') return { field, ...encodeAxis(axis, horizontalTicks(axis, width), style) };
  return { field, ...encodeAxis(axis, verticalTicks(axis), { ...style, grid: true, labelFlush: false }) };
}
