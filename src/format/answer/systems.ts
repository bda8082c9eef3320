import { shortDatabaseLabels } from '../labels.js';

type System = Parameters<typeof shortDatabaseLabels>[0][number];

/** Returns ` in etcd`. Empty if the dataset has only one system. */
export type InSystem = (system: System) => string;

/** More systems share one statement. */
export const MAX_NAMED_SYSTEMS = 4;

export function systemPhrases(all: readonly System[]): InSystem {
  const labelOf = shortDatabaseLabels(all);
  const hasSeveral = new Set(all.map(labelOf)).size > 1;
  // in a list, a comma would split a name
  return (system) => (hasSeveral ? ` in ${labelOf(system).replace(/, (.*)/, ' ($1)')}` : '');
}

export function bySystemName<T extends System>(all: readonly T[], inSystem: InSystem): T[] {
  return all.toSorted((a, b) => inSystem(a).localeCompare(inSystem(b), 'en'));
}
