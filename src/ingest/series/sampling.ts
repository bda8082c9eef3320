// Tells the clock of a sampler from the start times, or the swept duration, of separate runs.

import { plainName } from '../logs/column-names.js';
import { descriptionIn, measureIn } from '../totals/headings.js';
import { describesRun } from '../totals/recognise.js';
import type { Column } from './cells.js';
import { clockName } from './clock.js';
import { isThroughput, type SeriesTable } from './columns.js';
import { evenness, MIN_ROWS, stepsIn } from './groups.js';
import { at, differencesOf, fractionOf, medianOf } from './numbers.js';

// These limits are chosen. Beyond them, `--columns time=NAME` makes a table a series.
const MIN_EVENNESS = 0.6;
/** Runs usually take longer than this. */
const SHORT_STEP_S = 10;
/** No run is this short. */
const TICK_S = 1.5;
const MAX_STEP_S = 900;
export const FEW_ROWS = 5;
/** Few sweeps have so many values, and few configurations so many trials. */
const SOME_ROWS = 12;
export const MANY_ROWS = 30;

interface Pace {
  steps: number[];
  /** The mean number of rows in a series. */
  length: number;
  isEven: boolean;
}

export function isSampled(table: SeriesTable): boolean {
  const pace = paceOf(table);
  const changing = changingRoles(table);
  if (!(pace.length >= MIN_ROWS)) return false;
  if (pace.length < MANY_ROWS && (!pace.isEven || changing.length > 0)) return false;
  if (!table.clock.isAbsolute) return isRelativeClock(table, pace);
  const onlyLoadChanges = changing.every((role) => role === 'workers' || role === 'rate');
  return (onlyLoadChanges || table.step <= 1) && isAbsoluteClock(table, pace);
}

/** The weaker test for a table that cannot be one of runs. */
export function risesEvenly(table: SeriesTable): boolean {
  const { length, isEven } = paceOf(table);
  return length >= FEW_ROWS && isEven && (length >= MANY_ROWS || changingRoles(table).length === 0);
}

/** Whether a column describes runs, and the clock leaves room for them. Such a table is runs if it can be read as that. */
export function hasStampedRuns(table: SeriesTable): boolean {
  const { clock, step, others } = table;
  const settings = others.filter(
    ({ heading }) => describesRun(heading) || SETTING.test(descriptionIn(heading)?.role ?? ''),
  );
  if (settings.length === 0 || step <= TICK_S) return false;
  if (clock.isAbsolute) return step > SHORT_STEP_S || !beginsAsSamples(table);
  return step > SHORT_STEP_S && settings.some((column) => changeRate(table, column) > 0);
}

const SETTING = /^(workload|release|rate|severity|variant|setting)$/;
const SAMPLE_CLOCK = /^(t|ts|time|timestamp|sec|seconds?)(_(s|secs?|seconds|ms))?$/;

/** Whether the first times follow each other in equal steps, within one trial of one configuration. */
function beginsAsSamples({ clock: { heading, times }, others }: SeriesTable): boolean {
  const rows = [...times.keys()]
    .filter((row) => row === 0 || Math.round(at(times, row) - at(times, row - 1)) !== 0)
    .slice(0, FEW_ROWS);
  const steps = differencesOf(rows.map((row) => at(times, row))).map(Math.round);
  const changes = ({ cells }: Column) => rows.some((row) => cells[row] !== cells[0]);
  const described = others.filter(
    (column) => !/^(|kind|database)$/.test(descriptionIn(column.heading)?.role ?? ''),
  );
  return SAMPLE_CLOCK.test(plainName(heading)) && new Set(steps).size === 1 && !described.some(changes);
}

function paceOf({ clock, series }: SeriesTable): Pace {
  const steps = stepsIn(clock.times, series).filter((step) => step > 0);
  return { steps, length: steps.length / series.length + 1, isEven: evenness(steps) >= MIN_EVENNESS };
}

