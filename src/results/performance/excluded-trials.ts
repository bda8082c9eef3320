import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import { type Configuration, configurationKey } from '../derived/configurations.js';
import { requestConfigurations } from '../derived/counted-runs.js';
import { type LeaderOutage, leaderOutages } from '../derived/impacts.js';
import type { Trial } from '../derived/trials.js';
import { type ExcludedRun, excludedRuns } from './excluded-runs.js';

/** A configuration with a fault, all of whose runs are excluded. `run` is the first. */
export interface Unmeasured {
  run: Trial;
  excluded: ExcludedRun[];
}

export interface ExcludedTrials {
  excludedFrom(configuration: Configuration): ExcludedRun[];
  unmeasured: Unmeasured[];
}

/** The runs that were attempted, but are in no row of `estimates`. Unlike in `excludedRuns`, each run occurs once. */
export const excludedTrials = cached(async (data): Promise<ExcludedTrials> => {
  const measured = await requestConfigurations(data);
  const byRun = new Map((await excludedRuns(data)).map((excluded) => [excluded.run.run_id, excluded]));
  for (const { run_id } of measured.flatMap(({ trials }) => trials)) byRun.delete(run_id);
  const byConfiguration = groupBy([...byRun.values()], ({ run }) => configurationKey(run));
  const measuredKeys = new Set(measured.map(configurationKey));
  return {
    excludedFrom: (configuration) => byConfiguration.get(configurationKey(configuration)) ?? [],
    unmeasured: [...byConfiguration].flatMap(([key, excluded]) => {
      const run = excluded[0]?.run;
      return run && run.fault !== NO_FAULT && !measuredKeys.has(key) ? { run, excluded } : [];
    }),
  };
});

export type AttemptedOutage = LeaderOutage & { excluded: ExcludedRun[] };

/** Like `leaderOutages`, with the runs that each leaves out. */
export const attemptedOutages = cached(async (data): Promise<AttemptedOutage[]> => {
  const outages = await leaderOutages(data);
  const { excludedFrom } = await excludedTrials(data);
  return outages.map((outage) => ({ ...outage, excluded: excludedFrom(outage) }));
});
