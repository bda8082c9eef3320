import { escapeFormulas } from './formulas.js';

/** Formats rows as CSV with a header and LF line ends. Null is written as an empty field, and an empty string is written as `""`. */
export function csv(columns: readonly string[], rows: readonly object[]): string {
  const lines = rows.map((row) => csvLine(columns.map((name) => (row as Record<string, unknown>)[name])));
  return `${[csvLine(columns), ...lines].join('\n')}\n`;
}

/** Like {@link csv}, for a file that people open in a spreadsheet: text that looks like a formula gets an apostrophe before it. */
export function spreadsheetCsv(columns: readonly string[], rows: readonly object[]): string {
  return escapeFormulas(csv(columns, rows));
}

export function csvLine(values: readonly unknown[], separator = ','): string {
  return values.map((value) => csvField(value, separator)).join(separator);
}

function csvField(value: unknown, separator: string): string {
  if (value === null || value === undefined) return '';
  const text = value instanceof Date ? value.toISOString() : String(value);
  const needsQuotes = text === '' || text.includes(separator) || /["\r\n]|^\s|\s$/.test(text);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}
