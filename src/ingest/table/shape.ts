// Tells from the headings whether the rows of a table are runs, intervals, or neither.

import { findColumn, findVagueTime, plainName } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { meaningOf } from '../series/headings.js';
import { at, differencesOf, evenness, fractionOf, usualStep } from '../series/numbers.js';
import { MIN_ROWS } from '../series/run.js';
import { descriptionIn, headingNamed, isOutage, isPlainLatency, isResult } from '../totals/headings.js';
import { type Cells, type Column, rowsOf } from './cells.js';
import { type Clock, clocksAmong, readClock } from './clock.js';
import { measureOfOption, measureOfSeries } from './measures.js';
import { option, question } from './questions.js';
import { reportsFailure } from './run-rows.js';

/** `clock` is the heading of its column. A list of numbers has a stated step instead. */
export type TableShape = { shape: 'runs' } | { shape: 'series'; clock?: string };

/** Undefined for a log of requests, and for a table without known headings. @throws UnclearFile if it may be a log */
export async function shapeOfTable(sample: Cells, told: Told): Promise<TableShape | undefined> {
  const headings = sample.columns.map(({ heading }) => heading);
  if (headings.length === 1 && told.totalsColumns?.['seconds']) return { shape: 'series' };
  const clocks = clocksAmong(sample, told);
  if (told.totalsColumns?.['time']) return clocks[0] && { shape: 'series', clock: clocks[0].heading };
  const isToldTable = namesResult(headings, told);
  if (!isToldTable && hasRequests(sample, told)) return undefined;

  const withNumbers = sample.columns.filter(({ cells }) => cells.some((cell) => /\d/.test(cell)));
  const results = (reportsFailure(sample) ? sample.columns : withNumbers).filter(({ heading }) =>
    isResult(heading),
  );
  const hasTotals = isToldTable || results.some(({ heading }) => !isPlainLatency(heading));
  const hasSigns = hasTotals || withNumbers.some(countsRequests);
  for (const column of clocks)
    if (hasSigns && mayBeSampled(sample, await readClock(sample, column, told)))
      return { shape: 'series', clock: column.heading };
  return hasTotals || hasOtherResults(sample, results) ? { shape: 'runs' } : undefined;
}

/** Whether the user names one of these headings as a throughput, a count, a statistic or an outage. */
function namesResult(headings: readonly string[], { totalsColumns = {} }: Told): boolean {
  return Object.entries(totalsColumns).some(([word, { name }]) => {
    const { role = '' } = measureOfOption(word) ?? {};
    const [first = ''] = name.split('+');
    return (
      (isResult(role) || /^(count|cumulative|attempted|outage_s|failover_s)$/.test(role)) &&
      headingNamed(headings, first)
    );
  });
}

/** A chosen limit. A longer table with only a plain latency has the requests of a log that lacks their times. */
const MAX_DOUBTFUL_ROWS = 150;

function hasOtherResults({ columns, lines }: Cells, results: readonly Column[]): boolean {
  const headings = columns.map(({ heading }) => heading);
  return (
    headings.some(isOutage) ||
    (results.length > 0 && lines.length < MAX_DOUBTFUL_ROWS && headings.some(describesRun))
  );
}

/** `threads` is a number of clients, but `thread` is the client of a request. */
function describesRun(heading: string): boolean {
  const role = descriptionIn(heading)?.role;
  if (role === 'workers') return findColumn([heading], 'client') < 0;
  return role === 'fault' || role === 'database' || /scenario|experiment/i.test(heading);
}

/** A log flags the success of its requests with 0 and 1, and numbers them. */
function countsRequests(column: Column): boolean {
  if (meaningOf(column.heading)?.measure !== 'throughput_per_s' || !measureOfSeries(column)) return false;
  const numbers = column.cells.map(Number.parseFloat);
  const isFlagOrIndex =
    !numbers.some((number) => number > 1) || differencesOf(numbers).every((rise) => rise === 1);
  return !isFlagOrIndex || meaningOf(column.heading)?.form === 'throughput';
}

/** A request has a time and a latency, or a start and an end. Its log may also have a target rate, or a running mean. */
function hasRequests({ path, columns }: Cells, told: Told): boolean {
  if (told.columns.latency) return true;
  const rate = columns.find(({ heading }) => isResult(heading) && !isPlainLatency(heading));
  const headings = columns.filter((column) => !countsRequests(column)).map(({ heading }) => heading);
  const find = (role: 'due' | 'start' | 'end' | 'latency' | 'outcome') =>
    headings[findColumn(headings, role)];
  const [start, latency] = [find('due') ?? find('start'), find('latency')];
  const hasOutcome = (told.columns.outcome ?? find('outcome')) !== undefined;
  if (!latency) return Boolean(start && find('end')) && !rate && !areIntervals(columns, start, find('end'));
  // a run has a start and a duration too
  if (rate && !isPlainLatency(latency)) return false;
  const instant = start ?? find('end');
  if (!instant) return hasOutcome && findVagueTime(headings) >= 0 && !(rate && headings.some(describesRun));
  if (!rate || hasOutcome || /^(sent|due|intended|scheduled)/.test(plainName(instant))) return true;
  throw question(path, `with ${instant}, ${latency} and ${rate.heading}, a row may be a request or many`, {
    'each row is a run': option('mean', latency),
    'each row is an interval': option('time', instant),
    'each row is a request': option('latency', latency),
  });
}

/** Intervals follow each other without a pause. */
function areIntervals(columns: readonly Column[], start?: string, end?: string): boolean {
  const cellsOf = (name?: string) => columns.find(({ heading }) => heading === name)?.cells ?? [];
  return cellsOf(end)[0] === cellsOf(start)[1];
}

// These limits are chosen. Most runs are longer than a short step, and few configurations have so many trials.
export const SHORT_STEP_S = 10;
export const MANY_ROWS = 12;

/** False if the times cannot be those of intervals: they are durations, or the other columns make a run of each row. */
function mayBeSampled(sample: Cells, { times, isAbsolute }: Clock): boolean {
  const distinct = [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b);
  if (distinct.length < MIN_ROWS) return false;
  const described = sample.columns.filter(({ heading }) => describesRun(heading) || descriptionIn(heading));
  const runs = new Set(rowsOf(sample).map((row) => described.map(({ cells }) => cells[row]).join('\n')));
  const rowsPerRun = times.length / runs.size;
  // a consensus protocol has rounds within a run
  const hasTrials = described.some(
    ({ heading }) => /^(trial|run_id)$/.test(descriptionIn(heading)?.role ?? '') && !/round/i.test(heading),
  );
  if (hasTrials && rowsPerRun < MIN_ROWS) return false;
  if (isAbsolute)
    return runs.size === 1 || rowsPerRun >= MANY_ROWS || usualStep(differencesOf(distinct)) <= SHORT_STEP_S;
  const steps = differencesOf(times);
  const rises = fractionOf(steps, (step) => step >= 0) > 0.75 || evenness(differencesOf(distinct)) > 0.8;
  // a clock starts near 0, unless it is that of a machine
  const span = at(distinct, distinct.length - 1) - at(distinct, 0);
  const isMachineClock = distinct.length >= MANY_ROWS && (span >= 1 || steps.every((step) => step > 0));
  return rises && (at(distinct, 0) <= span || isMachineClock);
}
