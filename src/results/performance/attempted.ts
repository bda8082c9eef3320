// Groups the rows of `performance`, and the runs without a row, by configuration and operation type.

import { addTo, groupBy } from '../../common/group.js';
import { cached, type Queryable } from '../core/query.js';
import { configurationKey } from '../derived/configurations.js';
import { type MeasuredConfiguration, measuredConfigurations } from '../derived/counted-runs.js';
import { statedOutageByRun } from '../derived/impacts.js';
import { machineByRun } from '../derived/machines.js';
import type { Trial } from '../derived/trials.js';
import { rowMeasurements } from './baseline-windows.js';
import { type ExcludedRun, excludedRuns } from './excluded-runs.js';
import type { MeasuredRow } from './measured.js';
import { configurationNames, type Origins, type PlaceNames, placeNames, sourceNames } from './names.js';
import { PERFORMANCE, type PerformanceRow } from './table.js';

export interface NamedConfiguration
  extends MeasuredConfiguration,
    Origins,
    Pick<PerformanceRow, 'setting' | 'rate' | 'variant'> {
  places?: PlaceNames;
  rows: MeasuredRow[];
  excluded: ExcludedRun[];
}

/** One operation type of a configuration, such as its reads, with every run that was attempted. */
export interface AttemptedConfiguration extends NamedConfiguration {
  kind: PerformanceRow['kind'];
  /** `rows[i]` belongs to `trials[i]`. Both lists are empty if every run is excluded. */
  rows: MeasuredRow[];
}

export async function attemptedConfigurations(data: Queryable): Promise<AttemptedConfiguration[]> {
  const stated = await statedOutageByRun(data);
  // its failed runs would seem to be all of its runs. `statedOutages` counts them
  const hasOnlyOutages = ({ rows, trials }: NamedConfiguration) =>
    rows.length === 0 && trials.some(({ run_id }) => stated.has(run_id));
  const all = await namedConfigurations(data);
  return all.filter((configuration) => !hasOnlyOutages(configuration)).flatMap(splitByOperationType);
}

export const namedConfigurations = cached(async (data): Promise<readonly NamedConfiguration[]> => {
  const excludedByConfiguration = await groupExcludedRuns(data);
  const configurations = [...excludedByConfiguration.keys()];
  const originOf = sourceNames(configurations);
  const placesOf = placeNames(configurations);
  const namesOf = configurationNames(configurations);
  const rowsByRun = groupBy(await rowsWithSuccesses(data), (row) => row.run_id);

  return [...excludedByConfiguration].map(([configuration, excluded]) => {
    const rows = configuration.trials.flatMap((trial) => rowsByRun.get(trial.run_id) ?? []);
    // A configuration that has rows keeps the names that it has in `performance`.
    const { setting, rate, variant } = rows[0] ?? namesOf(configuration);
    const places = placesOf(configuration);
    return {
      ...configuration,
      setting,
      rate,
      variant,
      places,
      ...originOf(configuration),
      rows,
      excluded,
    };
  });
});

async function rowsWithSuccesses(data: Queryable): Promise<MeasuredRow[]> {
  const measurements = await rowMeasurements(data);
  // a user's own column may have the name of a field of `MeasuredRow`
  const columns = PERFORMANCE.columns.map(({ name }) => `"${name}"`);
  const rows = await data.query<PerformanceRow>(`SELECT ${columns.join(', ')} FROM performance`);
  return rows.map((row) => {
    const measured = measurements.get(row.run_id)?.find(({ kind }) => kind === row.kind);
    return { succeeded_per_s: measured?.succeeded_per_s, ...row };
  });
}

/** The keys are all configurations: first those with trials, then those whose runs are all excluded. */
async function groupExcludedRuns(data: Queryable): Promise<Map<MeasuredConfiguration, ExcludedRun[]>> {
  const measured = await measuredConfigurations(data);
  const machines = await machineByRun(data);
  const pooledSessionOf = pooledSessionFinder(measured);

  const configurationByKey = new Map<string, MeasuredConfiguration>();
  const groups = new Map<MeasuredConfiguration, ExcludedRun[]>();
  for (const configuration of measured) {
    configurationByKey.set(keyOf(configuration), configuration);
    groups.set(configuration, []);
  }

  for (const excluded of await excludedRuns(data)) {
    const { run } = excluded;
    const machine = machines.get(run.run_id) ?? '';
    const session = pooledSessionOf(run, machine);
    const withoutTrials: MeasuredConfiguration = { ...run, machine, session, trials: [] };
    const key = keyOf(withoutTrials);
    const configuration = configurationByKey.get(key) ?? withoutTrials;
    configurationByKey.set(key, configuration);
    addTo(groups, configuration, excluded);
  }
  return groups;
}

function keyOf(configuration: MeasuredConfiguration): string {
  return [configuration.machine, configuration.session, configurationKey(configuration)].join('\n');
}

/** Returns a function that finds the session with which a run's session was pooled, or else the run's own. */
function pooledSessionFinder(
  measured: readonly MeasuredConfiguration[],
): (run: Trial, machine: string) => string {
  const sessionKey = (run: Trial, machine: string): string => `${machine}\n${run.session_id}`;
  const pooledSessions = new Map<string, string>();
  for (const { machine, session, trials } of measured) {
    for (const trial of trials) pooledSessions.set(sessionKey(trial, machine), session);
  }
  return (run, machine) => pooledSessions.get(sessionKey(run, machine)) ?? run.session_id;
}

function splitByOperationType(configuration: NamedConfiguration): AttemptedConfiguration[] {
  const { rows: allRows, excluded: allExcluded } = configuration;
  const operationTypes = new Set([...allRows, ...allExcluded].map(({ kind }) => kind));
  return [...operationTypes].map((kind) => {
    const rows = allRows.filter((row) => row.kind === kind);
    const excluded = allExcluded.filter((run) => run.kind === kind);
    const runIds = new Set(rows.map((row) => row.run_id));
    const trials = configuration.trials.filter((trial) => runIds.has(trial.run_id));
    const isConfirmed = trials[0]?.fault_confirmed ?? null;
    return { ...configuration, kind, rows, excluded, trials, fault_confirmed: isConfirmed };
  });
}
