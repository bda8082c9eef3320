import type { DataFrame, Series } from 'danfojs-node';
import type { Call } from './calls.js';

/** A frame, a Series or a single value, in the form that `answers.py` prints. */
export interface Answer {
  readonly labels: readonly unknown[];
  readonly columns: Readonly<Record<string, readonly unknown[]>>;
}

function cellOf(value: unknown): unknown {
  if (value instanceof Date) return `${value.getTime()}000000`;
  if (typeof value !== 'number') return value ?? null;
  return Number.isNaN(value) ? null : Number.isFinite(value) ? value : String(value);
}

export function answerOf(result: unknown): Answer {
  const table = result as DataFrame | Series | undefined;
  if (!table?.ndim) return { labels: [], columns: { value: [cellOf(result)] } };
  const [names, cells] =
    table.ndim === 1 ? [['series'], [table.values]] : [table.columns, table.getColumnData];
  const columns = names.map((name, i) => [name, (cells[i] as unknown[]).map(cellOf)]);
  return { labels: table.index.map(cellOf), columns: Object.fromEntries(columns) };
}

/** Whole numbers must be equal. Others may differ by rounding: the moving deviation of pandas is 1e-7 where it should be 0. */
function areClose(ours: unknown, theirs: unknown): boolean {
  if (typeof ours !== 'number' || typeof theirs !== 'number') return ours === theirs;
  if (Number.isInteger(ours) && Number.isInteger(theirs) && Math.abs(theirs) < 1e13) return ours === theirs;
  return Math.abs(ours - theirs) <= (ours === 0 ? 1e-5 : 1e-9 * Math.max(1, Math.abs(theirs)));
}

/** Describes the first difference. Returns undefined if there is none. Columns are found by their names. */
export function differenceOf(ours: Answer, theirs: Answer, same: Call['same']): string | undefined {
  const names = Object.keys(ours.columns);
  const theirNames = Object.keys(theirs.columns);
  if (String(names.toSorted()) !== String(theirNames.toSorted()))
    return `the columns are ${names}, and in pandas ${theirNames}`;
  const [ourRows, theirRows] = [rowsOf(ours, names, same), rowsOf(theirs, names, same)];
  if (ourRows.length !== theirRows.length)
    return `there are ${ourRows.length} rows, and in pandas ${theirRows.length}`;
  const row = ourRows.findIndex((cells, i) => cells.some((cell, j) => !areClose(cell, theirRows[i]![j])));
  if (row < 0) return undefined;
  return `row ${row} (label, ${names.join(', ')}) is ${JSON.stringify(ourRows[row])}, and in pandas ${JSON.stringify(theirRows[row])}`;
}

function rowsOf({ labels, columns }: Answer, names: readonly string[], same: Call['same']): unknown[][] {
  const length = Math.max(labels.length, ...names.map((name) => columns[name]!.length));
  const rows = Array.from({ length }, (_, row) => [
    same === 'rows' ? null : labels[row],
    ...names.map((name) => columns[name]![row]),
  ]);
  if (!same) return rows;
  const byText = rows.map((cells) => ({ cells, text: JSON.stringify(cells) }));
  return byText.sort((a, b) => (a.text < b.text ? -1 : 1)).map(({ cells }) => cells);
}
