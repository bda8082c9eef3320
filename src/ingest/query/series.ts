// Turns the rows of one run of a query into its time series.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { intervalsOf, toMicroseconds } from '../series/intervals.js';
import { at, differencesOf, usualStep } from '../series/numbers.js';
import { type Intervals, OPTIONAL_MEASURES } from '../series/run.js';
import type { TotalKind } from '../totals/run.js';
import { numberOf, type QueryRow, textOf, wrongValue } from './settings.js';
import { kindOf, type Measured } from './totals.js';

/** A gap that lacks only this fraction of a whole step is a missing row. */
const GAP_TOLERANCE = 0.2;
const MAX_MISSING_ROWS = 1e6;

/** The rows of all kinds, and the stated end of their run. */
type RunSpan = { rows: readonly QueryRow[]; endS: number | undefined };

/** @param rows in the order of time */
export function seriesOf(
  runName: string,
  rows: readonly QueryRow[],
  zeroS: number,
  durationS?: number | null,
): Measured {
  const span = { rows, endS: durationS ? zeroS + durationS : undefined };
  const byKind = groupBy(rows, kindOf);
  if (byKind.size > 1 && byKind.has(ANY_REQUEST))
    throw wrongValue('kind', 'read or write in all rows of a series, or in none', null);
  const kinds = [...byKind]
    .map(([kind, own]) => intervalsIn(runName, kind, withGapsSettled(runName, own, span), zeroS))
    .filter(({ time_s }) => time_s.length > 0);
  if (kinds.length === 0) return { totals: [], failure: 'the query gives it no throughput' };
  const clock = { zeroNs: BigInt(Math.round(zeroS * 1e6)) * 1000n, isUnix: zeroS > 1e9 };
  return { totals: [], series: { clock, kinds } };
}

/** `group by` makes no row for a time without requests, so a gap may be an outage. Only the query can say. */
function withGapsSettled(runName: string, rows: readonly QueryRow[], run: RunSpan): readonly QueryRow[] {
  const times = timesOf(rows);
  const runTimes = [...new Set(timesOf(run.rows))];
  const step = usualStep(differencesOf(times)) || usualStep(differencesOf(runTimes));
  return rows.flatMap((row, i) => {
    const width = numberOf(row, 'width_s') || step;
    const meaning = textOf(row, 'missing_rows');
    const zerosBetween = (fromS: number, toS: number): QueryRow[] => {
      const count = Math.floor((toS - fromS) / width + GAP_TOLERANCE);
      if (!width || !(count > 0) || meaning === 'unknown') return [];
      if (count > MAX_MISSING_ROWS)
        throw wrongValue('time_s', `times on one clock, such as ${times[i]}`, toS);
      if (meaning !== 'zero')
        throw new UserError(
          `in the run ${runName}, rows are missing between time_s ${times[i]} and ${toS}. If nothing succeeded then, add 'zero' as missing_rows. If that was not measured, add 'unknown' as missing_rows`,
        );
      return Array.from({ length: count }, (_, n) => ({ time_s: fromS + n * width, throughput_per_s: 0 }));
    };
    const time = at(times, i);
    const runEndS = run.endS ?? at(runTimes, runTimes.length - 1) + width;
    const nextS = times[i + 1] ?? (meaning === 'zero' ? runEndS : time);
    const before = i === 0 && meaning === 'zero' ? zerosBetween(at(runTimes, 0), time) : [];
    return [...before, row, ...zerosBetween(time + width, nextS)];
  });
}

const timesOf = (rows: readonly QueryRow[]): number[] => rows.map((row) => Number(row['time_s']));

function intervalsIn(runName: string, kind: TotalKind, rows: readonly QueryRow[], zeroS: number): Intervals {
  const times = rows.map((row) => toMicroseconds(Number(row['time_s']) - zeroS));
  const widths = rows.map((row) => numberOf(row, 'width_s') || Number.NaN);
  const steps = differencesOf(times);
  const clash = steps.findIndex((step, i) => step === 0 || step < 0.99 * at(widths, i));
  if (clash >= 0)
    throw new UserError(
      `in the run ${runName}, two rows of the query cover time_s ${rows[clash + 1]?.['time_s']}. Add them up with sum and group by, or add the column that tells their runs apart, such as trial`,
    );
  if (rows.length === 1 && !at(widths, 0))
    throw new UserError(
      `the run ${runName} has only one row. Each column that is no standard measure separates runs: leave out those that change within a run`,
    );
  const readings = (['throughput_per_s', ...OPTIONAL_MEASURES] as const)
    .filter((measure) => rows.some((row) => measure in row))
    .map((measure) => ({ measure, values: rows.map((row) => numberOf(row, measure) ?? Number.NaN) }));
  const intervals = intervalsOf({ kind, times, readings }, 'start', usualStep(steps) || at(widths, 0));
  const widthAt = new Map(times.map((time, i) => [time, at(widths, i)]));
  const width_s = Array.from(intervals.time_s, (time, i) => widthAt.get(time) || at(intervals.width_s, i));
  return { ...intervals, width_s };
}
