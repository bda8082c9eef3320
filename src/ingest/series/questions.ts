// Asks what the numbers of a time series are, where its headings and values leave that open.

import { UserError } from '../../common/errors.js';
import { AmbiguousColumns, type ColumnReading, optionName } from '../ambiguous-columns.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import { UNIT_NS } from '../logs/layout.js';
import { meansNoFault } from '../totals/fault-words.js';
import { descriptionIn } from '../totals/headings.js';
import type { Column } from './cells.js';
import { isThroughput, type MeasureColumn, type SeriesTable } from './columns.js';
import { dataRateUnit } from './data-rate.js';
import type { Rows } from './groups.js';
import { FORMS, type Form } from './headings.js';
import { at, differencesOf, fractionOf, isNumeric } from './numbers.js';

const FORM_WORDS: Record<Form, string> = {
  throughput: 'requests per second',
  count: 'the requests in each interval',
  cumulative: 'running totals',
};
const UNIT_WORDS = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' } as const;
const MAX_SUGGESTIONS = 4;
/** A clock without a unit is taken for seconds up to this step, unless steps of several seconds would go on for hours. */
const MAX_STEP_IN_SECONDS = 16;
const MAX_SPAN_IN_SECONDS = 7200;

/** @throws AmbiguousColumns if the unit of the clock or the form of the throughput is unclear */
export function requireClearReading(table: SeriesTable, used: readonly MeasureColumn[]): void {
  const { path, clock, step } = table;
  const throughputs = used.filter(isThroughput);
  if (throughputs.length === 0) {
    const problem = `${path} is a time series, as its column ${clock.heading} shows, but no heading names a rate or a count of requests`;
    const advice = `If its rows are whole runs, add --columns ignore=${optionName(clock.heading)}`;
    throw (
      askForThroughput(table, `${problem}. ${advice}`) ??
      new UserError(`${problem}: add a column such as ops_per_sec. ${advice}`)
    );
  }
  const unclear = throughputs.find((column) => isUnclear(table, column));
  if (unclear)
    throw new AmbiguousColumns(
      `${path} is a time series, but it is unclear whether ${unclear.heading} has rates, counts or running totals`,
      readingsOf(table, throughputs),
    );
  if (!hasClearUnit(table))
    throw new AmbiguousColumns(
      `${path} is a time series, but the unit of ${clock.heading}, which rises in steps of ${step}, is not known`,
      clockReadings(table).map(({ words, pair }) => ({ when: `For ${words}`, pairs: [pair] })),
    );
}

export interface FaultQuestion {
  error: AmbiguousColumns;
  /** How many faults the column shows. Each needs a stated time. */
  faultCount: number;
}

/** A run has one fault. Returns a question if a column says that it changes within these rows. */
export function askAboutFault(
  { path, clock, lines, others, measures }: SeriesTable,
  rows: Rows,
): FaultQuestion | undefined {
  const withRole = (...roles: string[]) =>
    others.filter(({ heading }) => roles.includes(descriptionIn(heading)?.role ?? ''));
  const faults = withRole('fault', 'fault_label').filter(
    ({ cells }) => !rows.every((row) => meansNoFault(cells[row] ?? '')),
  );
  const changeIn = ({ cells }: Column) => rows.find((row) => cells[row] !== cells[at(rows, 0)]);
  const column = faults.length > 0 && [...faults, ...withRole('severity')].find(changeIn);
  if (!column) return undefined;
  const [name, time] = [optionName(column.heading), optionName(clock.heading)];
  const rate = measures.find(({ form }) => form === 'throughput');
  const values = rows.map((row) => column.cells[row] ?? '');
  const faultCount = values.filter((value, i) => value !== values[i - 1] && !meansNoFault(value)).length;
  const error = new AmbiguousColumns(
    `${path} looks like a time series, but its column ${column.heading} changes in line ${lines[changeIn(column) ?? 0]}. If that is a fault within one run, state it with --fault NAME --inject-at ${faultCount > 1 ? `TIME,TIME, one for each of its ${faultCount} faults` : 'TIME'}`,
    [
      {
        when: 'If each row is a whole run',
        pairs: [`ignore=${time}`, ...(rate ? [`throughput=${optionName(rate.heading)}`] : [])],
      },
      {
        when: `If each value of ${column.heading} has a time series of its own`,
        pairs: [`time=${time}`, `${descriptionIn(column.heading)?.role}=${name}`],
      },
    ],
  );
  return { error, faultCount };
}

