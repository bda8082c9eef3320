import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { UNIT_NS } from '../logs/layout.js';
import { option, question } from './questions.js';
import type { MeasureColumn } from './roles.js';
import type { SeriesTable } from './series-doubts.js';

function showsSlowStep({ role, unit, column }: MeasureColumn): boolean {
  if (!unit || !/^(mean|p50|p95|p99)$/.test(role)) return false;
  return column.cells.some((cell) => Number.parseFloat(cell) * UNIT_NS[unit] > LATE_AFTER_S * 1e9);
}

/** A series keeps the latency of an operation type only with its throughput. Without its only slow steps, it would pass any limit. */
export function requireSlowStepsKept({ path, roles }: SeriesTable, used: readonly MeasureColumn[]): void {
  const isUsed = ({ column }: MeasureColumn) => used.some((measure) => measure.column === column);
  const lost = roles.measures.filter(
    (measure) => !measure.label && !isUsed(measure) && showsSlowStep(measure),
  );
  const [first] = lost;
  if (!first || used.some(showsSlowStep)) return;
  const { heading } = first.column;
  throw question(path, `${heading} is over ${LATE_AFTER_S} s at times, but belongs to no throughput column`, {
    'take it for the latency of all requests': `${option(first.role, heading)}:${first.unit}`,
    'leave it out': option('ignore', ...lost.map(({ column }) => column.heading)),
  });
}
