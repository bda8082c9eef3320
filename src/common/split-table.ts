import { rowWidth } from './output.js';
import { textTable } from './table.js';

type Row = Readonly<Record<string, unknown>>;

const MIN_WRAP_WIDTH = 20;

/** Like `textTable`, but columns that do not fit the width continue in a table below, which repeats the first `keyCount` columns. */
export function splitTable(
  columns: readonly string[],
  rows: readonly Row[],
  { width = rowWidth(), keyCount = 1 } = {},
): string {
  if (width === Infinity) return textTable(columns, rows);
  const groups = [columns.slice(0, keyCount + 1)];
  for (const column of columns.slice(keyCount + 1)) {
    const last = groups.at(-1);
    if (last && tableWidth([...last, column], rows) <= width) last.push(column);
    else groups.push([...columns.slice(0, keyCount), column]);
  }
  return groups.map((group) => withLastColumnWrapped(group, rows, width)).join('\n');
}

function tableWidth(columns: readonly string[], rows: readonly Row[]): number {
  const lines = textTable(columns, rows).split('\n');
  return Math.max(...lines.map(({ length }) => length));
}

function withLastColumnWrapped(columns: readonly string[], rows: readonly Row[], width: number): string {
  const margin = tableWidth(columns.slice(0, -1), rows) + 2;
  const fittingWords = new RegExp(`\\S.{0,${Math.max(MIN_WRAP_WIDTH, width - margin) - 1}}(?= |$)|\\S+`, 'g');
  const wrap = (line: string) => {
    const parts = line.slice(margin).match(fittingWords) ?? [];
    return line.slice(0, margin) + parts.join(`\n${' '.repeat(margin)}`);
  };
  return textTable(columns, rows).replace(/.+/g, (line) => (line.length > width ? wrap(line) : line));
}
