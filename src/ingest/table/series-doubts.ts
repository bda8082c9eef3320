// Stops the import of a time series whose values contradict its headings, or leave open what its numbers are.

import { UserError } from '../../common/errors.js';
import { findColumn } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { ALL_REQUESTS, meaningOf } from '../series/headings.js';
import { at, differencesOf, fractionOf, usualStep } from '../series/numbers.js';
import { MIN_ROWS } from '../series/run.js';
import { meansNoFault } from '../totals/fault-words.js';
import { measureIn } from '../totals/headings.js';
import type { TotalsRun } from '../totals/run.js';
import { UnclearFile } from '../unclear-file.js';
import { type Cells, type Column, placeOf } from './cells.js';
import type { Clock } from './clock.js';
import { isFailedShare, isLatency } from './measures.js';
import { option, question } from './questions.js';
import { firstPosition, type MeasureColumn, optionOf, type Roles } from './roles.js';
import { requireUnitOfFailures } from './run-doubts.js';
import { type Rows, stepsIn } from './series-groups.js';
import { MANY_ROWS, SHORT_STEP_S } from './shape.js';

export interface SeriesTable extends Cells {
  roles: Roles;
  clock: Clock;
  series: Rows[];
  /** The usual time between two rows of a series. */
  step: number;
}

// These limits are chosen. No run is as short as a tick.
const TICK_S = 1.5;
const MIN_UNITLESS_STEP = 0.001;
const MAX_UNITLESS_STEP = 16;
const MAX_UNITLESS_SPAN = 7200;

const STATE =
  /phase|stage|state|status|event|leader|primary|term|note|time|date|sample|index|seq|^(i|idx|ts)$/i;

/** @throws UserError unless the rows can only be intervals, on a clock with a known unit */
export function requireClearClock(table: SeriesTable, told: Told): void {
  const { path, clock, series, step } = table;
  const { heading, cells } = clock.column;
  if (!(step > 0))
    throw new UserError(
      `${placeOf(table, 0, heading)}: expected rising times such as 12.5, 14:03:10 or 2027-01-15T14:03:10Z, received ${cells.slice(0, 3).join(', ')}`,
    );
  // a run that fits between two rows cannot have its fault at a later time
  const isFaultLater =
    told.injectAt !== undefined && !(Number(String(told.injectAt).replace(/s$/, '')) <= step);
  if (!told.totalsColumns?.['time'] && !isFaultLater && mayBeRuns(table))
    throw question(path, `its rows are ${step} apart in ${heading}, and may be intervals or runs`, {
      'they are a time series': option('time', heading),
      'each row is a run': option(measureIn(heading)?.name === 'seconds' ? 'seconds' : 'ignore', heading),
    });
  if (fractionOf(stepsIn(clock.times, series), (own) => own === 0) > 0.25)
    throw new UnclearFile(
      path,
      `${path}: many rows have the same ${heading}. They have to be added up, or told apart`,
    );
  const span = step * (series[0]?.length ?? 0);
  if (!clock.hasUnit && step >= 2 && (step > MAX_UNITLESS_STEP || span > MAX_UNITLESS_SPAN))
    throw question(path, `the unit of ${heading}, which rises in steps of ${step}, is not known`, {
      seconds: `${option('time', heading)}:s`,
      milliseconds: `${option('time', heading)}:ms`,
    });
  if (!clock.hasUnit && step < MIN_UNITLESS_STEP)
    throw new UnclearFile(
      path,
      `${path}: ${heading} rises in steps below ${MIN_UNITLESS_STEP}. If it counts days, as a spreadsheet does, save it as dates with seconds. If it has seconds, add ${option('time', heading)}:s`,
    );
  requireNoPauseBetweenRuns(table);
}

/** The columns that describe runs, and the further ones before the results. */
function settingsIn(table: SeriesTable): Column[] {
  const { columns, roles } = table;
  const { kind, note, status, ...describing } = roles.described;
  const firstMeasure = firstPosition(table, roles.measures);
  const leading = roles.extras.filter((column) => columns.indexOf(column) < firstMeasure);
  return [...Object.values(describing), ...leading.filter(({ heading }) => !STATE.test(heading))];
}

const changesIn = ({ cells }: Column, rows: Rows): number[] =>
  rows.filter((row, i) => i > 0 && cells[row] !== cells[at(rows, i - 1)]);

