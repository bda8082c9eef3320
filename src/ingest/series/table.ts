// Reads a table with a row for each interval of one or more runs.

import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import type { ColumnUse } from '../column-use.js';
import { plainName } from '../logs/column-names.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Head } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { optionName, shellWord } from '../logs/shell-word.js';
import type { TableContent, TotalsRun } from '../totals/run.js';
import { placeOf, readCells } from './cells.js';
import {
  columnNamed,
  isLatency,
  isThroughput,
  type MeasureColumn,
  type SeriesTable,
  withRoles,
} from './columns.js';
import { dataRateUnit } from './data-rate.js';
import { stepsIn, usualStep } from './groups.js';
import { ALL_REQUESTS } from './headings.js';
import { intervalsOf, type Stamp, toMicroseconds } from './intervals.js';
import { readingsIn, usedMeasures } from './measures.js';
import { at, fractionOf } from './numbers.js';
import { askAboutFault, requireClearReading, unclearSeries } from './questions.js';
import type { FoundSeries } from './recognise.js';
import type { Intervals, Series } from './run.js';
import { describeSeries, describingColumns, type Part } from './settings.js';

/** @throws UserError if the table can be read in several ways, or has a wrong cell */
export async function readSeriesTable(
  head: Head,
  { syntax, sample, told }: FoundSeries,
): Promise<TableContent> {
  const cells = await readCells(syntax, head, 'whole');
  const table = withRoles(cells, columnNamed(cells, sample.clock.heading), told);
  requireRegularRows(table);
  const used = usedMeasures(table);
  requireClearReading(table, used);
  const stamp = stampOf(table, used, told);
  const described = describeSeries(table, used, told);
  const runs = described.map(({ name, settings, parts }): TotalsRun => {
    const series = seriesOf(table, parts, stamp);
    const faultQuestion = parts.map(({ rows }) => askAboutFault(table, rows)).find(Boolean);
    const run = {
      totals: [],
      settings,
      faultQuestion,
      ...(described.length > 1 && { runName: name || 'trial-1' }),
    };
    return series.kinds.length > 0 ? { ...run, series } : { ...run, failure: 'its rows have no throughput' };
  });
  const notes = [...caveatNotes(table), ...dataRateNotes(used), ...subtractFailures(table, runs, used)];
  return { runs, notes, columns: columnUseOf(table, used, stamp) };
}

function requireRegularRows(table: SeriesTable): void {
  const { path, clock, series, lines, overlong, separator } = table;
  const long = overlong.find((row) => !Number.isNaN(clock.times[row]));
  if (long !== undefined)
    throw new UserError(
      `${path}, line ${lines[long]}: has more values than the first line. Put a value with “${separator}” in quotes`,
    );
  if (!(table.step > 0))
    throw new UserError(
      `${placeOf(table, 0, clock.heading)}: expected rising times such as 12.5, 14:03:10 or 2027-01-15T14:03:10Z, received ${clock.cells.slice(0, 3).join(', ')}`,
    );
  if (fractionOf(stepsIn(clock.times, series), (step) => step === 0) > 0.25)
    throw unclearSeries(
      table,
      `many rows have the same ${clock.heading}. They have to be added up, or told apart`,
    );
}

/** A clock that begins one step after 0 stamps the end of each interval, and so does that of a running total. */
function stampOf({ clock, series, step }: SeriesTable, used: readonly MeasureColumn[], told: Told): Stamp {
  if (used.some((column) => isThroughput(column) && column.form === 'cumulative')) return 'end';
  const words = plainName(clock.heading)
    .replace(/(since|from)_start/, '')
    .split('_');
  const stamps = ['start', 'end'] as const;
  const stated = stamps.find((stamp) => told.columns[stamp]) ?? stamps.find((stamp) => words.includes(stamp));
  const first = Math.min(...series.map((rows) => at(clock.times, at(rows, 0))));
  return stated ?? (Math.round(first / step) === 1 ? 'end' : 'start');
}

/** A relative clock that begins later than this, and than its own span, is that of a machine, not of the run. */
export const MAX_WARM_UP_S = 300;

