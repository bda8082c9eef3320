// Chooses among the columns that measure the same thing, and reads them.

import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { UNIT_NS } from '../logs/layout.js';
import { RATE_TOLERANCE } from '../totals/run.js';
import { isLatency, isThroughput, type MeasureColumn, type SeriesTable } from './columns.js';
import type { Rows } from './groups.js';
import type { Readings } from './intervals.js';
import { at, differencesOf, numbersIn, unitOfCell } from './numbers.js';
import { keepsRising } from './questions.js';

/** Returns one column for each series, operation type and measure. */
export function usedMeasures(table: SeriesTable): MeasureColumn[] {
  const all = table.measures.filter(isThroughput);
  const hasOverall = all.some(({ label, isTold }) => !label && !isTold);
  const throughputs = [...groupBy(all, ({ label }) => label)]
    .filter(([label]) => !hasOverall || !label)
    .flatMap(([, columns]) => withoutDoubleCounts(table, columns));
  return throughputs.flatMap((throughput) => {
    const { label, kind } = throughput;
    const isAlone = throughputs.length === 1;
    const companions = table.measures
      .filter((column) => !isThroughput(column) && (column.unit || !isLatency(column)))
      .filter((column) => column.label === label || (isAlone && (!column.label || column.isTold)))
      .filter((column) => column.kind === kind || (isAlone && column.kind === ANY_REQUEST))
      .filter((column, i, list) => list.findIndex(({ measure }) => measure === column.measure) === i);
    return [
      throughput,
      ...companions.map((column) => ({
        ...column,
        label,
        kind,
        form: formBeside(table, column, throughput),
      })),
    ];
  });
}

/** Keeps the reads and writes if they add up and no other column is about all requests. Otherwise keeps the overall throughput. */
function withoutDoubleCounts(table: SeriesTable, columns: readonly MeasureColumn[]): MeasureColumn[] {
  const rank = (column: MeasureColumn): number =>
    8 * Number(keepsRising(table, column)) +
    4 * Number(!column.isOfSuccesses) +
    2 * Number(column.form !== 'throughput') +
    Number(/avg|mean|^rate$/i.test(column.heading));
  const best = [...groupBy(columns, ({ kind }) => kind).values()].flatMap((same) =>
    same.toSorted((a, b) => rank(a) - rank(b)).slice(0, 1),
  );
  const overall = best.find(({ kind }) => kind === ANY_REQUEST);
  const parts = best.filter((column) => column !== overall);
  if (!overall || parts.length === 0) return best;
  const sumOf = (some: readonly MeasureColumn[]) =>
    some.flatMap(({ cells }) => cells).reduce((sum, cell) => sum + (Number(cell) || 0), 0);
  const addsUp = Math.abs(sumOf(parts) / sumOf([overall]) - 1) <= RATE_TOLERANCE;
  const isNeeded = table.measures.some((column) => !isThroughput(column) && column.kind === ANY_REQUEST);
  return addsUp && !isNeeded ? parts : [overall];
}

/** A count of errors is a running total if it never falls, although requests succeed again. */
function formBeside(
  table: SeriesTable,
  column: MeasureColumn,
  throughput: MeasureColumn,
): MeasureColumn['form'] {
  if (column.form !== 'count') return column.form;
  const changes = table.series.flatMap((rows) => differencesOf(numbersIn(table, column, rows)));
  if (changes.some((change) => change < 0) && !keepsRising(table, column)) return 'count';
  const recovers = table.series.some((rows) => Number(throughput.cells[at(rows, rows.length - 1)]) > 0);
  const rises = changes.filter((change) => change > 0).length;
  const isRunning = (recovers && rises > 1) || keepsRising(table, column) || /total/i.test(column.heading);
  return throughput.form === 'cumulative' || isRunning ? 'cumulative' : 'count';
}

/** Reads the columns of one series and operation type. The throughput is the first. */
export function readingsIn(table: SeriesTable, columns: readonly MeasureColumn[], rows: Rows): Readings[] {
  return columns.map((column) => {
    const { measure, form, cells, unit = 'ms', factor = 1 } = column;
    const numbers = numbersIn(table, column, rows);
    const values = isLatency(column)
      ? numbers.map((number, i) => (number * UNIT_NS[unitOfCell(cells[at(rows, i)]) ?? unit]) / 1e6)
      : numbers.map((number) => number * factor);
    return { measure, form, values };
  });
}
