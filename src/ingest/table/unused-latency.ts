import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { UNIT_NS } from '../logs/layout.js';
import type { MeasureColumn } from './roles.js';
import type { Rows } from './series-groups.js';

/** A series keeps a latency only with the throughput of the same operation type. Returns whether one of the others shows slow requests. */
export function hasSlowUnusedLatency(
  measures: readonly MeasureColumn[],
  used: readonly MeasureColumn[],
  rows: Rows,
): boolean {
  const unused = measures.filter(({ column }) => !used.some((measure) => measure.column === column));
  return unused.some(({ role, unit, column }) => {
    if (!unit || !/^(mean|p50|p95|p99)$/.test(role)) return false;
    return rows.some(
      (row) => Number.parseFloat(column.cells[row] ?? '') * UNIT_NS[unit] > LATE_AFTER_S * 1e9,
    );
  });
}
