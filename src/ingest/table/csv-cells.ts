// Divides the lines of a text table into cells.

import { basename, dirname } from 'node:path';
import { parse } from 'csv-parse/sync';
import { rethrowBugs } from '../../common/environment-error.js';
import { UserError } from '../../common/errors.js';
import { trueText } from '../../dataset/csv-file.js';
import { DATA_BLOCK, rowConverter } from '../logs/gnuplot-rows.js';
import type { Table } from '../logs/table.js';
import { isResult } from '../totals/headings.js';
import { type Cells, type Column, cleaned } from './cells.js';

interface Line {
  line: number;
  cells: string[];
}

/** @param lines those of the file, or its first ones
 * @param isSample whether to leave out a line that does not fit. The last one of a log may be cut off */
export function csvCells(
  { path, source, titleLines, columns }: Table,
  lines: readonly string[],
  isSample: boolean,
): Cells {
  if (source.format !== 'csv') throw new Error(`not a text table: ${path}`);
  const { separator, hasHeader, gnuplot, width } = source;
  const header = columns.slice(0, width).map(({ name }) => cleaned(name));
  if (gnuplot) header.push(DATA_BLOCK);
  const convert = gnuplot ? rowConverter(path, gnuplot) : String;
  const table = lines.slice(titleLines).map((line) => (isSample ? orEmpty(convert, line) : convert(line)));
  const body = table.slice(Number(hasHeader));
  const rows = splitLines(path, body, separator, titleLines + Number(hasHeader), isSample).filter(
    ({ line, cells }) => {
      const isComment = cells[0]?.startsWith('#') && cells.length !== header.length;
      // a file with a header may lie among files whose columns are told by their numbers
      const isHeader = !hasHeader && line === 1 && cells.some(isResult) && !cells.some(Number);
      const isFiller = cells.every((cell, i) => /^[-=+:]*$/.test(cell) || (hasHeader && cell === header[i]));
      return !isComment && !isHeader && !isFiller;
    },
  );
  // R's write.table has no heading above its row names
  const hasRowNames = body[0]?.startsWith('"') || (separator !== ',' && rows[0]?.cells[0] === '1');
  if (hasRowNames && rows.every(({ cells }) => cells.length === header.length + 1 && cells.at(-1)))
    header.unshift('');

  const trueCell = (cell = '') =>
    cell.startsWith("'") ? trueText(dirname(path), basename(path), cell) : cell;
  const all = header.map((heading, i) => ({ heading, cells: rows.map(({ cells }) => trueCell(cells[i])) }));
  if (all[0]?.heading === '' && !isRowIndex(all[0])) all[0].heading = 'row_name';
  const isOnlyBlock = ({ heading, cells }: Column) => heading === DATA_BLOCK && cells[0] === cells.at(-1);
  const overlong = rows.filter(({ cells }) => cells.findLastIndex(Boolean) >= header.length);
  return {
    path,
    separator,
    columns: all.filter((column) => column.heading && !isOnlyBlock(column)),
    lines: rows.map(({ line }) => line),
    hasPlainBlocks: gnuplot?.isPlain,
    overlongLines: overlong.map(({ line }) => line),
  };
}

function orEmpty(convert: (line: string) => string, line: string): string {
  try {
    return convert(line);
  } catch (error) {
    rethrowBugs(error);
    return '';
  }
}

/** The parser is many times slower than a split, and is only needed for quotes around more than a word. */
function splitLines(
  path: string,
  lines: readonly string[],
  delimiter: string,
  linesAbove: number,
  isSample: boolean,
): Line[] {
  const plain = lines.map((line) =>
    line.includes('"') ? line.replace(/(?<!")"([\w.:+-]+)"(?!")/g, '$1') : line,
  );
  if (!plain.some((line) => line.includes('"')))
    return plain.map((line, i) => ({ line: linesAbove + i + 1, cells: line.split(delimiter).map(cleaned) }));
  const options = {
    delimiter,
    info: true,
    relax_column_count: true,
    relax_quotes: true,
    skip_records_with_error: isSample,
  };
  try {
    const records = parse(lines.join('\n'), { ...options, trim: delimiter.trim() !== '' });
    return (records as unknown as { record: string[]; info: { lines: number } }[]).map(
      ({ record, info }) => ({
        line: linesAbove + info.lines,
        cells: record.map(cleaned),
      }),
    );
  } catch (cause) {
    throw new UserError(`${path}: not a CSV file: ${(cause as Error).message}`, { cause });
  }
}

/** An unnamed first column may also have the names of systems, or a parameter such as 1, 4, 16. */
function isRowIndex({ cells }: Column): boolean {
  const numbers = cells.map(Number);
  const doubles = numbers.every((number, i) => number > 0 && number >= 2 * (numbers[i - 1] ?? 0));
  return numbers.every(Number.isInteger) && !(doubles && numbers.length > 2);
}