function seriesOf(table: SeriesTable, parts: readonly Part[], stamp: Stamp): Series {
  const { times, isAbsolute, zone } = table.clock;
  const first = Math.min(...parts.map(({ rows }) => at(times, at(rows, 0))));
  const last = Math.max(...parts.map(({ rows }) => at(times, at(rows, rows.length - 1))));
  const keepsZero = !isAbsolute && first >= 0 && first <= Math.max(MAX_WARM_UP_S, last - first);
  const beginsEarlier = stamp === 'end' && parts[0]?.columns[0]?.form !== 'cumulative';
  const step =
    usualStep(
      stepsIn(
        times,
        parts.map(({ rows }) => rows),
      ),
    ) || table.step;
  const zeroS = keepsZero ? 0 : first - (beginsEarlier ? step : 0);
  const kinds = parts.map(({ kind, rows, columns }) => {
    const readings = readingsIn(table, columns, rows);
    return intervalsOf(
      { kind, readings, times: rows.map((row) => toMicroseconds(at(times, row) - zeroS)) },
      stamp,
      step,
    );
  });
  return {
    clock: { zeroNs: BigInt(Math.round(zeroS * 1e6)) * 1000n, isUnix: isAbsolute && zone !== 'day', zone },
    kinds: kinds.filter(({ time_s }) => time_s.length > 0),
  };
}

/** Returns notes. @throws UnclearFile if the throughput may or may not include the failures */
function subtractFailures(
  table: SeriesTable,
  runs: readonly TotalsRun[],
  used: readonly MeasureColumn[],
): string[] {
  const throughput = used.find(isThroughput);
  const failed = used.find(({ measure }) => measure === 'failed_per_s');
  const all = runs.flatMap(({ series }) => series?.kinds ?? []).filter(({ failed_per_s }) => failed_per_s);
  const successesOf = ({ throughput_per_s, failed_per_s = [] }: Intervals) =>
    Array.from(throughput_per_s, (rate, i) => rate - (at(failed_per_s, i) || 0));
  const rest = all.flatMap((own) => successesOf(own).filter((_, i) => at(own.failed_per_s ?? [], i) > 0));
  if (
    !throughput ||
    !failed ||
    throughput.isOfSuccesses ||
    rest.length === 0 ||
    rest.some((rate) => rate < 0)
  )
    return [];
  const countsAll = ALL_REQUESTS.test(throughput.heading);
  if (countsAll && rest.some((rate, i) => rate === 0 && rest[i + 1] === 0)) {
    for (const own of all) own.throughput_per_s = successesOf(own);
    return [
      `${failed.heading} is subtracted from ${throughput.heading}, which it equals while all requests fail`,
    ];
  }
  if (rest.includes(0) || (countsAll && !throughput.isTold))
    throw unclearSeries(table, `${throughput.heading} may or may not include ${failed.heading}`);
  return [`${throughput.heading} is taken for the requests that succeeded, without the failed ones`];
}

/** The word for a column in `--columns`. */
function roleOf({ measure, form }: MeasureColumn): string {
  if (measure === 'throughput_per_s') return form ?? 'throughput';
  if (measure === 'failed_per_s') return form === 'throughput' ? 'failed' : 'errors';
  return measure.replace('_ms', '');
}

function columnUseOf(table: SeriesTable, measures: readonly MeasureColumn[], stamp: Stamp): ColumnUse {
  const { clock, columns } = table;
  const roles = measures.map((column) => {
    const isRunningErrors = column.form === 'cumulative' && !isThroughput(column);
    return `${roleOf(column)}=${column.heading}${isRunningErrors ? ' (a running total)' : ''}`;
  });
  const taken = [clock, ...measures, ...describingColumns(table)].map(({ heading }) => heading);
  const unused = columns
    .map(({ heading }) => heading)
    .filter((heading) => !taken.includes(heading) && heading !== DATA_BLOCK);
  return { used: [`${stamp}=${clock.heading}`, ...roles], unused };
}

function dataRateNotes(used: readonly MeasureColumn[]): string[] {
  const units = new Set(used.filter(isThroughput).flatMap((column) => dataRateUnit([column]) ?? []));
  return [...units].map(
    (unit) =>
      `its throughput is in ${unit}, not requests/s. Only the timeline and the table of time series show that unit; relabel other figures with --labels`,
  );
}

function caveatNotes({ clock, lines, measures, series }: SeriesTable): string[] {
  const notes: string[] = [];
  if (!clock.hasUnit)
    notes.push(`${clock.heading} has no unit, and is taken for seconds (see --columns time=NAME:ms)`);
  const untimed = lines.filter((_, row) => Number.isNaN(clock.times[row]));
  if (untimed.length > 0)
    notes.push(`left out ${counted(untimed.length, 'line')} without a time, such as line ${untimed[0]}`);
  const repeats = stepsIn(clock.times, series).filter((step) => step === 0).length;
  if (repeats > 0)
    notes.push(`merged ${counted(repeats, 'row')} with the row before, which has the same time`);
  const pairs = measures
    .filter((column) => isLatency(column) && !column.unit && !column.label)
    .map((column) => `${roleOf(column)}=${optionName(column.heading)}:ms`);
  if (pairs.length > 0)
    notes.push(
      `latencies without a unit are not used. For milliseconds, add --columns ${shellWord(pairs.join())}`,
    );
  return notes;
}
