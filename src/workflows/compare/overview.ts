// The main picture of a comparison: the relative throughput of both sides on the same axes.

import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import { COLUMN_PX, type Figure, type Spec } from '../../figures/parts/figure.js';
import {
  beside,
  contentWidth,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  stackSpec,
  textLines,
  textPanel,
} from '../../figures/parts/layout/layout.js';
import { legend } from '../../figures/parts/layout/legend.js';
import { dots, marks, panel, pixelAxis, textAbove } from '../../figures/parts/layout/panel.js';
import { type Axis, clamp } from '../../figures/parts/layout/ticks.js';
import { textPx } from '../../figures/parts/layout/wrap.js';
import type { CaptionParts } from '../../figures/parts/text/captions.js';
import { onRole, round } from '../../format/phrases.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import { ROLES, type Role } from '../../results/performance/order.js';
import type { Effect } from './effects.js';
import type { Setup } from './setups.js';

/** Its `condition` is a label without the role. */
export type DrawnEffect = Effect & { role: Role | 'control' };
type SideName = Pick<Setup, 'name' | 'trials'>;

interface Row {
  lines: string[];
  /** Empty for a heading. */
  effects: readonly Effect[];
}

type PlacedRow = Row & Record<'top' | 'bottom', number>;

const HEADING = "Throughput relative to each side's baseline";
const SIDES = [
  { side: 'a', offsetPx: -2.3, style: { color: '$ink', shape: 'circle' } },
  {
    side: 'b',
    offsetPx: 2.3,
    style: { color: '$third', shape: 'diamond', size: 24, filled: false, strokeWidth: 1 },
  },
] as const;
const MAX_LABEL_FRACTION = 0.42;
/** A longer table continues in another one, which can go to the next page. */
const MAX_TABLE_PX = 700;

export function comparisonOverview(effects: readonly DrawnEffect[], names: readonly SideName[]): Figure {
  const sides = names.map(({ name, trials }) => `${name} (${trials})`).join(' and ');
  const hasIntervals = effects.some(({ a, b }) => a.low !== null || b.low !== null);
  const method = hasIntervals ? 'Lines: 95% confidence intervals.' : 'One trial each, so no error bars.';
  const subject = `Throughput under each fault in ${sides}, each relative to its own baseline.`;
  const caption = { subject, method: { full: method, brief: method }, findings: [], notes: [], choices: {} };
  return {
    name: 'overview',
    order: 1,
    title: HEADING,
    question: 'Do faults have the same effects on both sides?',
    query: async () => effects,
    isWide: () =>
      effects.some(({ condition }) => textPx(condition, FONT_PX) > MAX_LABEL_FRACTION * COLUMN_PX),
    spec: (_, widthPx = COLUMN_PX) => specOf(effects, names, caption, widthPx),
    caption: () => `${subject} ${method}`,
  };
}

function specOf(
  effects: readonly DrawnEffect[],
  names: readonly SideName[],
  caption: CaptionParts,
  widthPx: number,
): Spec {
  const width = contentWidth(widthPx);
  const rows = rowsOf(effects, MAX_LABEL_FRACTION * width);
  const labelPx = Math.ceil(
    Math.max(...rows.flatMap(({ lines }) => lines.map((line) => textPx(line, FONT_PX)))),
  );
  const kinds = KINDS.filter((kind) => effects.some((effect) => effect.kind === kind));
  const panelPx = Math.floor((width - labelPx) / kinds.length) - GAP_PX;
  const largest = Math.max(1, ...effects.flatMap(({ a, b }) => [a.value, b.value]));
  const axis: Axis = { domain: [0, Math.ceil(135 * largest)], isLog: false, suffix: '%' };
  const tables = placeRows(rows).map((table) =>
    beside(labelPanel(table, labelPx), ...kinds.map((kind) => ratioPanel(table, kind, axis, panelPx))),
  );
  const entries = SIDES.map(({ style }, i) => ({ label: `${names[i]?.name}, ${names[i]?.trials}`, style }));
  return stackSpec([...tables, legend(entries, width)], HEADING, caption, widthPx);
}

function rowsOf(effects: readonly DrawnEffect[], maxLabelPx: number): Row[] {
  return ['control', ...ROLES].flatMap((role) => {
    const ofRole = effects.filter((effect) => effect.role === role);
    const rows = [...groupBy(ofRole, ({ condition }) => condition)].map(([label, ofRow]) => ({
      lines: linesOf(label, maxLabelPx),
      effects: ofRow,
    }));
    if (role === 'control' || rows.length === 0) return rows;
    return [{ lines: [capitalize(onRole(role))], effects: [] }, ...rows];
  });
}

/** Divides the rows into tables. A table that continues a role repeats its heading. */
function placeRows(rows: readonly Row[]): PlacedRow[][] {
  let table: PlacedRow[] = [];
  const tables = [table];
  let heading: Row | undefined;
  const append = (row: Row) => {
    const top = heightOf(table);
    table.push({ ...row, top, bottom: top + row.lines.length * LINE_PX + 2 });
  };
  for (const row of rows) {
    if (row.effects.length === 0) heading = row;
    if (heightOf(table) > MAX_TABLE_PX) {
      table = [];
      tables.push(table);
      if (heading && heading !== row) append(heading);
    }
    append(row);
  }
  return tables;
}

const heightOf = (rows: readonly PlacedRow[]): number => rows.at(-1)?.bottom ?? 0;

function labelPanel(rows: readonly PlacedRow[], width: number): Strip {
  const texts = rows.flatMap(({ lines, top, effects }) =>
    textLines(lines, top + 1, { bold: effects.length === 0 }),
  );
  const height = heightOf(rows);
  return { panels: [textPanel(texts, width, height)], height };
}

function ratioPanel(rows: readonly PlacedRow[], kind: Kind, x: Axis, width: number): Strip {
  const height = heightOf(rows);
  const cells = rows.flatMap(({ effects, top, bottom }) =>
    effects.filter((effect) => effect.kind === kind).map((effect) => ({ effect, y: (top + bottom) / 2 })),
  );
  const position = (ratio: number) => round(clamp(x, 100 * ratio), 4);
  const sideLayers = SIDES.flatMap(({ side, offsetPx, style }) => {
    const ratios = cells.map(({ effect, y }) => ({ ...effect[side], y: y + offsetPx }));
    const intervals = ratios.flatMap(({ low, high, y }) =>
      low === null || high === null ? [] : { x: position(low), x2: position(high), y },
    );
    const points = ratios.map(({ value, y }) => ({ x: position(value), y }));
    return [marks('rule', intervals, { color: style.color, strokeWidth: 0.8 }), dots(points, style)];
  });
  const bands = cells.map(({ y }) => ({ y: y - LINE_PX / 2, y2: y + LINE_PX / 2 }));
  const layers = [
    marks('rect', bands, { color: '$neutral' }),
    marks('rule', [{ x: 100 }], { color: '$muted', strokeWidth: 0.6 }),
    ...sideLayers,
  ];
  return panel({
    x,
    y: pixelAxis(height, 0),
    width,
    height,
    layers,
    texts: [textAbove(`${capitalize(kind)}s`)],
  });
}
