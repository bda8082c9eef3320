// Stops the import of a time series whose headings and values leave open what its numbers are.

import { meansNoFault } from '../totals/fault-words.js';
import { descriptionIn } from '../totals/headings.js';
import { UnclearFile } from '../unclear-file.js';
import type { Column } from './cells.js';
import { isThroughput, type MeasureColumn, type SeriesTable } from './columns.js';
import type { Rows } from './groups.js';
import { at, differencesOf, fractionOf } from './numbers.js';

/** A clock without a unit is taken for seconds up to this step, unless steps of several seconds would go on for hours. */
const MAX_STEP_IN_SECONDS = 16;
const MAX_SPAN_IN_SECONDS = 7200;

export const unclearSeries = ({ path }: SeriesTable, problem: string): UnclearFile =>
  new UnclearFile(path, `${path} looks like a time series, but ${problem}`);

/** @throws UnclearFile if the unit of the clock or the form of the throughput is unclear */
export function requireClearReading(table: SeriesTable, used: readonly MeasureColumn[]): void {
  const throughputs = used.filter(isThroughput);
  if (throughputs.length === 0) throw unclearSeries(table, 'no heading names a rate or a count of requests');
  const unclear = throughputs.find((column) => isUnclear(table, column));
  if (unclear) throw unclearSeries(table, `${unclear.heading} may have rates, counts or running totals`);
  if (!hasClearUnit(table))
    throw unclearSeries(
      table,
      `the unit of ${table.clock.heading}, which rises in steps of ${table.step}, is not known`,
    );
}

export interface FaultQuestion {
  error: UnclearFile;
  /** How many faults the column shows. Each needs a stated time. */
  faultCount: number;
}

/** A run has one fault. Returns a question if a column says that it changes within these rows. */
export function askAboutFault(table: SeriesTable, rows: Rows): FaultQuestion | undefined {
  const withRole = (...roles: string[]) =>
    table.others.filter(({ heading }) => roles.includes(descriptionIn(heading)?.role ?? ''));
  const faults = withRole('fault', 'fault_label').filter(
    ({ cells }) => !rows.every((row) => meansNoFault(cells[row] ?? '')),
  );
  const changeIn = ({ cells }: Column) => rows.find((row) => cells[row] !== cells[at(rows, 0)]);
  const column = faults.length > 0 && [...faults, ...withRole('severity')].find(changeIn);
  if (!column) return undefined;
  const values = rows.map((row) => column.cells[row] ?? '');
  const faultCount = values.filter((value, i) => value !== values[i - 1] && !meansNoFault(value)).length;
  const error = unclearSeries(
    table,
    `its column ${column.heading} changes in line ${table.lines[changeIn(column) ?? 0]}. If that is a fault within one run, state it with --fault NAME --inject-at ${faultCount > 1 ? `TIME,TIME, one for each of its ${faultCount} faults` : 'TIME'}. In a query, each fault is a run; without time_s, each row is a run`,
  );
  return { error, faultCount };
}

function isUnclear(table: SeriesTable, column: MeasureColumn): boolean {
  if (column.isTold || column.form === 'cumulative') return false;
  return keepsRising(table, column) || (!column.form && !isPerSecond(table.step));
}

/** Rates and counts are then the same. */
const isPerSecond = (stepS: number): boolean => Math.abs(stepS - 1) < 0.02;

/** Whether a column may be a running total: it rises often, and only falls where a counter is reset. */
export function keepsRising({ series }: SeriesTable, { cells }: Column): boolean {
  const rises = (rows: readonly number[]) => {
    const values = rows.map((row) => Number.parseFloat(cells[row] ?? '')).filter(Number.isFinite);
    const changes = differencesOf(values).filter(Boolean);
    return (
      changes.length >= Math.max(2, values.length / 20) && fractionOf(changes, (change) => change > 0) >= 0.9
    );
  };
  return fractionOf(series, rises) >= 0.5;
}

function hasClearUnit({ clock, step, series: [rows = []] }: SeriesTable): boolean {
  return (
    clock.hasUnit || step < 2 || (step <= MAX_STEP_IN_SECONDS && step * rows.length <= MAX_SPAN_IN_SECONDS)
  );
}
