// A series keeps one column of failures and a few latencies for each throughput. Any other may be the only one that shows harm.

import { measureIn } from '../totals/headings.js';
import type { Column } from './cells.js';
import type { MeasureColumn } from './roles.js';
import type { SeriesTable } from './series-doubts.js';

/** Returns the columns of failures and latencies that are not used, unless a used one shows the same harm. */
export function omittedColumns({ columns, roles }: SeriesTable, used: readonly MeasureColumn[]): Column[] {
  const { measures, ignored, parameters = [] } = roles;
  const known = [...measures.map(({ column }) => column), ...ignored, ...parameters];
  const unknown = columns.filter((column) => !known.includes(column));
  const otherPercentiles = unknown.flatMap((column) => {
    const measure = measureIn(column.heading);
    return measure && /^p\d\d$/.test(measure.name) ? { role: measure.name, kind: measure.kind, column } : [];
  });
  return [...measures, ...otherPercentiles]
    .filter(({ column }) => !used.some((measure) => measure.column === column))
    .filter((measure) => hasOtherFailures(measure, used) || isOtherLatency(measure, used))
    .map(({ column }) => column);
}

const countsFailures = ({ role }: MeasureColumn): boolean => /errors|failed/.test(role);
const isAboveZero = (cell = ''): boolean => /^[0.,]*[1-9]/.test(cell);

function hasOtherFailures(measure: MeasureColumn, used: readonly MeasureColumn[]): boolean {
  if (!countsFailures(measure)) return false;
  const kept = used.filter(countsFailures);
  const isKept = (row: number) => kept.some(({ column }) => isAboveZero(column.cells[row]));
  return measure.column.cells.some((cell, row) => isAboveZero(cell) && !isKept(row));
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
