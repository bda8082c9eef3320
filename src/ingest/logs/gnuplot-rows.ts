// Turns the lines of a table for gnuplot into tab-separated rows.

import { UserError } from '../../common/errors.js';

/** The heading of the added column that names the block of each row. */
export const DATA_BLOCK = 'data_block';

export interface GnuplotFormat {
  /** What separates cells: one tab, any white space, or more than one space. */
  gap: 'tab' | 'blanks' | 'wide';
  width: number;
  /** Undefined without a header. */
  names?: readonly string[];
  /** The comments and titles above the table. */
  linesAbove: readonly string[];
  /** Whether only blank lines tell it from an ordinary table. */
  isPlain: boolean;
}

/**
 * Returns a function that converts each line in turn, from the header on. Rows get their block as a last cell. Other lines become empty,
 * so that line numbers stay right. The function throws a UserError if a line does not fit the header.
 */
export function rowConverter(path: string, format: GnuplotFormat): (line: string) => string {
  const { gap, width, names, linesAbove } = format;
  const blocks = new Blocks(linesAbove.filter(isComment).map(commentText).findLast(Boolean));
  let lineNo = linesAbove.length;
  const problem = (text: string) => new UserError(`${path}, line ${lineNo}: ${text}`);

  function skip(line: string): string {
    const headings = headingsIn(line, width);
    const isHeader = names !== undefined && headings?.[0] === names[0];
    if (isHeader && headings?.join() !== names.join())
      throw problem(`this block has other columns than ${names.join(', ')}. Give it a file of its own`);
    const isDisabledRow = cellsOf(commentText(line), gap).filter(isNumeric).length > width / 2;
    if (!line.trim()) blocks.addBlankLine();
    else if (!isDisabledRow) blocks.addComment(isHeader ? '' : commentText(line));
    return '';
  }

  return (line) => {
    lineNo++;
    if (names && lineNo === linesAbove.length + 1) return [...names, DATA_BLOCK].join('\t');
    if (!line.trim() || isComment(line)) return skip(line);
    const cells = cellsOf(line, gap);
    if (unquoted(cells[0] ?? '') === names?.[0] && !cells.some(isNumeric)) return skip(line);
    if (gap === 'tab' ? cells.slice(width).some(Boolean) : cells.length !== width)
      throw problem(
        `expected ${width} values, received ${cells.length}. Write NaN for a missing value, and put text with spaces in quotes`,
      );
    const values = Array.from({ length: width }, (_, i) => (cells[i] === '?' ? 'NaN' : cells[i]));
    return `${values.join('\t')}\t${blocks.nameOfRow(Number(cells[0]))}`;
  };
}

/** Converts a whole log. A last line that is cut off keeps too few cells, by which the reader knows it. */
export async function* convertedLog(chunks: AsyncIterable<string>, path: string, format: GnuplotFormat) {
  const convert = rowConverter(path, format);
  let rest = '';
  for await (const chunk of chunks) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    yield lines.map((line) => `${convert(line)}\n`).join('');
  }
  const isCutOff = !isComment(rest) && cellsOf(rest, format.gap).length < format.width;
  yield isCutOff ? rest.trim() : convert(rest);
}

/** A block is named by the comment above it, or else by its number. */
class Blocks {
  private readonly names = new Set<string>();
  private name = '';
  private firstX = Number.NaN;
  private blankLines = 0;

  constructor(private comment: string | undefined) {}

  addBlankLine(): void {
    this.blankLines++;
  }

  addComment(text: string): void {
    this.comment = text || (this.comment ?? '');
  }

  /** @param x the row's first cell */
  nameOfRow(x: number): string {
    if (this.beginsBlock(x)) {
      const number = this.names.size + 1;
      const label = this.comment?.replace(/["\s]+/g, ' ').trim() || String(number);
      this.name = this.names.has(label) ? `${label} (${number})` : label;
      this.names.add(this.name);
      this.firstX = x;
    }
    this.blankLines = 0;
    this.comment = undefined;
    return this.name;
  }

  /** One blank line or a comment may only mark a place in a curve. */
  private beginsBlock(x: number): boolean {
    if (this.names.size === 0 || this.blankLines > 1 || (this.blankLines > 0 && this.comment)) return true;
    const continuesCurve = x > this.firstX;
    return (this.blankLines > 0 || this.comment !== undefined) && !continuesCurve;
  }
}

/** A rule below the header, and a quoted title above a block, count too. A spreadsheet's error such as `#REF!` does not. */
export const isComment = (line: string): boolean =>
  /^\s*(#(?!N\/A|[A-Z/0]+[!?])|[-=]{3}[-=+\s]*$|"[^"]*"\s*$)/.test(line);

const commentText = (line: string): string => line.replace(/^[\s#=-]+|[\s#=-]+$/g, '');

export const unquoted = (cell: string): string => cell.replace(/^"(.*)"$/, '$1');

/** A number or a time. */
export const isNumeric = (cell: string): boolean => /^[-+]?\.?\d[-+\d.,:/eTZ ]*$/i.test(cell);

const WIDE_GAP = /\s{2,}|\t/;
const WORD_OR_DATE = /"[^"]*"|\d{4}-\d\d-\d\d \d\d:\S+|\S+/g;
const WORD_WITH_UNIT = /"[^"]*"|\S+( [([][^)\]]*[)\]])?/g;

export function cellsOf(line: string, gap: GnuplotFormat['gap']): string[] {
  if (gap === 'tab') return line.split('\t').map((cell) => cell.trim());
  const text = line.replace(/\s#\s[^"]*$/, '').trim();
  return gap === 'wide' ? text.split(WIDE_GAP) : (text.match(WORD_OR_DATE) ?? []);
}

const SENTENCE_WORD = /^(vs\.?|versus|of|for|the|and|with|by|over|under|per|in|on)$|:$|^[-=]$/i;

/** Undefined unless the line has exactly `width` names. */
export function headingsIn(line: string, width: number): string[] | undefined {
  const text = line.replace(/^\s*#+\s*((columns?|fields|format|legend|header):)?/i, '').trim();
  const words = text.includes('\t') ? [] : (text.match(WORD_WITH_UNIT) ?? []);
  const names = [text.split(/\s*[,|]\s*/), text.split(/\s*\t\s*/), text.split(WIDE_GAP), words]
    .find(({ length }) => length === width)
    ?.map((name) => unquoted(name).replace(/^\d+:\s*(?=\p{L})/u, ''));
  if (!names || names.some((name) => SENTENCE_WORD.test(name) || isNumeric(name))) return undefined;
  return names.some((name) => /\p{L}/u.test(name)) ? names : undefined;
}
