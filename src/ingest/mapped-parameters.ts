import { groupBy } from '../common/group.js';
import { addToClientSettings } from '../dataset/run-values.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import type { Mapping } from './mapping.js';
import type { RunToIngest } from './run.js';

/**
 * Logs without a fault can be trials of one configuration, whatever their scenarios. So a further column of the mapping in which
 * their scenarios differ goes into `client_settings`, by which a fault also finds its baseline.
 */
export function separateBaselines(logs: readonly RunToIngest[], mapping: Mapping): void {
  const columns = new Set([...mapping.values()].flatMap(({ facts = {} }) => Object.keys(facts)));
  const baselines = logs.filter(({ row }) => row.fault === NO_FAULT);
  const systems = [...groupBy(baselines, ({ row }) => row.database).values()];
  const scenarios = [...groupBy(logs, ({ row }) => `${row.database}\n${row.scenario}`).values()];
  for (const name of columns) {
    const differ = (runs: readonly RunToIngest[]): boolean =>
      new Set(runs.map(({ parameters }) => parameters?.[name])).size > 1;
    if (!systems.some(differ) || scenarios.some(differ)) continue;
    for (const { row, parameters } of logs) {
      const value = parameters?.[name];
      if (value) addToClientSettings(row, name, value);
    }
  }
}
