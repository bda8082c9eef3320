// The outage of each run, whether it was measured from requests, stated as a number, or seen in a time series.

import type { Row } from '../../dataset/schema.js';
import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { cached, type Queryable } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import {
  impactByRun,
  isUnrecovered,
  outageS,
  type RunImpact,
  statedOutageByRun,
  wasDownBefore,
} from '../derived/impacts.js';
import { outageIntervals } from '../derived/outage-intervals.js';
import type { Pause } from '../outage/rules.js';
import { coursesByRun } from '../series/courses.js';
import { allRuns } from './run.js';
import { seriesByRun } from './series-summary.js';

export interface RunOutage {
  readonly run_id: string;
  readonly source: 'requests' | 'series' | 'stated';
  /** The sum of its parts. Null if the run does not show what its fault cost. */
  readonly seconds: number | null;
  readonly isBound: boolean;
  /** Null if that is not known. */
  readonly isUnrecovered: boolean | null;
  /** When each part was. Only known for the load of a tool. */
  readonly periods: readonly Pause[];
  /** Periods with only missing rows between them are one outage. */
  readonly count: number;
  /** Not for a series. */
  readonly impact?: RunImpact;
  /** Only for a series. */
  readonly stepS?: number;
}

export const outageByRun = cached(async (data): Promise<ReadonlyMap<string, RunOutage>> => {
  const all = [...(await ofRequests(data)), ...(await asStated(data)), ...(await ofSeries(data))];
  return new Map(all.map((outage) => [outage.run_id, outage]));
});

const recoveryOf = (impact: RunImpact): Pick<RunOutage, 'isBound' | 'isUnrecovered'> => ({
  isBound: isUnrecovered(impact),
  isUnrecovered: impact.recovered === null ? null : isUnrecovered(impact),
});

async function ofRequests(data: Queryable): Promise<RunOutage[]> {
  const impacts = await impactByRun(data);
  const outages: RunOutage[] = [];
  for (const run of await allRuns(data)) {
    const impact = impacts.get(run.run_id);
    if (!impact) continue;
    const periods = isOwnLoad(run) && impact.disruption_s ? await periodsOf(data, run, impact) : [];
    const parts = { seconds: costS(impact), periods, count: periods.length };
    outages.push({ run_id: run.run_id, source: 'requests', impact, ...parts, ...recoveryOf(impact) });
  }
  return outages;
}

function costS(impact: RunImpact): number | null {
  if (wasDownBefore(impact)) return null;
  // the oldest datasets only have the longest gap, which is never 0
  return impact.disruption_s === null && outageS(impact) <= LATE_AFTER_S ? 0 : outageS(impact);
}

/** If the intervals are not known, all time until the recovery stands in. */
async function periodsOf(data: Queryable, run: Row<'runs'>, { back_s }: RunImpact): Promise<Pause[]> {
  const faultS = run.inject_at_s ?? 0;
  const whole = { from_s: faultS, to_s: back_s === null ? run.duration_s : faultS + back_s };
  const intervals = (await outageIntervals(data)).get(run.run_id) ?? [whole];
  return intervals.map(({ from_s, to_s }) => ({ fromS: from_s, toS: to_s }));
}

async function asStated(data: Queryable): Promise<RunOutage[]> {
  return [...(await statedOutageByRun(data)).values()].map((impact) => ({
    run_id: impact.run_id,
    source: 'stated',
    seconds: impact.disruption_s,
    periods: [],
    count: 0,
    impact,
    isBound: false,
    isUnrecovered: isUnrecovered(impact),
  }));
}

/** The operation type with the most time at zero stands for its run. */
async function ofSeries(data: Queryable): Promise<RunOutage[]> {
  const courses = await coursesByRun(data);
  return [...(await seriesByRun(data))].map(([run_id, { kinds }]) => {
    const worst = kinds.reduce((a, b) => ((b.total_gap_s ?? -1) > (a.total_gap_s ?? -1) ? b : a));
    return {
      run_id,
      source: 'series',
      seconds: worst.total_gap_s,
      periods: courses.get(run_id)?.find(({ kind }) => kind === worst.kind)?.gaps.periods ?? [],
      count: worst.gaps ?? 0,
      stepS: worst.step_s,
      isBound: worst.is_lower_bound,
      isUnrecovered: kinds.some(({ ends_at_zero }) => ends_at_zero),
    };
  });
}
