// Which rows of a table are runs, and which of these failed.

import { UserError } from '../../common/errors.js';
import { plainName } from '../logs/column-names.js';
import { FALSE_WORDS, TRUE_WORDS } from '../logs/meanings.js';
import type { Told } from '../logs/options.js';
import { shellWord } from '../logs/shell-word.js';
import { isResult } from '../totals/headings.js';
import { kindNamed } from '../totals/run.js';
import { meansFailed, meansSucceeded } from '../totals/status.js';
import { type Cells, type Column, keepRows, placeOf, rowsOf, textAt } from './cells.js';
import { option } from './questions.js';
import { STATUS } from './roles.js';
import type { RunColumns } from './run-columns.js';

/** The first cell of a row that a spreadsheet computes from the others. */
const SUM_ROW = /^(grand total|totals?|sum|average|mean|avg|median|std|stdd?ev)[:.]?$/i;
/** The start of a footnote, which may continue in the next cells. A star or a bare `source` may be the name of a run. */
const NOTE = /^(notes?|sources?):/i;

/** Returns the lines that it removes. */
export function removeSumRows(table: Cells): number[] {
  const firstCell = (row: number) => table.columns.find(({ cells }) => cells[row])?.cells[row] ?? '';
  if (rowsOf(table).every((row) => kindNamed(firstCell(row)))) return [];
  return keepRows(table, (row) => !SUM_ROW.test(firstCell(row)));
}

/** A row with parameters but no numbers is a run that failed. A footnote, or an operation that a workload lacks, is none. */
export function isRun(
  table: Cells,
  { measures, described, extras, leading }: RunColumns,
  row: number,
): boolean {
  const results = measures.filter(({ role }) => isResult(role) || /count|_s$/.test(role));
  if (results.some(({ column }) => textAt(column, row))) return true;
  const filledCells = table.columns.filter(({ cells }) => cells[row]).length;
  const { trial, run_id, status, kind, workers } = described;
  if (filledCells > 1 && [trial, run_id, status].some((column) => textAt(column, row))) return true;
  const hasOtherResults = extras.some((column) => !leading.includes(column) && Number(column.cells[row]) > 0);
  if (kind || hasOtherResults || table.isReshaped) return false;
  if (table.hasRecords && !results.some(({ column }) => column.cells[row]) && !workers) return false;
  if (textAt(workers, row)) return /^[1-9]\d*$/.test(textAt(workers, row));
  return filledCells > 1 && !isFootnote(table, row, described.note);
}

/** In the column of notes, such a text is about the run in its row. A row that repeats another's cell, such as its fault, is a run too. */
function isFootnote({ columns }: Cells, row: number, notes: Column | undefined): boolean {
  const filled = columns.filter((column) => textAt(column, row));
  const [first] = filled;
  const isRepeated = ({ cells }: Column) => cells.some((cell, other) => other !== row && cell === cells[row]);
  // several footnotes may begin with a bare `Note:`
  const names = filled.filter((column) => !textAt(column, row).endsWith(':'));
  return first !== notes && NOTE.test(textAt(first, row)) && !names.some(isRepeated);
}

/** Whether a status, or a word in place of a result, says that a run failed. */
export function reportsFailure({ columns }: Cells): boolean {
  const mayReport = ({ heading }: Column) => STATUS.test(plainName(heading)) || isResult(heading);
  return columns.filter(mayReport).some(({ cells }) => cells.some(meansFailed));
}

/** Returns `ok`, `failed`, or the row's own word for its failure. @throws UserError if the word is not known */
export function statusAt(table: Cells, status: Column, row: number, { values }: Told): string {
  const word = textAt(status, row).toLowerCase();
  const isFlag = /success|succeeded|ok|valid|completed/.test(plainName(status.heading));
  const succeeded =
    values.ok?.includes(word) ?? (meansSucceeded(word) || (isFlag && TRUE_WORDS.includes(word)));
  if (word === '' || (succeeded && !values.fail?.includes(word))) return 'ok';
  if (meansFailed(word)) return word;
  if (values.ok ?? values.fail?.includes(word) ?? (isFlag && FALSE_WORDS.includes(word))) return 'failed';
  const success = status.cells.find(meansSucceeded)?.toLowerCase() ?? word;
  const advice =
    isFlag && Number(word) > 1
      ? `If it counts the successful requests, add ${option('count', status.heading)}`
      : `Name all values that mean success, as in --values ${shellWord(`ok=${success}`)}`;
  throw new UserError(
    `${placeOf(table, row, status.heading)}: expected a status such as ok or failed, received ${JSON.stringify(word)}. ${advice}. If the column is no status, add ${option('ignore', status.heading)}`,
  );
}
