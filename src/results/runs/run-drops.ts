// The worst drop of each time series, and of each log whose fault has a time.

import { groupBy } from '../../common/group.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { cached } from '../core/query.js';
import { type Drop, type ServedStep, worstDrop } from '../outage/drops.js';
import { type Course, coursesByRun, dropTimesOf } from '../series/courses.js';
import { allRuns } from './run.js';
import { outageByRun } from './run-outages.js';

export type RunDrop = Drop & Pick<Course, 'run_id' | 'kind'>;

/** The failed requests of a log are in its outage. */
const LOG_STEPS_SQL = `
  SELECT run_id, time_s AS "fromS", time_s + width_s AS "toS", ok::DOUBLE AS count, NULL AS failed, p50_ms AS "latencyMs"
  FROM timelines WHERE run_id IN (SELECT run_id FROM runs WHERE workload = '${OWN_WORKLOAD}' AND inject_at_s > 0) ORDER BY run_id, time_s`;

/** A log has one drop at most, and a series one for each operation type. */
export const dropsByRun = cached(async (data): Promise<ReadonlyMap<string, RunDrop[]>> => {
  const runs = (await allRuns(data)).filter((run) => run.workload === OWN_WORKLOAD);
  if (runs.length === 0) return new Map();
  const logs = groupBy(
    await data.query<ServedStep & { run_id: string }>(LOG_STEPS_SQL),
    ({ run_id }) => run_id,
  );
  const [courses, outages] = [await coursesByRun(data), await outageByRun(data)];
  const drops = runs.flatMap(({ run_id, inject_at_s, lift_at_s, return_at_s }) => {
    const ofSeries = courses
      .get(run_id)
      ?.map((course) => ({ ...course, times: dropTimesOf(course, lift_at_s) }));
    const ofLog = {
      kind: 'request' as const,
      steps: logs.get(run_id)?.filter(({ toS }) => toS <= (return_at_s ?? Infinity)) ?? [],
      times: { faultS: inject_at_s ?? 0, liftS: lift_at_s, outages: outages.get(run_id)?.periods ?? [] },
    };
    return (ofSeries ?? [ofLog]).flatMap(({ kind, steps, times }) => {
      const drop = worstDrop(steps, times);
      return drop ? { ...drop, run_id, kind } : [];
    });
  });
  return groupBy(drops, ({ run_id }) => run_id);
});

/** 10 for a tenth of the throughput, or for ten times the latency. */
export const factorOfDrop = ({ usual, level, deepest }: Drop): number => usual / (deepest?.level ?? level);
