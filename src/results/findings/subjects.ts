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

/** Returns for each other system the first of `ranked` with the fault, the load and the settings of `worst`. */
export function peersOf<T extends { configuration: Subject }>(worst: T, ranked: readonly T[]): T[] {
  const own = worst.configuration;
  const loadOf = (subject: Subject) => [faultOf(subject), subject.workers, subject.rate].join('\n');
  const settingsOf = (subject: Subject) => `${subject.client_settings} ${subject.node_settings}`;
  const alike = ranked.filter(({ configuration }) => loadOf(configuration) === loadOf(own));
  const bySystem = groupBy(alike, ({ configuration }) => systemOf(configuration));

  // each built-in database comes with its own settings, which only matter if it was tried with several
  const hasOneSetup = (subject: Subject) =>
    subject.source === 'measured' && bySystem.get(systemOf(subject))?.length === 1;
  const isPeer = ({ configuration: other }: T) =>
    settingsOf(other) === settingsOf(own) ||
    (other.database !== own.database && hasOneSetup(other) && hasOneSetup(own));
  return [...bySystem].flatMap(
    ([system, ofSystem]) => (system !== systemOf(own) && ofSystem.find(isPeer)) || [],
  );
}
