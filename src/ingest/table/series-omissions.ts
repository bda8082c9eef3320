// A series keeps one column of failures and a few latencies for each throughput. Any other may be the only one that shows harm.

import { namesFailures, namesShareOfSuccesses } from '../series/headings.js';
import { isStatisticOrTime, measureIn } from '../totals/headings.js';
import type { Column } from './cells.js';
import type { MeasureColumn } from './roles.js';
import type { SeriesTable } from './series-doubts.js';

const PERCENTILE_DIGITS = /(?<![\d.])\d\d(?![\d.])/;

/** Returns the unused columns with failures, and those of latencies that no used percentile bounds. */
export function omittedColumns({ columns, roles }: SeriesTable, used: readonly MeasureColumn[]): Column[] {
  const { measures, described, ignored, parameters = [] } = roles;
  const settled = [
    ...used.map(({ column }) => column),
    ...Object.values(described),
    ...ignored,
    ...parameters,
  ];
  return columns
    .filter((column) => !settled.includes(column))
    .filter((column) => {
      const measure = measures.find((known) => known.column === column) ?? percentileIn(column);
      return hasFailures(column, measure) || (measure !== undefined && isOtherLatency(measure, used));
    });
}

const isAboveZero = (cell: string): boolean => /^[0.,]*[1-9]/.test(cell);
const isPartOfAll = (cell: string): boolean => /^\d/.test(cell) && !/^(1|100)([.,]0*)? ?%?$/.test(cell);

function hasFailures({ heading, cells }: Column, measure: MeasureColumn | undefined): boolean {
  if (measure) return /errors|failed/.test(measure.role) && cells.some(isAboveZero);
  if (namesShareOfSuccesses(heading)) return cells.some(isPartOfAll);
  return namesFailures(heading) && !isStatisticOrTime(heading) && cells.some(isAboveZero);
}

/** Finds any percentile, also one such as p98 that no dataset has. */
function percentileIn(column: Column): MeasureColumn | undefined {
  const [digits] = PERCENTILE_DIGITS.exec(column.heading) ?? [];
  const measure = measureIn(column.heading.replace(PERCENTILE_DIGITS, '99'));
  return digits && measure?.name === 'p99' ? { role: `p${digits}`, kind: measure.kind, column } : undefined;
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
