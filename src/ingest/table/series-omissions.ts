// A series keeps one column of failures and a few latencies for each throughput. Any other may be the only one that shows harm.

import { naturalOrder } from '../../common/natural-order.js';
import { at } from '../series/numbers.js';
import { isStatisticOrTime, measureIn } from '../totals/headings.js';
import { meansFailed } from '../totals/status.js';
import { type Column, isNumeric } from './cells.js';
import { clockName, hasInstants } from './clock.js';
import { measureOfSeries } from './measures.js';
import type { MeasureColumn } from './roles.js';
import type { SeriesTable } from './series-doubts.js';
import type { Rows } from './series-groups.js';

/** Returns the unused columns with failures, with latencies that no used percentile bounds, or with numbers, changing words or words of failure of unknown meaning. */
export function omittedColumns(
  table: SeriesTable,
  used: readonly MeasureColumn[],
  naming: readonly Column[],
): Column[] {
  const { measures, described, ignored, parameters = [] } = table.roles;
  const settled = [
    ...used.map(({ column }) => column),
    ...naming.filter(({ cells }) => !cells.some(tellsOfHarm)),
    table.clock.column,
    ...Object.values(described).filter((column) => column !== described.note),
    ...ignored,
    ...parameters,
  ];
  const mayShowHarm = (column: Column): boolean => {
    const measure = measures.find((known) => known.column === column) ?? unusedMeasureIn(column);
    if (measure) return hasFailures(measure) || isOtherLatency(measure, used);
    if (hasInstants(column) || isStatisticOrTime(column.heading) || isSecondClock(table, column))
      return false;
    // even a constant number may be a share of successes
    return isNumeric(column) || new Set(column.cells).size > 1 || tellsOfHarm(column.cells[0] ?? '');
  };
  return table.columns.filter((column) => !settled.includes(column) && mayShowHarm(column));
}

const BAD_STATE = /^(down|dead|offline|degraded|unhealthy|unavailable|unreachable)$/i;

const tellsOfHarm = (cell: string): boolean => meansFailed(cell) || BAD_STATE.test(cell);

/** Those below the p99, with their decimals. */
const PERCENTILE = /(?<![\d.])([1-8]\d|9[0-8])([._]\d+)?(?!\d)/;

/** Finds a measure that `--columns` has displaced, or a percentile such as p98, which no dataset has. */
function unusedMeasureIn(column: Column): MeasureColumn | undefined {
  const displaced = measureOfSeries(column);
  if (displaced) return { ...displaced, column };
  const [, digits] = PERCENTILE.exec(column.heading) ?? [];
  const measure = measureIn(column.heading.replace(PERCENTILE, '99'));
  return digits && measure?.name === 'p99' ? { role: `p${digits}`, kind: measure.kind, column } : undefined;
}

/** A time that stands still or falls while the clock goes on, such as that since the last success, is a measure. */
function isSecondClock({ series, clock }: SeriesTable, column: Column): boolean {
  if (clockName(column.heading) !== 'clear') return false;
  const timeAt = (row: number) => Number.parseFloat(column.cells[row]?.replace(',', '.') ?? '');
  const orderOfNumbers = (row: number, before: number) => timeAt(row) - timeAt(before);
  const orderOfTexts = (row: number, before: number) =>
    naturalOrder(column.cells[row] ?? '', column.cells[before] ?? '');
  const order = isNumeric(column) ? orderOfNumbers : orderOfTexts;
  const lags = (row: number, before: number) =>
    at(clock.times, row) > at(clock.times, before) && order(row, before) <= 0;
  const everLags = (rows: Rows) => rows.some((row, i) => i > 0 && lags(row, at(rows, i - 1)));
  return !series.some(everLags);
}

const isAboveZero = (cell: string): boolean => /^[0.,]*[1-9]/.test(cell);

function hasFailures({ role, column }: MeasureColumn): boolean {
  return /errors|failed/.test(role) && column.cells.some(isAboveZero);
}

/** It is 0 beyond the p99, because a few slow requests are no outage. */
function percentileOf({ role }: MeasureColumn): number {
  return role === 'mean' ? 50 : Number(/^p(\d\d)$/.exec(role)?.[1] ?? 0);
}

function isOtherLatency(measure: MeasureColumn, used: readonly MeasureColumn[]): boolean {
  const ofSameRequests = used.filter(
    ({ kind, label }) => kind === measure.kind && label === (measure.label ?? ''),
  );
  return percentileOf(measure) > Math.max(0, ...ofSameRequests.map(percentileOf));
}
