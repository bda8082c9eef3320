// Which configurations a timeline shows.

import { groupBy } from '../../common/group.js';
import { naturalOrder, numericOrder } from '../../common/natural-order.js';
import { formatFaultVariant } from '../../vocabulary/fault-labels.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { cached, type Queryable } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import { inSystemOrder } from '../core/system-order.js';
import { isZeroLevel } from '../derived/baseline.js';
import { configurations, levelKey } from '../derived/configurations.js';
import { type Impact, impactByRun, impacts, worstFirst } from '../derived/impacts.js';
import { losesLeaderOrPeer } from '../derived/leader-losses.js';
import { bySystem, systemKey } from '../derived/systems.js';
import { runsAsTrials } from '../derived/trials.js';
import { exampleRuns } from './examples.js';
import { hasPhases } from './phase-rates.js';
import { runByName } from './run.js';
import { storedSeries } from './time-series.js';
import { seriesContents } from './timeline-series.js';

const MAX_FAULTS = 5;
const MAX_IMPORTED = 12;

/** @throws MissingData if no run can be shown over time */
export async function configurationsOverTime(data: Queryable): Promise<Impact[]> {
  const stored = await storedSeries(data);
  const all = stored.size > 0 ? await impacts(data) : [];
  const counted = all.filter(({ trials }) => trials.some(({ run_id }) => stored.has(run_id)));
  const overTime = [...counted, ...(await seriesConfigurations(data))];
  if (overTime.length > 0) return overTime;
  const { runs } = await exampleRuns(data);
  return singleRuns(
    data,
    runs.map(({ run_id }) => run_id),
  );
}

/** Every imported time series, also one that no mean would include. */
export const seriesConfigurations = cached(async (data): Promise<Impact[]> => {
  const imported = await seriesContents(data);
  if (imported.size === 0) return [];
  const trials = (await runsAsTrials(data)).filter(({ run_id }) => imported.has(run_id));
  return configurations(trials)
    .sort(
      (a, b) =>
        inSystemOrder(a, b) ||
        naturalOrder(systemKey(a), systemKey(b)) ||
        Number(b.fault === NO_FAULT) - Number(a.fault === NO_FAULT) ||
        numericOrder(a.scenario, b.scenario) ||
        naturalOrder(a.client_settings ?? '', b.client_settings ?? ''),
    )
    .map((configuration) => ({ ...configuration, runs: [], estimates: {}, rows: [] }));
});

/** Makes each run a configuration of its own. @throws UserError for an unknown name */
export async function singleRuns(data: Queryable, names: readonly string[]): Promise<Impact[]> {
  const runs = await Promise.all(names.map((name) => runByName(data, name)));
  const trials = await runsAsTrials(data);
  const byRun = await impactByRun(data);
  return runs
    .flatMap((run) => trials.filter(({ run_id }) => run_id === run.run_id))
    .map((trial) => {
      const impact = byRun.get(trial.run_id);
      return { ...trial, trials: [trial], runs: impact ? [impact] : [], estimates: {}, rows: [] };
    });
}

/** All of a few request logs, or of a small scenario. Otherwise, one fault on several systems, or the worst faults of one system. */
export function typicalConfigurations(all: readonly Impact[]): Impact[] {
  if (all.length <= MAX_IMPORTED && all.every(isOwnLoad)) return bySystem(all).flat();
  const faults = prefer(all, (candidate) => candidate.fault !== NO_FAULT && !isZeroLevel(candidate));
  const underLoad = prefer(faults, ({ inject_at_s }) => (inject_at_s ?? 0) > 0);
  const ranked = underLoad.toSorted(
    (a, b) => worstFirst(a, b) || severityRank(b.fault, b.severity) - severityRank(a.fault, a.severity),
  );
  if (bySystem(ranked).length > 1) return commonFault(ranked);
  const scenarios = new Set(ranked.map(({ scenario }) => scenario));
  if (scenarios.size === 1 && ranked.length <= MAX_FAULTS && ranked.every(hasPhases)) return ranked;
  const byFault = groupBy(ranked, (candidate) =>
    [faultKey(candidate), isOwnLoad(candidate) && candidate.scenario].join(),
  );
  // the only fault of an experiment has room for its levels, if it ends and so has a recovery to show
  const differInLevel = byFault.size === 1 && new Set(ranked.map(levelKey)).size === ranked.length;
  const levelCount = differInLevel && ranked.every(({ lifted }) => lifted) ? MAX_FAULTS : 1;
  return [...byFault.values()].flatMap((levels) => levels.slice(0, levelCount)).slice(0, MAX_FAULTS);
}

/** The fault that most systems have, preferably a loss of the leader, and then the first by name. */
function commonFault(ranked: readonly Impact[]): Impact[] {
  const groups = groupBy(ranked, (candidate) => [faultKey(candidate), levelKey(candidate)].join());
  const candidates = [...groups].map(([name, same]) => ({
    name,
    losesLeader: same.some(losesLeaderOrPeer),
    rows: bySystem(same).map(([worst]) => worst),
  }));
  candidates.sort(
    (a, b) =>
      b.rows.length - a.rows.length ||
      Number(b.losesLeader) - Number(a.losesLeader) ||
      a.name.localeCompare(b.name, 'en'),
  );
  return candidates[0]?.rows ?? [];
}

function faultKey(configuration: Impact): string {
  return [
    formatFaultVariant(configuration),
    configuration.leaderless ? 'leader' : configuration.target_role,
  ].join();
}

function prefer(all: readonly Impact[], isBetter: (candidate: Impact) => boolean): readonly Impact[] {
  return all.some(isBetter) ? all.filter(isBetter) : all;
}
