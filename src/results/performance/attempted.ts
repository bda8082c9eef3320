// Groups the rows of `performance`, and the runs without a row, by configuration and operation type.

import { groupBy } from '../../common/group.js';
import type { Queryable } from '../core/query.js';
import { configurationKey, sessionOf } from '../derived/configurations.js';
import { type MeasuredConfiguration, measuredConfigurations } from './configurations.js';
import { type ExcludedRun, excludedRuns } from './excluded-runs.js';
import { machineByRun } from './machines.js';
import { configurationNames, sourceNames } from './names.js';
import type { PerformanceRow } from './table.js';

/** The reads, or the writes, of a configuration. `trials` has the run of each of `rows`. Both are empty if every run is excluded. */
export interface Attempted
  extends MeasuredConfiguration,
    Pick<PerformanceRow, 'setting' | 'kind' | 'rate' | 'variant'> {
  /** The campaign or machine, in a dataset that has a configuration from several. */
  origin: string | null;
  rows: PerformanceRow[];
  excluded: ExcludedRun[];
}

export async function attemptedConfigurations(data: Queryable): Promise<Attempted[]> {
  const excludedOf = await excludedByConfiguration(data);
  const configurations = [...excludedOf.keys()];
  const [originOf, namesOf] = [sourceNames(configurations), configurationNames(configurations)];
  const rowsByRun = groupBy(await data.query<PerformanceRow>('FROM performance'), ({ run_id }) => run_id);
  return [...excludedOf].flatMap(([configuration, allExcluded]) => {
    const allRows = configuration.trials.flatMap(({ run_id }) => rowsByRun.get(run_id) ?? []);
    const { setting, rate, variant } = allRows[0] ?? namesOf(configuration);
    const shared = { ...configuration, setting, rate, variant, origin: originOf(configuration) };
    const kinds = new Set([...allRows, ...allExcluded].map(({ kind }) => kind));
    return [...kinds].map((kind) => {
      const rows = allRows.filter((row) => row.kind === kind);
      const excluded = allExcluded.filter((run) => run.kind === kind);
      const runIds = new Set(rows.map(({ run_id }) => run_id));
      const trials = configuration.trials.filter(({ run_id }) => runIds.has(run_id));
      return { ...shared, kind, rows, excluded, trials, fault_confirmed: trials[0]?.fault_confirmed ?? null };
    });
  });
}

/** Has every configuration: those with trials, and then those whose runs are all excluded. */
async function excludedByConfiguration(data: Queryable): Promise<Map<MeasuredConfiguration, ExcludedRun[]>> {
  const measured = await measuredConfigurations(data);
  const machines = await machineByRun(data);
  const pooledSessions = new Map(
    measured.flatMap(({ machine, session, trials }) =>
      trials.map((run) => [`${machine}\n${sessionOf(run)}`, session] as const),
    ),
  );
  const keyOf = (setting: MeasuredConfiguration) =>
    [setting.machine, setting.session, configurationKey(setting)].join('\n');
  const byKey = new Map(measured.map((setting) => [keyOf(setting), setting]));
  const result = new Map(measured.map((setting): [MeasuredConfiguration, ExcludedRun[]] => [setting, []]));
  for (const excluded of await excludedRuns(data)) {
    const { run } = excluded;
    const machine = machines.get(run.run_id) ?? '';
    const session = pooledSessions.get(`${machine}\n${sessionOf(run)}`) ?? sessionOf(run);
    const withoutTrials = { ...run, machine, session, trials: [], missed: 0 };
    const configuration = byKey.get(keyOf(withoutTrials)) ?? withoutTrials;
    byKey.set(keyOf(configuration), configuration);
    result.set(configuration, [...(result.get(configuration) ?? []), excluded]);
  }
  return result;
}
