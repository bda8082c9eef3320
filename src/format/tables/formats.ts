// One table for the terminal, for Markdown and for LaTeX.

import { maxOf } from '../../common/extremes.js';
import { escapeLatex, footnoteMarks } from '../../common/latex.js';
import { TERMINAL_COLUMNS, textTable } from '../../common/table.js';
import { sumOf } from '../../results/core/interval.js';
import { escapeMarkdown, markdownTable } from './markdown.js';
import { cellText, type FindingsRow, filledColumns } from './table.js';

export interface CaptionedTable {
  /** Its label in LaTeX is `tab:NAME`. */
  name: string;
  caption: string;
  rows: readonly FindingsRow[];
  notes: readonly string[];
}

export const TABLE_FORMATS = {
  table: {
    table: terminalTable,
    remark: (text: string) => `${wrapColumns(text, TERMINAL_COLUMNS).join('\n')}\n`,
  },
  markdown: { table: captionedMarkdown, remark: (text: string) => `${escapeMarkdown(text)}\n` },
  latex: { table: latexTable, remark: (text: string) => `% ${text.replace(/\s+/g, ' ')}\n` },
};
export type TableFormat = keyof typeof TABLE_FORMATS;

/** What fits across both columns of a paper, and on one page, in `\footnotesize`. */
const [LATEX_COLUMNS, LATEX_LINES] = [110, 45];

function terminalTable({ caption, rows, notes }: CaptionedTable): string {
  const lines = (text: string) => TABLE_FORMATS.table.remark(text);
  return (
    lines(caption) +
    textTable(filledColumns(rows), fitRows(rows, TERMINAL_COLUMNS).flat()) +
    notes.map(lines).join('')
  );
}

function captionedMarkdown({ caption, rows, notes }: CaptionedTable): string {
  return `${[escapeMarkdown(caption), markdownTable(rows), ...notes.map(escapeMarkdown)].join('\n\n')}\n`;
}

/** A float cannot break across pages, so a long table becomes several. */
function latexTable({ name, caption, rows, notes }: CaptionedTable): string {
  const columns = filledColumns(rows);
  const isNumeric = (column: string, i: number) =>
    i > 0 && rows.some((row) => /^\d/.test(String(row[column])));
  const pages: string[][] = [];
  for (const lines of latexRows(rows, notes)) {
    const page = pages.at(-1);
    if (page && page.length + lines.length <= LATEX_LINES) page.push(...lines);
    else pages.push(lines);
  }
  const floats = pages.map((page, i) => [
    '\\begin{table*} % needs \\usepackage{booktabs}',
    `\\caption{${escapeLatex(caption)}${i > 0 ? ' (Continued.)' : ''}}`,
    `\\label{tab:${name}${i > 0 ? `-${i + 1}` : ''}}`,
    '\\centering\\footnotesize\\setlength{\\tabcolsep}{4pt}',
    `\\begin{tabular}{${columns.map((column, j) => (isNumeric(column, j) ? 'r' : 'l')).join('')}}`,
    '\\toprule',
    latexLine(columns),
    '\\midrule',
    ...page,
    '\\bottomrule',
    '\\end{tabular}',
    ...(i === pages.length - 1 && notes.length > 0
      ? [`\\par\\smallskip ${notes.map(latexNote).join('; ')}`]
      : []),
    '\\end{table*}',
  ]);
  return `${floats.flat().join('\n')}\n`;
}

/** Returns the lines of each row. The footnote marks that end its first cell, such as `[2] [1]`, become raised letters. */
function latexRows(rows: readonly FindingsRow[], notes: readonly string[]): string[][] {
  const columns = filledColumns(rows);
  const [labelColumn = ''] = columns;
  const labels = rows.map((row) => splitMarks(cellText(row[labelColumn] ?? null), notes));
  const unmarked = rows.map((row, i) => ({ ...row, [labelColumn]: labels[i]?.text ?? null }));
  return fitRows(unmarked, LATEX_COLUMNS).map((lines, i) => {
    const labelEnd = lines.findLast((line) => line[labelColumn]);
    return lines.map((line) => {
      const cells = columns.map((column) => cellText(line[column] ?? null));
      return latexLine(cells, line === labelEnd ? labels[i]?.footnotes : []);
    });
  });
}

function splitMarks(label: string, notes: readonly string[]): { text: string; footnotes: number[] } {
  const [, rest = '', mark] = /^(.*) \[(\d+)\]$/s.exec(label) ?? [];
  if (!mark || !notes.some((note) => note.startsWith(`[${mark}] `))) return { text: label, footnotes: [] };
  const { text, footnotes } = splitMarks(rest, notes);
  return { text, footnotes: [...footnotes, Number(mark) - 1].sort((a, b) => a - b) };
}

function latexLine([label = '', ...cells]: readonly string[], footnotes: readonly number[] = []): string {
  // after a line break, LaTeX would read [ or * as its argument
  const marked = escapeLatex(label).replace(/^[[*]/, '{$&}') + footnoteMarks(footnotes);
  return `${[marked, ...cells.map(escapeLatex)].join(' & ')} \\\\`;
}

function latexNote(note: string): string {
  return escapeLatex(note).replace(/^\[(\d+)\] /, (_, mark) => `${footnoteMarks([Number(mark) - 1])}\\,`);
}

/** Wraps the widest columns until the table has at most so many characters. Returns the lines of each row. */
export function fitRows(
  rows: readonly FindingsRow[],
  maxLength: number,
  unwrappedColumns: readonly string[] = [],
): FindingsRow[][] {
  const columns = filledColumns(rows).map((name) => ({
    name,
    width: maxOf([name.length, ...rows.map((row) => cellText(row[name] ?? null).length)]),
  }));
  while (sumOf(columns.map(({ width }) => width + 2)) - 2 > maxLength) {
    const [widest] = columns
      .filter(({ name, width }) => width > name.length && !unwrappedColumns.includes(name))
      .sort((a, b) => b.width - a.width);
    if (!widest) break;
    widest.width--;
  }
  return rows.map((row) => {
    const cells = columns.map(({ name, width }) => {
      const cell = row[name] ?? null;
      return { name, lines: typeof cell === 'string' ? wrapColumns(cell, width, '  ') : [cell] };
    });
    const length = Math.max(...cells.map(({ lines }) => lines.length));
    return Array.from({ length }, (_, i) =>
      Object.fromEntries(cells.map(({ name, lines }) => [name, i < lines.length ? (lines[i] ?? null) : ''])),
    );
  });
}

/** Breaks after a comma if there is one in the second half of the line, and otherwise at a space or after a hyphen. */
export function wrapColumns(text: string, width: number, indent = ''): string[] {
  if (text.length <= width) return [text];
  const afterComma = text.lastIndexOf(', ', width - 1) + 1;
  const space = indent && afterComma > width / 2 ? afterComma : text.lastIndexOf(' ', width);
  const afterHyphen = /^.*\p{L}-/u.exec(text.slice(0, width))?.[0].length;
  const end = space > indent.length ? space : (afterHyphen ?? Math.max(width, indent.length + 1));
  return [text.slice(0, end), ...wrapColumns(indent + text.slice(end).trimStart(), width, indent)];
}
