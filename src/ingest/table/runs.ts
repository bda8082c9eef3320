// Reads a table with a row for each run. Its generated query gives rows like those of a user's query.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { toRows } from '../../dataset/columns.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Told } from '../logs/options.js';
import type { QueryRow } from '../query/settings.js';
import { hasResult, totalsOf } from '../query/totals.js';
import { trialNumberIn } from '../totals/fault-words.js';
import { isResult } from '../totals/headings.js';
import {
  isSumRedundant,
  type TableContent,
  type TotalKind,
  type TotalsRun,
  withoutSum,
} from '../totals/run.js';
import { meansFailed } from '../totals/status.js';
import {
  type Cells,
  type Column,
  isNumeric,
  keepRows,
  placeOf,
  requireRegularRows,
  rowsOf,
  textAt,
} from './cells.js';
import { isChosen } from './chosen.js';
import { describer, factName, operationsOf, requireBaseline } from './description.js';
import { fillMergedCells } from './merged-cells.js';
import { columnUseOf } from './roles.js';
import { type RunColumns, runColumnsOf } from './run-columns.js';
import { requireClearColumns, requirePossibleNumbers } from './run-doubts.js';
import { isRun, removeSumRows, reportsFailure, statusAt } from './run-rows.js';
import { selectRuns } from './run-select.js';
import { Selection } from './select.js';

export async function readRuns(table: Cells, told: Told): Promise<TableContent> {
  requireRegularRows(table);
  if (table.hasPlainBlocks) table.columns = table.columns.filter(({ heading }) => heading !== DATA_BLOCK);
  const sumLines = removeSumRows(table);
  const columns = runColumnsOf(table, told);
  const leftOut = [...sumLines, ...keepRows(table, (row) => isRun(table, columns, row))];
  const filled = fillMergedCells(table, columns, columns.leading);
  requireClearColumns(table, columns, told);
  requireBaseline(table, columns, told);

  const runs = table.lines.length > 0 ? await runsOf(table, columns, told) : [];
  // a file may have only one run, which failed
  if (runs.every(({ totals, outage }) => totals.length === 0 && !outage) && !reportsFailure(table))
    throw new UserError(`${table.path} has no row with a throughput or a latency`);
  const isSumTold = columns.measures.some(
    ({ kind, role, isTold }) => isTold && kind === ANY_REQUEST && isResult(role),
  );
  if (!isSumTold && !columns.described.setting && runs.every(hasRedundantSum))
    for (const run of runs) run.totals = withoutSum(run.totals);

  const notes = [
    filled.length > 0 && `empty cells are read as merged with the cell above, in ${filled.join(', ')}`,
    leftOut.length > 0 &&
      `left out these lines, which have no throughput or latency, or sum up others: ${leftOut.sort((a, b) => a - b).join(', ')}`,
  ].filter((note) => note !== false);
  return { runs, notes, columns: columnUseOf(columns, columns.ignored) };
}

function hasRedundantSum({ totals }: TotalsRun): boolean {
  const [sum, part] = [
    totals.find(({ kind }) => kind === ANY_REQUEST),
    totals.find(({ kind }) => kind !== ANY_REQUEST),
  ];
  const hasOwnPercentile = PERCENTILE_COLUMNS.some((name) => sum?.[name] != null && part?.[name] == null);
  return isSumRedundant(totals) && !hasOwnPercentile && !(sum?.failed_per_s && part?.failed_per_s === null);
}