function mayBeRuns(table: SeriesTable): boolean {
  const { clock, series, step, roles } = table;
  const isShort = clock.times.length / series.length < MANY_ROWS;
  if (clock.times.length / series.length < MIN_ROWS) return true;
  // a fault that comes and goes has its own question
  const isSwept = (column: Column) =>
    series.some(
      (rows) => changesIn(column, rows).length > (column === roles.described.fault ? rows.length / 4 : 0),
    );
  const hasSweep = settingsIn(table).some(isSwept);
  // no run lasts 0 s
  const isFromZero = !clock.isAbsolute && series.every((rows) => at(clock.times, at(rows, 0)) <= 0);
  if (isFromZero) return hasSweep && step > SHORT_STEP_S;
  if (step <= TICK_S) return hasSweep && isShort && step !== 1;
  return hasSweep || (clock.isAbsolute ? mayBeStarts(table, isShort) : step > SHORT_STEP_S && isShort);
}

/** A sampler keeps its step, whereas a run takes its duration and some more. */
function mayBeStarts(table: SeriesTable, isShort: boolean): boolean {
  const { clock, series, step, columns } = table;
  const isExact = fractionOf(stepsIn(clock.times, series), (own) => Math.abs(own - step) < 0.05 * step) > 0.8;
  const isDescribed =
    settingsIn(table).length > 0 || columns.some(({ heading }) => /duration/i.test(heading));
  if (step > SHORT_STEP_S) return isDescribed || isShort || !isExact || Math.round(step) % 5 !== 0;
  const stepOfAll = usualStep(differencesOf(Float64Array.from(clock.times).sort()));
  const areInterleaved = stepOfAll > TICK_S && step > 1.5 * stepOfAll;
  return isDescribed && (!isExact || areInterleaved || findColumn([clock.column.heading], 'start') === 0);
}

/** Runs on one clock may follow each other, with a pause in which a setting changes. */
function requireNoPauseBetweenRuns(table: SeriesTable): void {
  const { path, clock, series, step, roles } = table;
  if (roles.parameters) return;
  for (const column of settingsIn(table)) {
    const changes = series.flatMap((rows) => changesIn(column, rows));
    const isAfterPause = (row: number) => at(clock.times, row) - at(clock.times, row - 1) > 3 * step;
    if (changes.length === 0 || !changes.every(isAfterPause)) continue;
    const [role = 'parameters'] = Object.entries(roles.described).find(([, own]) => own === column) ?? [];
    throw question(path, `${column.heading} changes after a pause in line ${table.lines[at(changes, 0)]}`, {
      'another run begins there': option(role, column.heading),
      'the run goes on': option('ignore', column.heading),
    });
  }
}

/** Whether a column rises often, and only falls where a counter is reset. */
function keepsRising({ series }: SeriesTable, values: readonly number[]): boolean {
  const rises = (rows: Rows) => {
    const numbers = rows.map((row) => at(values, row)).filter(Number.isFinite);
    const changes = differencesOf(numbers).filter(Boolean);
    return (
      changes.length >= Math.max(2, numbers.length / 20) && fractionOf(changes, (change) => change > 0) >= 0.9
    );
  };
  return fractionOf(series, rises) >= 0.5;
}

export interface ReadColumn extends MeasureColumn {
  values: number[];
}

const optionFor = (role: string, { column, kind }: MeasureColumn): string =>
  option(optionOf({ role, kind }), column.heading);

/** @throws UnclearFile if it is not clear whether the numbers are rates, counts or running totals, and whether they include the failures */
export function requireClearRates(table: SeriesTable, throughput: ReadColumn, failed?: ReadColumn): void {
  const { heading } = throughput.column;
  const isPerSecond = Math.abs(table.step - 1) < 0.02;
  const isOpen = !throughput.isTold && throughput.role !== 'cumulative';
  if (isOpen && (keepsRising(table, throughput.values) || (throughput.mayBeCount && !isPerSecond)))
    throw question(table.path, `${heading} may have rates, counts or running totals`, {
      'requests per second': optionFor('throughput', throughput),
      'the requests of each interval': optionFor('count', throughput),
      'a running total': optionFor('cumulative', throughput),
    });
  if (failed && !isFailedShare(failed)) requireClearFailures(table, throughput, failed);
}