function isRelativeClock(table: SeriesTable, { steps, length, isEven }: Pace): boolean {
  const { clock, series, step, columns } = table;
  const first = medianOf(series.map((rows) => at(clock.times, at(rows, 0))));
  const countsSeconds = Math.abs(step - 1) < 0.05;
  const name = clockName(clock.heading);
  if (name !== 'clear') {
    const isIndex = countsSeconds && /^interval$/i.test(clock.heading) && length >= FEW_ROWS;
    const isLong = name === 'vague' && length >= MANY_ROWS;
    return isEven && (isLong || isIndex || (length >= SOME_ROWS && hasOutage(table)));
  }
  // no run lasts 0 s
  if (first <= 0) return true;
  const leading = columns.slice(
    0,
    columns.findIndex(({ heading }) => heading === clock.heading),
  );
  if (length < MANY_ROWS && isSweep(table, leading)) return false;
  if (length >= SOME_ROWS) return first < step * length || evenness(steps) > 0.9;
  if (countsSeconds) return length >= FEW_ROWS || (first === 1 && series.length === 1);
  return length >= FEW_ROWS && step <= SHORT_STEP_S && evenness(steps) === 1 && first <= 2 * step;
}

function isAbsoluteClock(table: SeriesTable, { steps, length, isEven }: Pace): boolean {
  const { step, columns, others, keys } = table;
  const hasDuration = columns.some(({ heading }) => measureIn(heading)?.name === 'seconds');
  const firstMeasure = columns.findIndex(({ heading }) => heading === table.measures[0]?.heading);
  const leading = others.filter(
    (column) => columns.indexOf(column) < firstMeasure || descriptionIn(column.heading),
  );
  const mayBeRuns = hasDuration || (step > TICK_S && isSweep(table, leading));
  // a sampler keeps its step, whereas a run takes its duration and some more
  const isExact = fractionOf(steps, (own) => Math.abs(own - step) < 0.01 * step) > 0.8;
  if (step <= SHORT_STEP_S)
    return mayBeRuns ? length >= MANY_ROWS && (isExact || step <= 1) : length >= FEW_ROWS;
  if (mayBeRuns || step > MAX_STEP_S || length < (keys.length > 0 ? MANY_ROWS : SOME_ROWS)) return false;
  return (isExact && Math.round(step) % 5 === 0) || (isEven && others.length === 0 && hasOutage(table));
}

/** The fraction of the rows in which a column differs from the row before. */
function changeRate({ series }: SeriesTable, { cells }: Column): number {
  const changes = series.flatMap((rows) => rows.slice(1).map((row, i) => cells[row] !== cells[at(rows, i)]));
  return fractionOf(changes, Boolean);
}

/** The roles of the columns that begin another configuration or trial every few rows. */
function changingRoles(table: SeriesTable): string[] {
  return table.others.flatMap((column) => {
    const role = descriptionIn(column.heading)?.role;
    if (!role || role === 'note' || role === 'baseline' || table.keys.includes(column)) return [];
    return changeRate(table, column) > 1 / (FEW_ROWS + 1) ? role : [];
  });
}

const STATE_OR_INDEX =
  /phase|stage|state|status|event|leader|primary|term|note|time|date|sample|index|seq|^(i|idx|ts)$/i;

/** Whether one of some columns changes as a parameter does. */
function isSweep(table: SeriesTable, columns: readonly Column[]): boolean {
  const parameters = columns.filter(({ heading }) => !STATE_OR_INDEX.test(heading) && !clockName(heading));
  return (
    parameters.some((column) => changeRate(table, column) > 0) &&
    !(table.step <= SHORT_STEP_S && hasOutage(table))
  );
}

/** Whether a throughput falls below a tenth of its median for at least two rows, and comes back. */
function hasOutage({ measures, series }: SeriesTable): boolean {
  return measures.filter(isThroughput).some(({ cells }) =>
    series.some((rows) => {
      const values = rows.map((row) => Number.parseFloat(cells[row] ?? ''));
      const limit = medianOf(values) / 10;
      return /up (down ){2,}up/.test(values.map((value) => (value < limit ? 'down' : 'up')).join(' '));
    }),
  );
}
