// Displays rows or a frame as a compact table.

import { escapeHtml } from '../../common/html.js';
import { dateToJson } from '../../common/instants.js';
import { number } from '../../format/phrases.js';
import { isFrame, type TableLike, tableColumns, tableRows } from '../data/rows.js';
import { numberFormatter } from './digits.js';
import type { MimeBundle } from './display.js';

const MAX_ROWS = 50;
/** As in pandas. A table with more columns shows those that fit into a cell of the notebook. */
const MAX_COLUMNS = 20;
/** As in pandas, but a table with few columns may fill the line. */
const MAX_TEXT_LENGTH = 50;
/** The characters that fit into a cell in a window of 1,300 px, and those that the padding of a column takes. */
const LINE_LENGTH = 135;
const PADDING = 2;

/** What a row of the tidy tables is of, and what was measured. */
const MAIN_COLUMNS =
  /^(label|target_role|kind|trial|metric|throughput_per_s|(mean|p50|p99)_ms|mean|ratio|(ratio_)?ci_(low|high))$/;

/** These tell configurations apart, so they are as important where they vary. */
const SETUP_COLUMNS = /^(database|source|release|workers|rate|variant)$/;

interface Column {
  name: string;
  texts: string[];
  isNumeric: boolean;
}

export function tableBundle(table: TableLike): MimeBundle {
  const rows = tableRows(table, MAX_ROWS).slice(0, MAX_ROWS).map(withTimesInUtc);
  const total = isFrame(table) ? table.index.length : (table as readonly object[]).length;
  if (rows.length === 0) return { 'text/plain': 'no rows' };
  // a frame supplies its own column order, because its rows, as objects, list numeric keys first
  const names = [...tableColumns(isFrame(table) ? table : rows).keys()];
  const columns = names.map((name) => ({
    name,
    texts: formatColumn(rows.map((row) => row[name])),
    isNumeric: rows.some((row) => typeof row[name] === 'number'),
  }));
  const shown =
    columns.length > MAX_COLUMNS ? columnsThatFit(columns, varyingColumns(table, names)) : columns;
  const hidden = columns.filter((column) => !shown.includes(column)).map(({ name }) => name);

  const rowNote = total > MAX_ROWS ? `The first ${MAX_ROWS} of ${total.toLocaleString('en')} rows.` : '';
  const columnNote = hidden.length > 0 ? `Columns not shown: ${hidden.join(', ')}.` : '';
  const footnote = escapeHtml(`${rowNote} ${columnNote}`.trim());
  return {
    'text/html': htmlTable(shown, rows.length) + (footnote && `<p>${footnote}</p>`),
    'text/plain': `${plainTable(columns, rows.length)}${rowNote}`,
  };
}

/** Looks at all rows, because the first ones are often of one configuration. */
function varyingColumns(table: TableLike, names: readonly string[]): Set<string> {
  const columns = isFrame(table) ? tableColumns(table) : undefined;
  const varying = names.filter((name) => {
    const values = columns?.get(name) ?? tableRows(table).map((row) => row[name]);
    return values.some((value) => !Object.is(value, values[0]));
  });
  return new Set(varying);
}

/** Takes the main columns, and then others from both ends, as pandas does. Constant columns come late, and empty ones last. */
function columnsThatFit(columns: readonly Column[], varying: ReadonlySet<string>): Column[] {
  const isMain = ({ name }: Column) =>
    MAIN_COLUMNS.test(name) || (SETUP_COLUMNS.test(name) && varying.has(name));
  const distanceFromEnd = (index: number) => Math.min(index, columns.length - 1 - index);
  const rankOf = (column: Column) => {
    if (isMain(column)) return -1;
    const isEmpty = column.texts.every((text) => text === MISSING || text === 'NaN');
    if (isEmpty) return 2 * columns.length;
    return distanceFromEnd(columns.indexOf(column)) + (varying.has(column.name) ? 0 : columns.length);
  };
  const chosen = new Set<Column>();
  let length = 0;
  for (const column of columns.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const longestText = Math.min(MAX_TEXT_LENGTH, Math.max(...column.texts.map((text) => text.length)));
    const width = Math.max(column.name.length, longestText) + PADDING;
    if (chosen.size > 0 && !isMain(column) && length + width > LINE_LENGTH) continue;
    chosen.add(column);
    length += width;
  }
  return columns.filter((column) => chosen.has(column));
}

function plainTable(columns: readonly Column[], rowCount: number): string {
  const padded = columns.map(({ name, texts, isNumeric }) => {
    const width = Math.max(name.length, ...texts.map((text) => text.length));
    return [name, ...texts].map((text) => (isNumeric ? text.padStart(width) : text.padEnd(width)));
  });
  const lines = Array.from({ length: rowCount + 1 }, (_, line) =>
    padded.map((cells) => cells[line]).join('  '),
  );
  return lines.map((line) => `${line.trimEnd()}\n`).join('');
}

function htmlTable(columns: readonly Column[], rowCount: number): string {
  const maxLength = Math.max(MAX_TEXT_LENGTH, Math.floor(LINE_LENGTH / columns.length));
  // JupyterLab's style sheet wraps each cell, so the table's style would not do
  const styleOf = ({ isNumeric }: Column) => `text-align:${isNumeric ? 'right' : 'left'};white-space:nowrap`;
  const head = columns.map((column) => `<th style="${styleOf(column)}">${escapeHtml(column.name)}</th>`);
  const body = Array.from({ length: rowCount }, (_, row) => {
    const cells = columns.map((column) => htmlCell(column.texts[row] ?? '', styleOf(column), maxLength));
    return `<tr>${cells.join('')}</tr>`;
  });
  return `<table>\n<thead><tr>${head.join('')}</tr></thead>\n<tbody>\n${body.join('\n')}\n</tbody>\n</table>`;
}

/** A text that is cut appears whole under the mouse. */
function htmlCell(text: string, style: string, maxLength: number): string {
  const characters = [...text];
  if (characters.length <= maxLength) return `<td style="${style}">${escapeHtml(text)}</td>`;
  const start = characters.slice(0, maxLength - 1).join('');
  return `<td style="${style}" title="${escapeHtml(text)}">${escapeHtml(start)}…</td>`;
}

function withTimesInUtc(row: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(row).map(([name, value]) => [name, dateToJson(value)]));
}

const MISSING = '–';

function formatColumn(values: readonly unknown[]): string[] {
  const formatNumber = numberFormatter(values);
  return values.map((value) => (typeof value === 'number' ? formatNumber(value) : formatValue(value)));
}

/** Rounds a number for a sentence. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return MISSING;
  if (typeof value !== 'number') return String(dateToJson(value));
  return Number.isInteger(value) ? value.toLocaleString('en') : number(value);
}
