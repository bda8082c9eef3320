/** Formats rows as CSV with a header. Null becomes an empty field, and an empty string `""`. Numbers are not rounded. Lines end in LF. */
export function csv(columns: readonly string[], rows: readonly object[]): string {
  const cells = rows.map((row) => columns.map((name) => (row as Record<string, unknown>)[name]));
  return [columns, ...cells].map((line) => `${csvLine(line)}\n`).join('');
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
