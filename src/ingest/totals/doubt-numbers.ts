// Checks that the numbers of a table can be what their headings say.

import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { plainName } from '../logs/column-names.js';
import { FAILURE_WORD } from '../logs/meanings.js';
import { UnclearFile } from '../unclear-file.js';
import type { Columns, MeasureColumn } from './columns.js';
import type { Grid, GridRow } from './grid.js';
import { type NumberReader, numberReader, totalsIn } from './numbers.js';
import { textOf } from './row-settings.js';
import { isMarkedFailed } from './run-rows.js';

/** Returns notes. @throws UserError if the numbers contradict their headings */
export function doubtNumbers(grid: Grid, columns: Columns): string[] {
  const read = numberReader(grid);
  const rows = grid.rows.filter((row) => !isMarkedFailed(row, columns));
  for (const measures of groupBy(columns.measures, ({ kind }) => kind).values())
    for (const row of rows) requirePossibleLatencies(grid.path, row, measures, read);
  return [...doubtWholeOps({ ...grid, rows }, columns, read), ...failureWordNotes(rows, columns)];
}

/** Half of the requests take at least the median, so they alone bring the mean to half of it. */
const LOWER_BOUNDS = [
  { name: 'mean', ofMedian: 0.5, rule: 'a mean cannot be below half of the median' },
  { name: 'p99', ofMedian: 1, rule: 'a p99 cannot be below the median' },
] as const;

function requirePossibleLatencies(
  path: string,
  row: GridRow,
  measures: readonly MeasureColumn[],
  read: NumberReader,
): void {
  const columnFor = (name: string) =>
    measures.find((column) => column.name === name && row.fields[column.heading]);
  const median = columnFor('p50');
  const [total] = totalsIn(row, measures, ANY_REQUEST, read);
  if (!median || !total?.p50_ms) return;
  for (const { name, ofMedian, rule } of LOWER_BOUNDS) {
    const column = columnFor(name);
    const ms = total[`${name}_ms`];
    if (!column || ms === null || ms >= ofMedian * total.p50_ms) continue;
    const leastMedianMs = total.p50_ms - lastDigitMs(row, median);
    if (ms + lastDigitMs(row, column) >= ofMedian * leastMedianMs) continue;
    throw new UnclearFile(
      path,
      `${row.place(column.heading)}: ${rule}, but it is ${ms} ms, and ${median.heading} is ${total.p50_ms} ms. Check their units and meanings`,
    );
  }
}

/** By how much a latency may have been rounded. */
function lastDigitMs(row: GridRow, column: MeasureColumn): number {
  const decimals = /[.,](\d+)\D*$/.exec(row.fields[column.heading] ?? '')?.[1]?.length ?? 0;
  const [total] = totalsIn(row, [{ ...column, name: 'mean' }], ANY_REQUEST, () => 10 ** -decimals);
  return total?.mean_ms ?? 0;
}

/** A chosen limit. By Little's law, a rate times its mean latency is the number of requests in flight. */
const MAX_IN_FLIGHT_PER_WORKER = 3;
const DURATION =
  /^(wall|time|dur|window|span|measured?|(wall|total|test|run|bench|phase)_?(time|clock|duration))(_(m?s|secs?|seconds))?$/;

/** Whole numbers below `ops` may be rates or counts. @throws UserError if another column suggests counts */
function doubtWholeOps({ path, rows, headings }: Grid, columns: Columns, read: NumberReader): string[] {
  const doubtful = columns.measures.filter(
    ({ name, heading, isTold, mayBeCount }) =>
      name === 'throughput' &&
      !isTold &&
      mayBeCount &&
      rows.every(({ fields }) => /^\d*$/.test(fields[heading] ?? '')),
  );
  if (doubtful.length === 0) return [];
  const names = doubtful.map(({ heading }) => heading).join(', ');
  const duration = headings.find(
    (heading) =>
      DURATION.test(plainName(heading)) && rows.every(({ fields }) => Number(fields[heading]) < 1e8),
  );
  const isTooHigh = (row: GridRow) =>
    totalsIn(row, columns.measures, ANY_REQUEST, read).some(({ throughput_per_s, mean_ms, p50_ms }) => {
      const inFlight = ((throughput_per_s ?? 0) * (mean_ms ?? p50_ms ?? 0)) / 1000;
      return inFlight > MAX_IN_FLIGHT_PER_WORKER * Number.parseInt(textOf(row, columns, 'workers'), 10);
    });
  if (!duration && rows.filter(isTooHigh).length <= rows.length / 2)
    return [
      `${names} is read as requests per second. If it counts the requests of a run, divide it by their duration in a --query`,
    ];
  const reason = duration
    ? `${duration} may be a duration`
    : 'it is too high a rate for these workers and latencies';
  throw new UnclearFile(path, `${path}: ${names} may be a count, because ${reason}`);
}

function failureWordNotes(rows: readonly GridRow[], { unused }: Columns): string[] {
  return unused.flatMap((heading) => {
    const row = rows.find(({ fields }) => FAILURE_WORD.test(fields[heading] ?? ''));
    return row
      ? `the unused column ${heading} says ${JSON.stringify(row.fields[heading]?.slice(0, 40))} in line ${row.line}, but that run counts. If it failed, delete its results, and keep its row`
      : [];
  });
}
