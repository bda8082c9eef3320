import { cellText, type FindingsRow, filledColumns } from './table.js';

/** Matches code between backticks, or a sign that has a meaning in Markdown. */
const CODE_OR_SIGN =
  /(?<!`)(`+)(?!`).*?[^`]\1(?!`)|[\\*<[$~]|&(?=#?\w+;)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;

/** Escapes a text for Markdown, and puts it on one line. Code between backticks is not escaped, because the backslashes would show. */
export function escapeMarkdown(text: string): string {
  return text.replace(/\s+/g, ' ').replace(CODE_OR_SIGN, (match, isCode) => (isCode ? match : `\\${match}`));
}

export function markdownTable(rows: readonly FindingsRow[]): string {
  const escapeCell = (text: string) => escapeMarkdown(text).replaceAll('|', '\\|');
  const line = (cells: readonly string[]) => `| ${cells.map(escapeCell).join(' | ')} |`;
  const names = filledColumns(rows);
  return [
    line(names),
    line(names.map(() => '---')),
    ...rows.map((row) => line(names.map((name) => cellText(row[name]!)))),
  ].join('\n');
}