async function runsOf(table: Cells, columns: RunColumns, told: Told): Promise<TotalsRun[]> {
  const { described, extras, leading, statistics, parameters, toldRoles } = columns;
  const selection = new Selection(
    table,
    columns.measures.map(({ column }) => column),
  );
  const further = [...extras, ...statistics].filter(isNumeric);
  const select = selectRuns(table, selection, columns.measures, further, told);
  const byRow = groupBy(toRows<QueryRow>(await selection.run(select, null)), (part) => part['row_no']);
  const operations = operationsOf(table, columns, told);
  const partsOf = (row: number) =>
    standardRows(table, columns, byRow.get(row) ?? [], operations.kindAt(row), told);

  const { settingsAt, factsAt } = describer(table, columns, told, selection.hasDecimalComma);
  const chosen =
    parameters ?? (described.setting ? [] : leading.filter(({ cells }) => isChosen(cells, true)));
  const groups = joinOperations(table, columns, chosen, operations.factAt);
  const ids = groups.map(([first = 0]) => textAt(described.run_id, first));
  const hasIds = ids.every(Boolean) && new Set(ids).size === groups.length;
  const numbering = described.trial ?? described.run_id ?? described.block;
  const open = parameters ? [] : extras;
  return groups.map((rows, i) => {
    const [first = 0] = rows;
    const parts = rows.flatMap(partsOf);
    if (new Set(parts.map(({ kind }) => kind)).size < parts.length)
      throw new UserError(
        `${placeOf(table, first, described.kind?.heading ?? 'kind')}: both this column and the headings tell reads from writes. Add --columns kind=none`,
      );
    const measured = totalsOf(parts);
    const furtherResults = parts.flatMap((part) =>
      further.flatMap(({ heading }, index) => {
        const value = part[`further_${index}`];
        return Number.isFinite(value)
          ? { kind: part['kind'] as TotalKind, name: factName(heading), value: Number(value) }
          : [];
      }),
    );
    return {
      ...measured,
      runName: hasIds ? ids[i] : `line-${table.lines[first]}`,
      furtherResults,
      settings: settingsAt(first, { ...factsAt(parameters ?? [], first), ...operations.factAt(first) }),
      trialName: textAt(numbering, first),
      trial: trialNumberIn(textAt(described.trial, first)),
      extras: described.setting
        ? undefined
        : {
            leading: factsAt(
              open.filter((column) => leading.includes(column)),
              first,
            ),
            trailing: factsAt(
              open.filter((column) => !leading.includes(column)),
              first,
            ),
          },
      isUnnumbered: !numbering && !toldRoles.includes('workers'),
    };
  });
}

/** Completes the query's rows for one row of the table. An operation type without a result has only failed if a word says so. */
function standardRows(
  table: Cells,
  columns: RunColumns,
  parts: readonly QueryRow[],
  rowKind: TotalKind,
  told: Told,
): QueryRow[] {
  const { described, measures } = columns;
  const row = Number(parts[0]?.['row_no']);
  const status = described.status ? statusAt(table, described.status, row, told) : 'ok';
  if (status === 'ok') for (const part of parts) requirePossibleNumbers(table, columns, part);
  const saysFailed = (part: QueryRow) =>
    measures.some(
      ({ kind, role, column }) => kind === part['kind'] && isResult(role) && meansFailed(column.cells[row]),
    );
  const stated = parts.filter((part) => hasResult(part) || saysFailed(part));
  const all = stated.length > 0 ? stated : [{ ...parts[0], kind: ANY_REQUEST }];
  return all.map((part) => ({
    ...part,
    kind: part['kind'] === ANY_REQUEST ? rowKind : String(part['kind']),
    status,
    note: textAt(described.note, row) || null,
  }));
}

/** Returns the rows of each run: the row of its reads goes with that of its writes. */
function joinOperations(
  table: Cells,
  { described }: RunColumns,
  parameters: readonly Column[],
  factAt: (row: number) => object,
): number[][] {
  const { kind, note, status, baseline, ...describing } = described;
  if (!kind) return rowsOf(table).map((row) => [row]);
  const keys = [...Object.values(describing), ...parameters];
  const counts = new Map<string, number>();
  const groups = groupBy(rowsOf(table), (row) => {
    const key = JSON.stringify([...keys.map((column) => textAt(column, row).toLowerCase()), factAt(row)]);
    const keyOfKind = `${key} ${textAt(kind, row).toLowerCase()}`;
    counts.set(keyOfKind, (counts.get(keyOfKind) ?? 0) + 1);
    return `${key} ${counts.get(keyOfKind)}`;
  });
  return [...groups.values()];
}
