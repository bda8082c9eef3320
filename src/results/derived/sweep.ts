import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { type Estimate, fractionEstimate, sumOf } from '../core/interval.js';
import { cached, MissingData } from '../core/query.js';
import { campaignAdvice } from '../core/run-filters.js';
import { type Configuration, configurationKey } from './configurations.js';
import { requestConfigurations } from './counted-runs.js';
import { outcomeEstimates } from './estimates.js';
import { KINDS, type Kind, serviceLevelFinder } from './find-service-levels.js';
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
}

/** Sweeps are made only from scenarios that have at least this many severities, or whose faults have several durations. */
const MIN_SEVERITIES = 5;

/**
 * Finds the sweeps among runs whose load is an open loop. The share of lost requests is 1 minus `in_time` in the table `estimates`.
 * @throws MissingData if there are none
 */
export const sweeps = cached(async (data): Promise<Sweep[]> => {
  const serviceLevelOf = await serviceLevelFinder(data);
  const afterLift = await data.query<{ run_id: string; kind: Kind; lost: number }>(
    `SELECT run_id, kind, 1 - sum(within_1s) / sum(offered) AS lost
     FROM seconds JOIN load_times USING (run_id) JOIN runs USING (run_id)
     WHERE second >= round((lift_ns - start_ns) / 1e9) AND second < duration_s GROUP BY run_id, kind HAVING sum(offered) > 0`,
  );
  const lostAfterLift = new Map(afterLift.map(({ run_id, kind, lost }) => [`${run_id} ${kind}`, lost]));
  const byKey = groupBy(await outcomeEstimates(data), configurationKey);
  const lostShareOf = (one: Configuration, kind: Kind): Estimate | undefined => {
    const served = byKey.get(configurationKey(one))?.find((other) => other.kind === kind)?.estimates.in_time;
    if (!served) return undefined;
    const { value, low, high, trials } = served;
    const complement = (share: number | null) => (share === null ? null : 1 - share);
    return { value: 1 - value, low: complement(high), high: complement(low), trials };
  };
  const countOffered = (all: readonly Trial[], kind: Kind) => {
    const wholeRuns = all.map((trial) => serviceLevelOf(trial, kind, { from_s: 0, to_s: trial.duration_s }));
    return sumOf(wholeRuns.map((level) => level?.offered ?? 0));
  };

  const faults = (await requestConfigurations(data)).filter(({ fault }) => fault !== NO_FAULT);
  const openLoops = faults.filter(
    ({ arrivals, severity, lift_at_s }) => arrivals === 'open' && severity !== null && lift_at_s !== null,
  );
  const scenarios = groupBy(openLoops, ({ campaign, scenario }) => `${campaign}\n${scenario}`);
  const isSweep = (same: readonly Configuration[]) =>
    new Set(same.map(({ severity }) => severity)).size >= MIN_SEVERITIES ||
    new Set(same.map(faultDurationS)).size > 1;
  const all = [...scenarios.values()].filter(isSweep).flat();
  if (all.length === 0)
    throw new MissingData(
      `no fault with five severities in an open loop${await campaignAdvice(data, 'add a scenario such as sweep-cpu-limit to the campaign')}`,
    );
  // The share of reads varies by chance, but sweeps are sorted and labelled by it. Sweeps with the same mix therefore get one pooled share.
  const mixOf = ({ workload, client_settings }: Configuration) =>
    `${workload} ${JSON.stringify(JSON.parse(client_settings ?? '{}').mix)}`;
  const readShareOf = (one: Configuration) => {
    const trials = all.filter((other) => mixOf(other) === mixOf(one)).flatMap((other) => other.trials);
    const reads = countOffered(trials, 'read');
    return reads / (reads + countOffered(trials, 'write')); // NaN if the kinds are not known
  };
  const curves = groupBy(all, (one) => configurationKey({ ...one, severity: null, faults: null }));
  return [...curves.values()]
    .map((severities): Sweep => {
      const kinds = KINDS.filter((kind) => severities.every((one) => lostShareOf(one, kind)));
      const mapKinds = <T>(make: (kind: Kind) => T) =>
        Object.fromEntries(kinds.map((kind) => [kind, make(kind)])) as Partial<Record<Kind, T>>;
      const points = severities.map((one) => ({
        severity: one.severity!,
        trials: one.trials.length,
        ...mapKinds((kind): LostShares => {
          const after = one.trials.flatMap(({ run_id }) => lostAfterLift.get(`${run_id} ${kind}`) ?? []);
          return {
            during: lostShareOf(one, kind)!,
            after: after.length === 0 ? null : fractionEstimate(after),
          };
        }),
      }));
      return {
        ...severities[0]!,
        trials: severities.flatMap((one) => one.trials),
        for_s: faultDurationS(severities[0]!)!,
        readShare: readShareOf(severities[0]!),
        points,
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
