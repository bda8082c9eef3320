// Which rows of a table are runs, and which of these failed.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { Columns } from './columns.js';
import type { Grid, GridRow } from './grid.js';
import { isResult } from './headings.js';
import { kindNamed, type Total, type TotalKind } from './run.js';
import { meansFailed } from './status.js';

/** The first cell of a row that a spreadsheet computes from the others. */
const SUM_ROW = /^(grand total|totals?|sum|average|mean|avg|median|std|stdd?ev)[:.]?$/i;

export function withoutSumRows(grid: Grid): Grid {
  const firstCell = ({ fields }: GridRow) =>
    grid.headings.map((heading) => fields[heading]).find(Boolean) ?? '';
  const beginsWithKind = grid.rows.every((row) => kindNamed(firstCell(row)));
  return { ...grid, rows: grid.rows.filter((row) => beginsWithKind || !SUM_ROW.test(firstCell(row))) };
}

/** A row with parameters but no numbers is a run that failed. A footnote, or an operation that a workload lacks, is none. */
export function isRun(
  { fields, hasGap }: GridRow,
  { measures, described, others, outages }: Columns,
): boolean {
  const cells = measures
    .filter(({ name }) => isResult(name) || name === 'count')
    .map(({ heading }) => fields[heading]);
  if (cells.some(Boolean) || outages.some((heading) => fields[heading])) return true;
  const measuredOthers = others.some(
    ({ name, isAmongResults }) => isAmongResults && Number(fields[name]) > 0,
  );
  if (described.kind || cells.includes(undefined) || measuredOthers) return false;
  const workers = fields[described.workers ?? ''];
  return workers
    ? /^[1-9]\d*$/.test(workers)
    : hasGap === true || Object.values(fields).filter(Boolean).length > 1;
}

export const isMarkedFailed = ({ fields }: GridRow, { status = '' }: Columns): boolean =>
  status !== '' && meansFailed(fields[status]);

/** The operation types that failed: the row's own if it has no totals, or else those whose columns have a word such as “crashed”. */
export function failedKindsIn(
  row: GridRow,
  columns: Columns,
  rowKind: TotalKind,
  totals: readonly Total[],
): TotalKind[] {
  if (totals.length === 0) return [rowKind];
  return columns.measures
    .filter(({ name, heading }) => isResult(name) && meansFailed(row.fields[heading]))
    .map(({ kind }) => kind)
    .filter((kind) => kind !== ANY_REQUEST && !totals.some((total) => total.kind === kind));
}
