// A series keeps one column of failures and a few latencies for each throughput. Any other may be the only one that shows harm.

import { measureIn } from '../totals/headings.js';
import type { Column } from './cells.js';
import type { MeasureColumn } from './roles.js';
import type { SeriesTable } from './series-doubts.js';

/** Returns the unused columns with failures, and those of latencies that no used percentile bounds. */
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
    .filter((measure) => hasFailures(measure) || isOtherLatency(measure, used))
    .map(({ column }) => column);
}

const countsFailures = ({ role }: MeasureColumn): boolean => /errors|failed/.test(role);
const isAboveZero = (cell: string): boolean => /^[0.,]*[1-9]/.test(cell);

function hasFailures(measure: MeasureColumn): boolean {
  return countsFailures(measure) && measure.column.cells.some(isAboveZero);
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
