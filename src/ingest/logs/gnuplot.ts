// Recognises a table for gnuplot: columns aligned with white space, comments, a header after `#` or none, and blocks of rows.

import { groupBy } from '../../common/group.js';
import { descriptionIn, measureIn } from '../totals/headings.js';
import { findVagueTime, unitIn } from './column-names.js';
import { cellsOf, type GnuplotFormat, headingsIn, isComment, isNumeric, unquoted } from './gnuplot-rows.js';
import { EXAMPLE_ROWS, type Head } from './head.js';
import type { Table } from './table.js';

interface Body extends Pick<GnuplotFormat, 'gap' | 'width'> {
  /** The index of its first line. */
  start: number;
  rows: string[];
}

interface Header {
  index: number;
  names: string[];
}

const GAPS = ['tab', 'blanks', 'wide'] as const;

const isContent = (line: string): boolean => line.trim() !== '' && !isComment(line);

/** Undefined if the text is no such table, or can be read as CSV. */
export function gnuplotTable(head: Head, hasHeader: boolean): Table | undefined {
  for (const gap of GAPS) {
    const body = bodyOf(head.lines, gap);
    if (!body) continue;
    const above = head.lines.slice(0, body.start);
    const header = headerAmong(above, body.width) ?? shortHeaderAmong(above, body);
    if (fitsCommas(head, header, body)) return undefined;
    if (header || (!hasHeader && !above.some(isContent))) return tableOf(head, body, header, hasHeader);
    if (gap === 'tab' && hasUnnamedColumn(above.at(-1) ?? '', body)) return undefined;
  }
  return undefined;
}

/** A date with a blank, as in `10:00:00 +0000,100`, makes a line of CSV look like two aligned cells. */
function fitsCommas({ lines }: Head, header: Header | undefined, { rows, width }: Body): boolean {
  if (!header) return false;
  return [lines[header.index] ?? '', ...rows].every((line) => line.split(',').length === width);
}

/** Finds the rows: most lines must have a number, and equally many cells. */
function bodyOf(lines: readonly string[], gap: Body['gap']): Body | undefined {
  const content = lines.filter(isContent).slice(0, EXAMPLE_ROWS);
  const numeric = content.filter((line) => cellsOf(line, gap).some(isNumeric));
  const byWidth = groupBy(numeric, (line) => cellsOf(line, gap).length);
  const [width = 0, rows = []] = [...byWidth].sort((a, b) => b[1].length - a[1].length)[0] ?? [];
  const [first = ''] = rows;
  if (width < 2 || rows.length < (content.length - content.indexOf(first)) / 2) return undefined;
  const hasOpenQuote = content.some((line) => line.split('"').length % 2 === 0);
  const isCsv =
    gap !== 'tab' &&
    /[;|]|\D,|,\D|\/\d{2,4} [\d:]+,/.test(
      cellsOf(first, gap)
        .join(' ')
        .replace(/"[^"]*"/g, ''),
    );
  const isPadded = gap === 'tab' && byWidth.size > 1 && haveEquallyManyValues(numeric);
  return hasOpenQuote || isCsv || isPadded ? undefined : { gap, width, rows, start: lines.indexOf(first) };
}

const haveEquallyManyValues = (rows: readonly string[]): boolean =>
  new Set(rows.map((row) => cellsOf(row, 'wide').length)).size === 1;

/** Of several comments that fit, the header is the last one with the most known names. */
function headerAmong(above: readonly string[], width: number): Header | undefined {
  const lastContent = above.findLastIndex(isContent);
  const headers = above.flatMap((line, index) => {
    const names = index >= lastContent ? headingsIn(line, width) : undefined;
    return names ? [{ index, names }] : [];
  });
  const countKnown = ({ names }: Header) =>
    names.filter(
      (name) => measureIn(name) ?? descriptionIn(name) ?? unitIn(name) ?? findVagueTime([name]) === 0,
    ).length;
  return headers.sort((a, b) => countKnown(a) - countKnown(b)).at(-1);
}

/** A comment may name only the numbers, and not a date or remark at the end of each row. That column keeps its number. */
function shortHeaderAmong(above: readonly string[], { width, gap, rows }: Body): Header | undefined {
  const endsInText = rows.every((row) => Number.isNaN(Number(cellsOf(row, gap).at(-1)?.replace(',', '.'))));
  const hasSpacedCell = rows.some((row) => cellsOf(row, 'wide').length === width - 1);
  const header = endsInText && !hasSpacedCell && width > 2 ? headerAmong(above, width - 1) : undefined;
  if (!header || !isComment(above[header.index] ?? '')) return undefined;
  return { ...header, names: [...header.names, String(width)] };
}

/** Such as the index that pandas writes. */
function hasUnnamedColumn(header: string, { width, rows: [first = ''] }: Body): boolean {
  const names = cellsOf(header, 'tab');
  const cells = cellsOf(first, 'tab');
  return names.length === width && names[0] === '' && cells[0] !== '';
}

function tableOf(
  { path, lines }: Head,
  body: Body,
  header: Header | undefined,
  usesNames: boolean,
): Table | undefined {
  const { gap, width } = body;
  const titleLines = header?.index ?? body.start;
  const own = lines.slice(titleLines, lines.findLastIndex((line) => line.trim() !== '') + 1);
  const content = own.filter(isContent);
  const separator = gap === 'tab' ? '\t' : ' ';
  const isDelimited = (line: string) => line.replace(/"[^"]*"/g, 'x').split(separator).length === width;
  const isCsvHeader = header
    ? usesNames && (gap === 'tab' || isSpacedHeader(own[0] ?? ''))
    : titleLines === 0;
  const isPlain = isCsvHeader && !own.some(isComment) && [own[0] ?? '', ...body.rows].every(isDelimited);
  const repeatsHeader = header !== undefined && own.lastIndexOf(own[0] ?? '') > 0;
  const hasBlocks = content.length < own.length && content.every(isDelimited) && !repeatsHeader;
  if (isPlain && !hasBlocks) return undefined;
  const gnuplot = { gap, width, names: header?.names, linesAbove: lines.slice(0, titleLines), isPlain };
  const rows = body.rows.map((row) => cellsOf(row, gap).map(unquoted));
  return {
    path,
    titleLines,
    source: { format: 'csv', separator: '\t', quote: '"', width, hasHeader: header !== undefined, gnuplot },
    columns: Array.from({ length: width }, (_, i) => ({
      name: (usesNames && header?.names[i]) || String(i + 1),
      sql: `c${i}`,
      examples: rows.map((row) => row[i] ?? '').filter(Boolean),
    })),
  };
}

/** Single spaces only separate names that look like a program's, or else any sentence would be a header. */
export const isSpacedHeader = (line: string): boolean => /^\w+( \w+)+$|^"[^"]+"( "[^"]+")+$/.test(line);