/** Offers each column of numbers as the throughput, and all of them as several series. Undefined if there is none. */
export function askForThroughput(table: SeriesTable, problem: string): AmbiguousColumns | undefined {
  const throughputs = table.measures.filter(isThroughput);
  const named = throughputs.find(({ form }) => form === 'throughput') ?? throughputs[0];
  if (named) {
    const pairs = [`ignore=${optionName(table.clock.heading)}`, `throughput=${optionName(named.heading)}`];
    const asRuns = named.form === 'throughput' ? [{ when: 'If each row is a whole run', pairs }] : [];
    return new AmbiguousColumns(problem, [...readingsOf(table, [named]), ...asRuns]);
  }
  const numeric = table.others.filter(
    (column) =>
      isNumeric(column) &&
      column.heading !== DATA_BLOCK &&
      // a header that is read as a row still says which columns are latencies
      !/latency/i.test(column.cells[0] ?? '') &&
      !table.keys.includes(column) &&
      !/^(workers|trial|run_id|severity)$/.test(descriptionIn(column.heading)?.role ?? ''),
  );
  if (numeric.length === 0) return undefined;
  const isSum = ({ heading }: Column) => Number(/total|overall/i.test(heading));
  const alone = numeric
    .toSorted((a, b) => isSum(b) - isSum(a))
    .slice(0, MAX_SUGGESTIONS)
    .map((column) => [column]);
  const together = numeric.length > 1 ? [numeric] : [];
  const hasHeader = /\D/.test(table.clock.heading);
  const choices = hasHeader ? [...together, ...alone] : [...alone, ...together];
  return new AmbiguousColumns(
    problem,
    choices.flatMap((columns) => readingsOf(table, columns)),
  );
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

function readingsOf(table: SeriesTable, columns: readonly Column[]): ColumnReading[] {
  const names = columns.map(({ heading }) => optionName(heading));
  const subject = names.length > 1 ? `each of the columns ${names.join(', ')}` : `the column ${names[0]}`;
  const unit = dataRateUnit(columns);
  if (unit)
    return clockReadings(table).map(({ words, pair }) => ({
      when: `For a time series in which ${subject} has a throughput in ${unit}${words && `, and times are in ${words}`}`,
      pairs: [pair, `throughput=${names.join('+')}`],
    }));
  const isRising = columns.some((column) => keepsRising(table, column));
  const forms = isRising ? FORMS.toReversed() : FORMS.filter((form) => form !== 'cumulative');
  return clockReadings(table).flatMap(({ words, pair, stepS }) =>
    forms
      .filter((form) => form !== 'count' || !isPerSecond(stepS))
      .map((form) => ({
        when: `For a time series in which ${subject} has ${FORM_WORDS[form]}${words && `, and times are in ${words}`}`,
        pairs: [pair, `${form}=${names.join('+')}`],
      })),
  );
}

function hasClearUnit({ clock, step, series: [rows = []] }: SeriesTable): boolean {
  return (
    clock.hasUnit || step < 2 || (step <= MAX_STEP_IN_SECONDS && step * rows.length <= MAX_SPAN_IN_SECONDS)
  );
}

function clockReadings(table: SeriesTable): { words: string; pair: string; stepS: number }[] {
  const pair = `time=${optionName(table.clock.heading)}`;
  if (hasClearUnit(table)) return [{ words: '', pair, stepS: table.step }];
  const readings = (['s', 'ms', 'us', 'ns'] as const).map((unit) => ({
    words: UNIT_WORDS[unit],
    pair: `${pair}:${unit}`,
    stepS: (table.step * UNIT_NS[unit]) / 1e9,
  }));
  // the nearer to a second, the more usual
  return readings.sort((a, b) => Math.abs(Math.log(a.stepS)) - Math.abs(Math.log(b.stepS))).slice(0, 2);
}
