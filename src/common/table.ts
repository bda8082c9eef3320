import { maxOf } from './extremes.js';

export const TERMINAL_COLUMNS = 100;

/** Formats a table for the terminal. Numeric columns are right-aligned. Numbers other than integers get `decimals` decimal places. */
export function textTable<R extends object>(
  columns: readonly (keyof R & string)[],
  rows: readonly R[],
  decimals = 3,
): string {
  const body = rows.map((row) => columns.map((name) => formatCell(row[name], decimals)));
  const cells = [columns as readonly string[], ...body];
  const widths = columns.map((_, i) => maxOf(cells.map((line) => line[i]!.length)));
  const isNumeric = columns.map((name) => rows.some((row) => typeof row[name] === 'number'));
  const lines = cells.map((line) =>
    line.map((text, i) => (isNumeric[i] ? text.padStart(widths[i]!) : text.padEnd(widths[i]!))).join('  '),
  );
  return `${lines.map((line) => line.trimEnd()).join('\n')}\n`;
}

function formatCell(value: unknown, decimals: number): string {
  if (value === null || value === undefined) return '–';
  if (typeof value !== 'number' || Number.isInteger(value)) return String(value);
  return value.toFixed(decimals);
}
