/** The notes below a plot, which tell of values that cannot be seen. */
import { groupBy } from '../../common/group.js';
import { noteBelow } from '../../figures/parts/layout/axis.js';
import { contentWidth } from '../../figures/parts/layout/layout.js';
import { wrapPx } from '../../figures/parts/layout/wrap.js';
import { MIN_FONT_PX } from '../../figures/render/theme.js';
import { widthInPx } from '../../figures/render/width.js';
import { NOTES } from '../../vocabulary/notes.js';
import type { Columns, DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { numberOf, type PlotChannel, typeOf } from './encoding.js';
import { AXES, channelOptions, type PlotOptions } from './options.js';

/** Vega-Lite has no footnotes, so the notes are a title below the plot. They wrap, because a saved plot may be redrawn in a column. */
export function notesTitle(notes: readonly string[]): ReturnType<typeof noteBelow> {
  const maxPx = contentWidth(widthInPx('column'));
  return noteBelow(notes.flatMap((note) => wrapPx(note, MIN_FONT_PX, maxPx)));
}

export const outOf = (part: number, all: number) =>
  `${part.toLocaleString('en')} of ${all.toLocaleString('en')}`;

/** Vega leaves out a row without a number or a time. A missing name is drawn, as `null`. */
export function missingNotes(columns: Columns, options: PlotOptions<DataRow>, rows: DrawnRows): string[] {
  const notes = (['x', 'y', 'color'] as const).flatMap((name) => {
    const channel = rows[name];
    if (name === 'y' && options.mark === 'ecdf') return [];
    if (!channel || typeOf(channel, rows.values) === 'nominal') return [];
    const { field = '' } = channelOptions(options[name]!);
    const column = channel.aggregate ? rows.values.map((row) => row[channel.field]) : columns.get(field)!;
    const count = column.filter((value) => !Number.isFinite(numberOf(value ?? null))).length;
    const lack = channel.aggregate
      ? `groups without a ${channel.field}`
      : `rows without a value for ${field}`;
    return count === 0 ? [] : `Not drawn: ${outOf(count, column.length)} ${lack}.`;
  });
  return [...new Set(notes)];
}

const OUTAGE_COLUMNS = ['disruption_s', 'downtime_s', 'longest_gap_s', 'longest_down_s'];
/** With these, a trial does not measure the fault that it is named after. */
const SERIOUS_NOTES = [NOTES.leaderReplaced, NOTES.longRequests];

/** Names the rows whose values do not mean what they seem to. */
export function caveatNotes(columns: Columns, options: PlotOptions<DataRow>): string[] {
  const [notes = [], recovered] = [columns.get('note'), columns.get('recovered')];
  const caveats = SERIOUS_NOTES.flatMap((caveat) => {
    const count = notes.filter((note) => String(note).includes(caveat)).length;
    return count > 0 ? `In ${outOf(count, notes.length)} rows, ${caveat}: see the column note.` : [];
  });
  if (!AXES.some((axis) => OUTAGE_COLUMNS.includes(channelOptions(options[axis]).field ?? '')))
    return caveats;
  if (!recovered)
    return [...caveats, 'The outage of a run that did not recover is a lower bound: select recovered.'];
  const count = recovered.filter((value) => value === false).length;
  return count > 0
    ? [...caveats, `Lower bounds: ${outOf(count, recovered.length)} runs did not recover.`]
    : caveats;
}

export function cutOffNotes({ values, x, y }: DrawnRows, { mark }: PlotOptions<DataRow>): string[] {
  // a line is seen to go on beyond the part of x that was chosen
  const shown = mark === 'line' && !x.aggregate ? values.filter((row) => !isCutOff(x, row)) : values;
  const count = shown.filter((row) => isCutOff(x, row) || isCutOff(y, row)).length;
  return count === 0 || mark === 'ecdf' ? [] : [`Beyond the axes: ${outOf(count, shown.length)} values.`];
}

export function isCutOff({ field, domain }: PlotChannel, row: DataRow): boolean {
  return domain !== undefined && (numberOf(row[field]) < domain[0] || numberOf(row[field]) > domain[1]);
}

/** Groups the rows that are equal in these fields. */
export function equalIn(values: readonly DataRow[], fields: readonly string[]): DataRow[][] {
  return [...groupBy(values, (row) => JSON.stringify(fields.map((field) => row[field]))).values()];
}

/** Returns the rows that lie exactly below a row with another colour. `place` names the fields of both axes and the facets. */
export function coveredRows(
  values: readonly DataRow[],
  place: readonly string[],
  color?: PlotChannel,
): DataRow[] {
  if (!color) return [];
  const present = values.filter((row) => place.every((field) => row[field] !== null));
  return equalIn(present, place).flatMap((rows) =>
    rows.filter((row) => row[color.field] !== rows.at(-1)![color.field]),
  );
}

export function coveredNote(count: number, all: number): string {
  return `Hidden behind another colour: ${outOf(count, all)} values.`;
}
