import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Estimate, geometricEstimate } from '../core/interval.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { campaignAdvice, hasTotals, keepOneDatabase } from '../core/setting.js';
import { baselineOf } from '../derived/baseline.js';
import {
  type Configuration,
  configurations,
  confirmedConfigurations,
  inOneSession,
} from '../derived/configurations.js';
import { KINDS, type Kind } from '../derived/find-service-levels.js';
import { causesLeaderLoss } from '../derived/leader-losses.js';
import { comparableDurationS, trials } from '../derived/trials.js';
import { CURVE_SHARES, NAMED_SHARES } from '../latencies.js';
import { performanceMeans } from './means.js';

/** The latency of successful reads, or writes, during a fault or without one. */
export interface Latencies extends Configuration {
  kind: Kind;
  /** The percentiles, from the shortest latency to the longest. `ms` is the geometric mean over the trials. */
  points: { share: number; ms: Estimate }[];
}

export interface Distribution extends Latencies {
  /** The role of the node with the fault. The distribution of a baseline has the role of the fault that is compared with it. */
  role: 'leader' | 'follower';
  /** The same kind of request in the runs without a fault. Left out if those runs have no latencies. */
  baseline?: Distribution;
}

/** The percentiles of each run during its fault. Without a fault, or if the time of the fault is unknown, the whole run counts. */
const percentilesByRun = cached(async (data) => {
  const rows = await data.query<{ run_id: string; kind: Kind; share: number; ms: number; n: number | null }>(
    `SELECT run_id, kind, share, greatest(since_due_ns / 1e6, 1e-6) AS ms, n::DOUBLE AS n
     FROM latencies JOIN runs USING (run_id)
     QUALIFY latencies.part = if(fault <> '${NO_FAULT}' AND inject_at_s IS NOT NULL AND bool_or(latencies.part <> 'all') OVER (PARTITION BY run_id), 'during', 'all')`,
  );
  const byRun = groupBy(rows, ({ run_id }) => run_id);
  return (run: string, kind: Kind) =>
    new Map(
      byRun
        .get(run)
        ?.filter((row) => row.kind === kind)
        .map((row) => [row.share, row]),
    );
});

/**
 * Returns a function that finds the percentiles of latency of a configuration.
 * @param minSlower a percentile is left out if fewer than this many requests of a trial took longer
 */
export async function percentileFinder(data: Queryable, shares: readonly number[], minSlower: number) {
  const percentilesOf = await percentilesByRun(data);
  return ({ trials }: Configuration, kind: Kind): Latencies['points'] => {
    const ofTrials = trials.map(({ run_id }) => percentilesOf(run_id, kind));
    return shares.flatMap((share) => {
      const values = ofTrials.flatMap((percentiles) => {
        const row = percentiles.get(share);
        // the margin allows for rounding: 10 * (1 - 0.9) is just below 1
        return row && (row.n ?? Infinity) * (1 - share) >= minSlower - 1e-9 ? [row.ms] : [];
      });
      return values.length === trials.length ? [{ share, ms: geometricEstimate(values) }] : [];
    });
  };
}

/**
 * The latency during each fault, and in the comparable runs without a fault. Closed loops are left out if the fault takes the leader away.
 * Their workers send nothing while they wait, so hardly any request would show the outage.
 * @throws MissingData if no fault has a baseline
 */
export const latencyDistributions = cached(async (data): Promise<Distribution[]> => {
  const pointsOf = await percentileFinder(data, CURVE_SHARES, 1);
  const all = await confirmedConfigurations(data);
  const withoutFault = all.filter(({ fault }) => fault === NO_FAULT);
  const candidates = all.flatMap((one): Distribution[] => {
    const { target_role: role } = one;
    const base = baselineOf(one, withoutFault);
    if (!base || (role !== 'leader' && role !== 'follower')) return [];
    if (one.arrivals !== 'open' && causesLeaderLoss(one)) return [];
    return KINDS.map((kind) => {
      const baseline: Distribution = { ...base, kind, role, points: pointsOf(base, kind) };
      return {
        ...one,
        kind,
        role,
        points: pointsOf(one, kind),
        ...(baseline.points.length > 0 && { baseline }),
      };
    });
  });
  const ofStudy = (await hasTotals(data)) ? await performanceMeans(data) : [];
  for (const { baseline, ...mean } of ofStudy.filter(({ workload }) => workload === SLICED_WORKLOAD)) {
    const { target_role: role, kind } = mean;
    if (!baseline || (role !== 'leader' && role !== 'follower')) continue;
    candidates.push({
      ...mean,
      role,
      points: pointsOf(mean, kind),
      baseline: { ...baseline, baseline: undefined, role, points: pointsOf(baseline, kind) },
    });
  }
  const measured = candidates.filter(({ points }) => points.length > 0);
  if (measured.length === 0 && (await hasTotals(data)))
    throw new MissingData('no latencies of single requests under a fault, only totals');
  if (measured.length === 0)
    throw new MissingData(
      'no usable run with a fault on the leader or a follower, or no run without a fault to compare with',
    );
  return measured;
});

/** The latency during the same fault, with an open loop and with a closed one. */
export type LoopPair = Record<'open' | 'closed', Latencies[]>;

/**
 * Finds the faults that were injected with both an open and a closed loop.
 * @throws MissingData if there are none
 */
export async function loopPairs(data: Queryable): Promise<LoopPair[]> {
  const pointsOf = await percentileFinder(data, NAMED_SHARES, 0);
  const withLatency = (one: Configuration) =>
    KINDS.map((kind) => ({ ...one, kind, points: pointsOf(one, kind) }));
  const faultTrials = keepOneDatabase(await trials(data)).filter(({ fault }) => fault !== NO_FAULT);
  const faults = groupBy(inOneSession(configurations(faultTrials)), loopPairKey);
  const pairs = [...faults.values()].flatMap((same): LoopPair[] => {
    // open loops may have several rates, but a line in the figure can show only one, so the first is taken
    const [open, closed] = ['open', 'closed'].map((loop) => same.find(({ arrivals }) => arrivals === loop));
    return open && closed ? [{ open: withLatency(open), closed: withLatency(closed) }] : [];
  });
  if (pairs.length === 0)
    throw new MissingData(
      `no fault in both an open and a closed loop${await campaignAdvice(data, 'add the scenarios crash-leader and crash-leader-closed to the campaign')}`,
    );
  return pairs;
}

/** Returns a key that two configurations share if they differ only in how requests arrive. */
function loopPairKey(one: Configuration): string {
  const { arrivals: _, rate: __, spacing: ___, ...clientSettings } = JSON.parse(one.client_settings ?? '{}');
  const fault = [one.fault, one.target_role, one.severity, comparableDurationS(one)];
  const cluster = [one.debian_release, one.node_address, one.node_settings];
  return JSON.stringify([fault, cluster, one.workload, one.workers, clientSettings]);
}
