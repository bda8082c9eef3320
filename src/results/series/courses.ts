// Reads each imported time series, and finds its gaps.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import type { DropTimes, ServedStep } from '../outage/drops.js';
import { type Gaps, gapsOf, type SeriesTimes } from './gaps.js';

/** One operation type of a run. */
export interface Course extends SeriesTimes {
  readonly run_id: string;
  readonly kind: Row<'series'>['kind'];
  readonly steps: readonly ServedStep[];
  readonly gaps: Gaps;
  readonly run_flags: string | null;
}

/** An operation type that the load never sent, such as the writes of a read-only benchmark, has no course. */
const COURSES_SQL = `
  SELECT run_id, kind, run_flags, count(*) AS length, duration_s AS "durationS", inject_at_s AS "faultS", fault <> '${NO_FAULT}' AS "hasFault",
    round(median(width_s), 6) AS "stepS", bool_or(greatest(throughput_per_s, failed_per_s) > 0) AS "wasSent"
  FROM series JOIN runs USING (run_id) WHERE time_s < duration_s GROUP BY ALL ORDER BY run_id, kind`;

/** Tools print a latency of 0 for an interval without a response, which is no measurement. */
const STEPS_SQL = `
  SELECT time_s AS "fromS", time_s + width_s AS "toS", throughput_per_s * width_s AS count, failed_per_s * width_s AS failed,
    if(throughput_per_s > 0, coalesce(p50_ms, mean_ms, p95_ms, p99_ms), NULL) AS "latencyMs",
    if(throughput_per_s > 0, greatest(p50_ms, mean_ms, p95_ms, p99_ms), NULL) AS "tailMs"
  FROM series JOIN runs USING (run_id) WHERE time_s < duration_s ORDER BY run_id, kind, time_s`;

export const coursesByRun = cached(async (data): Promise<ReadonlyMap<string, Course[]>> => {
  type Heading = Omit<Course, 'steps' | 'gaps'> & { length: number | bigint; wasSent: boolean };
  const headings = await data.query<Heading>(COURSES_SQL);
  const allSteps = headings.length > 0 ? await data.query<ServedStep>(STEPS_SQL) : [];
  const sendingRuns = new Set(headings.filter(({ wasSent }) => wasSent).map(({ run_id }) => run_id));
  let end = 0;
  const courses = headings.flatMap(({ length, wasSent, ...course }) => {
    const steps = allSteps.slice(end, end + Number(length));
    end += steps.length;
    return wasSent || !sendingRuns.has(course.run_id)
      ? { ...course, steps, gaps: gapsOf(steps, course) }
      : [];
  });
  return groupBy(courses, ({ run_id }) => run_id);
});

/** Without the time of a fault, the first fifth of a series shows its usual service. */
export function dropTimesOf({ faultS, durationS, gaps }: Course, liftS: number | null = null): DropTimes {
  return { faultS: faultS ?? durationS / 5, liftS, outages: gaps.periods };
}
