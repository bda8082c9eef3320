import type { Row } from '../../dataset/schema.js';
import { isSystemFailure } from '../../vocabulary/failures.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import type { Queryable } from '../core/query.js';
import { CONFIRMED } from '../core/run-filters.js';

type FaultRun = Row<'runs'> & { is_usable: boolean | null };

/** Returns the runs with a fault if none of them has a result, and otherwise nothing. */
export async function faultRunsIfAllUnusable(data: Queryable): Promise<Row<'runs'>[]> {
  const runs = await data.query<FaultRun>(
    `SELECT *, status = 'complete' AND ${CONFIRMED} AS is_usable
     FROM runs WHERE fault NOT IN ('${NO_FAULT}', '${CONTROL_FAULT}') ORDER BY run_id`,
  );
  return runs.some((run) => run.is_usable || failedUnderFault(run)) ? [] : runs;
}

/** A system that breaks down under a fault has produced a result. One that never got as far as the fault has not. */
function failedUnderFault(run: FaultRun): boolean {
  return isSystemFailure(run) && run.failure !== 'workload_not_started' && run.failure !== 'no_leader';
}
