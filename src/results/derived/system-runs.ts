import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { releaseOf } from '../../vocabulary/databases.js';
import type { Queryable } from '../core/query.js';
import { NOT_CALIBRATION } from '../core/run-filters.js';
import { inSystemOrder } from '../core/system-order.js';
import { type Impact, impacts, type RunImpact } from './impacts.js';
import { runsAsTrials } from './trials.js';

export type SystemRun = Row<'runs'> & RunImpact;

export interface SystemRuns {
  /** All its runs, also those that failed, were repeated or were not confirmed. */
  runs: SystemRun[];
  /** The configurations that have usable runs. */
  impacts: Impact[];
}

/** Groups the runs of a dataset by their system: a stack, or a release of a built-in database. */
export async function runsBySystem(data: Queryable): Promise<SystemRuns[]> {
  const all = await data.query<SystemRun>(
    `SELECT runs.*, impact.* EXCLUDE (run_id) FROM runs LEFT JOIN impact USING (run_id) WHERE ${NOT_CALIBRATION}
     ORDER BY database, debian_release, run_id`,
  );
  const allImpacts = await impacts(data);
  const trials = await runsAsTrials(data);
  const trialOf = ([run]: readonly SystemRun[]) => trials.find(({ run_id }) => run_id === run?.run_id) ?? {};
  const systems = [...groupBy(all, releaseOf)].sort(([, a], [, b]) => inSystemOrder(trialOf(a), trialOf(b)));
  return systems.map(([release, runs]) => ({
    runs,
    impacts: allImpacts.filter((one) => releaseOf(one) === release),
  }));
}
