import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { crossingOf } from '../core/crossing.js';
import { type Estimate, shareEstimate, sumOf } from '../core/interval.js';
import { cached, MissingData } from '../core/query.js';
import {
  type Configuration,
  configurationKey,
  confirmedConfigurations,
  inOneSession,
} from './configurations.js';
import { absoluteEstimates } from './estimates.js';
import { KINDS, type Kind, serviceLevelFinder } from './levels.js';
import { faultDurationS, type Trial } from './trials.js';

/** The shares of reads, or of writes, that were not served within 1 s. */
interface LostShares {
  /** The share among the requests that were due during the fault. */
  during: Estimate;
  /** The share among the requests that were due after the lift. Null if the fault lasted to the end of the run. */
  after: Estimate | null;
}

/** The same fault at several severities. A request is lost if it is not served within 1 s. `trials` has the trials of all severities. */
export interface Sweep extends Configuration {
  /** How long the fault lasted, in s. */
  for_s: number;
  /** The share of reads among all requests. */
  readShare: number;
  /** What each severity costs, from the mildest to the hardest. */
  points: (Partial<Record<Kind, LostShares>> & { severity: number; trials: number })[];
  /** The severities at which a tenth, and half, of the requests are lost. */
  criticalSeverities: Partial<
    Record<Kind, Record<keyof typeof CRITICAL_SHARES, ReturnType<typeof crossingOf>>>
  >;
}

export const CRITICAL_SHARES = { tenth: 0.1, half: 0.5 } as const;

/** A scenario is a sweep if it has at least this many severities, or if its faults have several durations. */
const MIN_SEVERITIES = 5;

/**
 * Finds the sweeps in open loops. The share of lost requests at each severity is 1 minus `in_time` in the table `estimates`.
 * @throws MissingData if no scenario is a sweep
 */
export const sweeps = cached(async (data): Promise<Sweep[]> => {
  const serviceLevelsOf = await serviceLevelFinder(data);
  const afterLift = await data.query<{ run_id: string; kind: Kind; lost: number }>(
    `SELECT run_id, kind, 1 - sum(within_1s) / sum(offered) AS lost
     FROM seconds JOIN load_times USING (run_id) JOIN runs USING (run_id)
     WHERE second >= round((lift_ns - start_ns) / 1e9) AND second < duration_s GROUP BY run_id, kind HAVING sum(offered) > 0`,
  );
  const lostAfterLift = new Map(afterLift.map(({ run_id, kind, lost }) => [`${run_id} ${kind}`, lost]));
  const inTime = new Map(
    (await absoluteEstimates(data)).map((one) => [
      `${configurationKey(one)} ${one.kind}`,
      one.estimates.in_time,
    ]),
  );
  const lostShareOf = (one: Configuration, kind: Kind): Estimate | undefined => {
    const served = inTime.get(`${configurationKey(one)} ${kind}`);
    if (!served) return undefined;
    const { value, low, high, trials } = served;
    const complement = (share: number | null) => (share === null ? null : 1 - share);
    return { value: 1 - value, low: complement(high), high: complement(low), trials };
  };
  const countOffered = (all: readonly Trial[], kind: Kind) => {
    const rows = all.flatMap((trial) => serviceLevelsOf(trial, kind, { from_s: 0, to_s: trial.duration_s }));
    return sumOf(rows.map(({ offered }) => offered ?? 0));
  };

  const faults = (await confirmedConfigurations(data)).filter(({ fault }) => fault !== NO_FAULT);
  const openLoops = inOneSession(faults).filter(
    ({ arrivals, severity, lift_at_s }) => arrivals === 'open' && severity !== null && lift_at_s !== null,
  );
  const scenarios = groupBy(openLoops, ({ campaign, scenario }) => `${campaign}\n${scenario}`);
  const sweepScenarios = [...scenarios.values()].filter(
    (same) =>
      new Set(same.map(({ severity }) => severity)).size >= MIN_SEVERITIES ||
      new Set(same.map(faultDurationS)).size > 1,
  );
  if (sweepScenarios.length === 0)
    throw new MissingData(
      'no fault with five severities in an open loop: add a scenario such as sweep-cpu-limit to the campaign',
    );
  // clients choose reads and writes at random, so the share of reads is pooled over all sweeps with the same mix, to give them one value
  const mixOf = ({ workload, client_settings }: Configuration) =>
    `${workload} ${JSON.stringify(JSON.parse(client_settings ?? '{}').mix)}`;
  const readShareByMix = new Map(
    [...groupBy(sweepScenarios.flat(), mixOf)].map(([mix, same]) => {
      const trials = same.flatMap((one) => one.trials);
      const reads = countOffered(trials, 'read');
      return [mix, reads / (reads + countOffered(trials, 'write'))] as const;
    }),
  );
  const curves = groupBy(sweepScenarios.flat(), (one) =>
    configurationKey({ ...one, severity: null, faults: null }),
  );
  return [...curves.values()]
    .map((severities): Sweep => {
      const trials = severities.flatMap((one) => one.trials);
      const kinds = KINDS.filter((kind) => severities.every((one) => lostShareOf(one, kind)));
      const mapKinds = <T>(make: (kind: Kind) => T) =>
        Object.fromEntries(kinds.map((kind) => [kind, make(kind)])) as Partial<Record<Kind, T>>;
      const points = severities.map((one) => ({
        severity: one.severity!,
        trials: one.trials.length,
        ...mapKinds((kind): LostShares => {
          const after = one.trials.flatMap(({ run_id }) => lostAfterLift.get(`${run_id} ${kind}`) ?? []);
          return { during: lostShareOf(one, kind)!, after: after.length === 0 ? null : shareEstimate(after) };
        }),
      }));
      return {
        ...severities[0]!,

        trials,
        for_s: faultDurationS(severities[0]!)!,
        readShare: readShareByMix.get(mixOf(severities[0]!))!,
        points,
        criticalSeverities: mapKinds((kind) => {
          const curve = points.map((one) => ({ severity: one.severity, ...one[kind]!.during }));
          const { tenth, half } = CRITICAL_SHARES;
          return { tenth: crossingOf(curve, tenth), half: crossingOf(curve, half) };
        }),
      };
    })
    .sort(
      (a, b) =>
        a.fault.localeCompare(b.fault, 'en') ||
        b.target_role.localeCompare(a.target_role, 'en') ||
        b.readShare - a.readShare ||
        a.for_s - b.for_s,
    );
});
