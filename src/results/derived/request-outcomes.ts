// The outcomes of a configuration's requests, in a unit that does not depend on the length of its runs.

import { groupBy } from '../../common/group.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../../vocabulary/workloads.js';
import { meanOf, sumOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { type Configuration, configurationKey } from './configurations.js';
import { requestConfigurations } from './counted-runs.js';
import { type EstimateRow, outcomeEstimates } from './estimates.js';
import {
  type Kind,
  OUTCOME_SHARES,
  type OutcomeShare,
  outcomeShareFinder,
  serviceLevelFinder,
} from './find-service-levels.js';
import { impactByRun, outageS, type RunImpact } from './impacts.js';
import type { Trial } from './trials.js';

/**
 * An outage that ends by itself affects a fixed number of requests: `seconds` is that number over the offered rate, and `requests` is the
 * number itself, for a closed loop. A lasting effect has a fixed error rate, in `percent`.
 */
export type OutcomeUnit = 'seconds' | 'requests' | 'percent';

export const OUTCOMES = Object.keys(OUTCOME_SHARES) as OutcomeShare[];
export const BAD_OUTCOMES: readonly OutcomeShare[] = ['dropped', 'fail', 'unknown', 'late'];

export interface KindOutcomes {
  kind: Kind;
  means: Partial<Record<OutcomeShare, number>>;
  /** The sum of the bad outcomes: its mean, and its value in each trial. */
  affected: number;
  affectedByTrial: number[];
}

export interface RequestOutcomes extends Configuration {
  unit: OutcomeUnit;
  /** With a schedule, the requests that were due during the fault count, and can be late. Without one, those of the whole run count. */
  hasSchedule: boolean;
  /** The mean length of that time. */
  windowS: number;
  /** Whether the outage outlasted that time in some trials, so that the amounts are lower bounds. */
  isBound: boolean;
  kinds: KindOutcomes[];
  rows: EstimateRow[];
}

export async function requestOutcomes(data: Queryable): Promise<RequestOutcomes[]> {
  const estimatesByKey = groupBy(await outcomeEstimates(data), configurationKey);
  const impacts = await impactByRun(data);
  const outcomesOf = await outcomeFinder(data);
  return (await requestConfigurations(data)).flatMap((configuration) => {
    const { trials } = configuration;
    const ofKinds = (estimatesByKey.get(configurationKey(configuration)) ?? []).filter(
      ({ estimates }) => estimates.fail,
    );
    const hasSchedule = ofKinds.some(({ estimates }) => estimates.in_time);
    const transient = trials.filter((trial) => isTransient(trial, impacts.get(trial.run_id), hasSchedule));
    const transientUnit = hasSchedule ? 'seconds' : 'requests';
    const unit: OutcomeUnit = transient.length > 0 ? transientUnit : 'percent';
    const kinds = ofKinds.flatMap(({ kind }) => outcomesOf(trials, kind, unit) ?? []);
    if (kinds.length === 0) return [];
    const isBound =
      unit !== 'percent' &&
      trials.some((trial) => !recoveredInWindow(trial, impacts.get(trial.run_id), hasSchedule));
    const windowS = meanOf(
      trials.map((trial) => (hasSchedule ? trial.to_s - trial.from_s : trial.duration_s)),
    );
    const rows = ofKinds.flatMap((estimates) => estimates.rows);
    return { ...configuration, unit, hasSchedule, windowS, isBound, kinds, rows };
  });
}

/** A slow node may cause short outages again and again, so it counts only if it lost the leadership. */
function isTransient(trial: Trial, impact: RunImpact | undefined, hasSchedule: boolean): boolean {
  // the writes of the fill phase fail with or without a fault
  if (!impact || trial.fault === NO_FAULT || trial.workload === FILLING_WORKLOAD) return false;
  const losesNode = faultDescription(trial.fault)?.unavailable || impact.failover_s !== null;
  const isSingleEvent = losesNode || (trial.severity === null && Boolean(impact.disruption_s));
  return isSingleEvent && recoveredInWindow(trial, impact, hasSchedule);
}

function recoveredInWindow(trial: Trial, impact: RunImpact | undefined, hasSchedule: boolean): boolean {
  if (!impact?.recovered) return false;
  if (!hasSchedule) return true;
  return !impact.until_lift && (impact.back_s ?? outageS(impact)) < trial.to_s - trial.from_s;
}

async function outcomeFinder(data: Queryable) {
  const sharesOf = await outcomeShareFinder(data);
  const serviceLevelOf = await serviceLevelFinder(data);
  const counts = await data.query<{ run_id: string; kind: Kind; requests: number }>(
    'SELECT run_id, kind, sum(n)::DOUBLE AS requests FROM errors GROUP BY ALL',
  );
  const requestsByKey = new Map(counts.map(({ run_id, kind, requests }) => [`${run_id}\n${kind}`, requests]));
  const allRequestsIn: Record<OutcomeUnit, (trial: Trial, kind: Kind) => number> = {
    seconds: (trial, kind) => serviceLevelOf(trial, kind)?.seconds ?? trial.duration_s,
    requests: ({ run_id }, kind) => requestsByKey.get(`${run_id}\n${kind}`) ?? 0,
    percent: () => 100,
  };
  return (trials: readonly Trial[], kind: Kind, unit: OutcomeUnit): KindOutcomes | undefined => {
    const measured = trials.flatMap((trial) => {
      const shares = sharesOf(trial, kind);
      return shares ? { shares, total: allRequestsIn[unit](trial, kind) } : [];
    });
    if (measured.length === 0) return undefined;
    const amountsOf = (outcomes: readonly OutcomeShare[]) =>
      measured.map(({ shares, total }) => total * sumOf(outcomes.map((outcome) => shares[outcome] ?? 0)));
    const means = Object.fromEntries(OUTCOMES.map((outcome) => [outcome, meanOf(amountsOf([outcome]))]));
    const affectedByTrial = amountsOf(BAD_OUTCOMES);
    return { kind, means, affected: meanOf(affectedByTrial), affectedByTrial };
  };
}
