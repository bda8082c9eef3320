import type { Row } from '../../dataset/schema.js';
import type { Queryable } from '../core/query.js';
import { NOT_CALIBRATION, NOT_REPLACED, ONLY_TOTALS } from '../core/setting.js';
import type { RunImpact } from './impacts.js';

/** A run with its impact. All measures of a run that failed are null. */
export type LimitedRun = RunImpact & { only_totals?: boolean } & Pick<
    Row<'runs'>,
    | 'status'
    | 'status_reason'
    | 'repeated'
    | 'fault'
    | 'fault_confirmed'
    | 'consistency'
    | 'consistency_reason'
    | 'source'
    | 'workload'
  >;

/** Returns the runs that must keep the limits, or only `run`. Writes that were lost in a run that was then repeated count all the same. */
export function limitedRuns(data: Queryable, run?: string): Promise<LimitedRun[]> {
  return data.query<LimitedRun>(
    `SELECT status, status_reason, repeated, fault, fault_confirmed, consistency, consistency_reason, source, workload, ${ONLY_TOTALS} AS only_totals, run_id, impact.* EXCLUDE (run_id) FROM runs LEFT JOIN impact USING (run_id)
     WHERE (${NOT_REPLACED} AND ${NOT_CALIBRATION} OR lost_writes > 0) AND run_id = coalesce($run, run_id) ORDER BY run_id`,
    { run: run ?? null },
  );
}
