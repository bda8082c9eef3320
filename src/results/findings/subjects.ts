// Which configuration a finding is about, and which ones it may be compared with.

import { groupBy } from '../../common/group.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { formatFaultVariant } from '../../vocabulary/fault-labels.js';
import { cached } from '../core/query.js';
import { configurations, levelKey } from '../derived/configurations.js';
import { runsAsTrials } from '../derived/trials.js';
import { namedConfigurations } from '../performance/attempted.js';
import type { Subject } from './finding.js';

/** The configuration of every run, also of those that failed or were replaced. */
export const subjectByRun = cached(async (data): Promise<ReadonlyMap<string, Subject>> => {
  const byRun = new Map<string, Subject>();
  for (const configuration of await namedConfigurations(data)) {
    const runs = [...configuration.trials, ...configuration.excluded.map(({ run }) => run)];
    for (const { run_id } of runs) byRun.set(run_id, configuration);
  }
  const uncounted = (await runsAsTrials(data)).filter(({ run_id }) => !byRun.has(run_id));
  for (const configuration of configurations(uncounted))
    for (const { run_id } of configuration.trials) byRun.set(run_id, configuration);
  return byRun;
});

/** Unlike `systemKey`, it only tells campaigns apart if they have a configuration in common. */
export function systemOf(subject: Subject): string {
  return [databaseKey(subject), subject.debian_release, subject.keyOrigin].join('\n');
}

/** Equal for one level of a fault on one role. */
export function faultOf(subject: Subject): string {
  return [formatFaultVariant(subject), levelKey(subject), subject.target_role].join('\n');
}

export const loadKeyOf = ({ workers, rate }: Subject): string => `${workers} ${rate}`;

/** Returns the first of `ranked` for each other system that was also run with the load and the settings of `worst`. */
export function peersOf<T extends { configuration: Subject }>(worst: T, ranked: readonly T[]): T[] {
  const own = worst.configuration;
  const settingsOf = (subject: Subject) => `${subject.client_settings} ${subject.node_settings}`;
  const alike = ranked.filter(({ configuration }) => loadKeyOf(configuration) === loadKeyOf(own));

  // each built-in database comes with its own settings
  const isPeer = ({ configuration: other }: T) =>
    settingsOf(other) === settingsOf(own) ||
    (other.database !== own.database && other.source === 'measured' && own.source === 'measured');
  const systems = new Set(alike.filter(isPeer).map(({ configuration }) => systemOf(configuration)));
  return [...groupBy(ranked, ({ configuration }) => systemOf(configuration))].flatMap(([system, [first]]) =>
    first && system !== systemOf(own) && systems.has(system) ? first : [],
  );
}
