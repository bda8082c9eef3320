// The layout `grouped`: the bars of all systems in one column, each in the colour of its system.

import { UserError } from '../../../common/errors.js';
import { joinWithCommas } from '../../../format/phrases.js';
import type { BarCell, BarRow } from '../bars/types.js';
import { FONT_PX, linesOf } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { type Axis, placeOn, valueAt } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';

export interface GroupedSystem {
  name: string;
  colour: string;
}

/** The hues of the systems' curves. Bars have no markers, so the first three also differ in brightness, for a print in grey. */
export const SYSTEM_BAR_COLOURS = ['$strong', '$worse', '$node', '$unknown', '$muted', '$second'];
const TEXT_GAP_PX = 4;

export function barColour(systemNumber: number): string {
  const colour = SYSTEM_BAR_COLOURS[systemNumber];
  if (!colour)
    throw new UserError(
      `the layout grouped has colours for ${SYSTEM_BAR_COLOURS.length} systems: choose some with --database`,
    );
  return colour;
}

/** Turns each cell into a row. The label is spread over the rows of its group. */
export function groupedRows(
  rows: readonly BarRow[],
  systems: readonly GroupedSystem[],
  labelPx: number,
): BarRow[] {
  // a warning may take a line within its group, so the gap must be larger than that
  const groupGapPx = rows.some(({ cells }) => cells?.some(({ warning }) => warning)) ? 10 : 4;
  return rows.flatMap(({ label, cells }) => {
    if (!cells) return { label };
    const lines = linesOf(label, labelPx);
    const firstLine = Math.max(0, Math.floor((systems.length - lines.length) / 2));
    const padded = [...Array<string>(firstLine).fill(''), ...lines];
    return systems.map((system, index): BarRow => {
      const isLast = index === systems.length - 1;
      const labelLines = padded.slice(index, isLast ? undefined : index + 1).filter(Boolean);
      const cell = inColour(cells[index] ?? { text: '' }, system);
      return {
        label: joinWithCommas(label, system.name),
        cells: [cell],
        group: { labelLines, gapPx: isLast ? groupGapPx : 0 },
      };
    });
  });
}

/** Without a bar, only its name tells the system. */
function inColour(cell: BarCell, { name, colour }: GroupedSystem): BarCell {
  if (cell.bar) return { ...cell, colour, isDark: true };
  return { ...cell, text: cell.text && `${name}: ${cell.text}` };
}

/** Lengthens an axis, so that each text has room beside its bar. */
export function withRoomForText(axis: Axis, rows: readonly BarRow[], columnPx: number): Axis {
  const cells = rows.flatMap((row) => row.cells ?? []);
  const stretches = cells.map(({ bar, text }) => {
    const end = bar ? placeOn(axis, Math.max(bar.high ?? bar.value, ...(bar.singles ?? []))) : 0;
    const sparePx = columnPx - textPx(text, FONT_PX) - TEXT_GAP_PX;
    return sparePx > columnPx / 2 ? (Math.min(1, end) * columnPx) / sparePx : 1;
  });
  const end = valueAt(axis, Math.max(1, ...stretches));
  return { ...axis, domain: [axis.domain[0], Number(end.toPrecision(6))] };
}

export function systemLegend(systems: readonly GroupedSystem[]): LegendEntry[] {
  return systems.map(({ name, colour }) => ({
    label: name,
    style: { shape: 'square', size: 60, color: colour },
  }));
}