function requireClearFailures(table: SeriesTable, throughput: ReadColumn, failed: ReadColumn): void {
  const { heading } = throughput.column;
  const changes = table.series.flatMap((rows) => differencesOf(rows.map((row) => at(failed.values, row))));
  const neverFalls = changes.some((change) => change > 0) && !changes.some((change) => change < 0);
  const recovers = table.series.some((rows) => at(throughput.values, at(rows, rows.length - 1)) > 0);
  const isRunning =
    neverFalls && recovers && (changes.filter(Boolean).length > 1 || /total/i.test(failed.column.heading));
  if (failed.role === 'errors' && !failed.isTold && (isRunning || keepsRising(table, failed.values)))
    throw question(table.path, `${failed.column.heading} may have counts or running totals`, {
      'a running total': optionFor('cumulative_errors', failed),
      'the failures of each interval': optionFor('errors', failed),
    });
  if (throughput.role === 'attempted' || !mayIncludeFailures(throughput, failed)) return;
  const isEqual = (row: number) =>
    at(failed.values, row) > 0 && failed.values[row] === throughput.values[row];
  const equalRow = throughput.values.findIndex((_, row) => row > 0 && isEqual(row) && isEqual(row - 1));
  // naming the column says whether it has rates or counts, and is no answer to this
  if (equalRow > 0)
    throw new UnclearFile(
      table.path,
      `${placeOf(table, equalRow, heading)}: it keeps equalling ${failed.column.heading}, so it seems to include the failures. If so, add ${optionFor('attempted', throughput)}. If it has only the successes, select it as throughput_per_s in a query`,
    );
  if (!throughput.isTold)
    throw question(table.path, `${heading} may or may not include ${failed.column.heading}`, {
      'it has all requests': optionFor('attempted', throughput),
      'it has only the successes': optionFor(throughput.role, throughput),
    });
}

function mayIncludeFailures({ column: { heading }, values }: ReadColumn, failed: ReadColumn): boolean {
  if (meaningOf(heading)?.isOfSuccesses) return false;
  const rest = values.flatMap((value, row) =>
    at(failed.values, row) > 0 ? value - at(failed.values, row) : [],
  );
  return (
    rest.length > 0 && !rest.some((value) => value < 0) && (ALL_REQUESTS.test(heading) || rest.includes(0))
  );
}

/** An unread column of failures or latencies could hide the only harm. */
export function requireUnits({ path, columns, roles }: SeriesTable): void {
  const { ignored, measures, parameters = [] } = roles;
  // a column with a label belongs to the series of that name, and `error_rate` looks like the errors of one
  const ofAll = measures.filter(({ label, isTold }) => !label || isTold);
  for (const column of columns.filter((own) => !ignored.includes(own) && !parameters.includes(own)))
    requireUnitOfFailures(path, column, ofAll, option('parameters', column.heading));
  const latencies = ofAll.filter(isLatency);
  const withUnit = latencies.filter(({ unit }) => unit).map(optionOf);
  const unread = latencies.filter((measure) => !withUnit.includes(optionOf(measure)));
  const [unitless] = unread;
  if (!unitless) return;
  const asLatency = option(optionOf(unitless), unitless.column.heading);
  throw question(path, `${unitless.column.heading} has no unit`, {
    seconds: `${asLatency}:s`,
    milliseconds: `${asLatency}:ms`,
    microseconds: `${asLatency}:us`,
    'leave out the latencies without a unit': option('ignore', ...unread.map(({ column }) => column.heading)),
  });
}

/** A run has one fault. Returns a question if a column says that it changes within these rows. */
export function askAboutFault({ path, lines, roles }: SeriesTable, rows: Rows): TotalsRun['faultQuestion'] {
  const { fault, fault_label, severity } = roles.described;
  const faults = [fault, fault_label].filter((own) => {
    const names = new Set(rows.map((row) => own?.cells[row] ?? ''));
    return !names.values().every(meansNoFault);
  });
  const column =
    faults.length > 0 && [...faults, severity].find((own) => own && changesIn(own, rows).length > 0);
  if (!column) return undefined;
  const changes = changesIn(column, rows);
  const faultCount = [at(rows, 0), ...changes].filter((row) => !meansNoFault(column.cells[row] ?? '')).length;
  const times = faultCount > 1 ? `TIME,TIME, one for each of its ${faultCount} faults` : 'TIME';
  const error = question(path, `its column ${column.heading} changes in line ${lines[at(changes, 0)]}`, {
    'the fault comes within one run': `--fault NAME --inject-at ${times}`,
    'each value is a run': option(column === severity ? 'severity' : 'fault', column.heading),
  });
  return { error, faultCount };
}
