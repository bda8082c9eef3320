// Keeps runs that differ in a further column, or in an option of their load tool, from becoming trials of one configuration.

import { withoutPasswords } from '../../../collect/stacks/parts/redact.js';
import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { NOT_KNOWN } from '../../dataset/schema.js';
import { UNIT_SETTING } from '../../vocabulary/data-rate.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { isSameName } from '../logs/column-names.js';
import type { RunToIngest } from '../run.js';
import { meansNoFault } from './fault-words.js';

type Use = 'setting' | 'fault' | 'name';

const CONNECTION_STRING = /:\/\/.*@|\b(password|pwd)=/i;

/** A parameter becomes part of labels, so a connection string loses its password. */
function factOf(run: RunToIngest, name: string): string {
  const text = run.told?.facts?.[name] ?? '';
  return CONNECTION_STRING.test(text) ? withoutPasswords(text) : text;
}

const isHealthy = ({ row }: RunToIngest): boolean => row.fault === NO_FAULT;

/**
 * Puts the facts in which runs differ into `client_settings`, which a fault shares with its baseline. Those that only describe a fault go
 * into `scenario`. Returns notes.
 */
export function tellApart(all: readonly RunToIngest[], ignored: readonly string[]): string[] {
  shareOptionsAmongTrials(all);
  // the summary of a run that failed may lack its options
  const runs = all.filter(({ row }) => row.status !== 'failed' || !row.client_version);
  const names = [...new Set(runs.flatMap(({ told }) => Object.keys(told?.facts ?? {})))];
  const systems = [...groupBy(runs, ({ row }) => row.database).values()];
  const differing = names.filter(
    (name) =>
      name !== UNIT_SETTING &&
      !ignored.some((one) => isSameName(one, name)) &&
      systems.some((own) => new Set(own.map((run) => factOf(run, name))).size > 1),
  );
  const byUse = groupBy(differing, (name) => useOf(name, runs, differing));
  for (const run of all) {
    const { row, told } = run;
    const factsOf = (some: readonly string[] = []) =>
      some.map((name) => [name, factOf(run, name)] as const).filter(([, value]) => value !== '');
    const settings = factsOf([...(byUse.get('setting') ?? []), 'rate', UNIT_SETTING]).map(([name, text]) => [
      name,
      String(Number(text)) === text ? Number(text) : text,
    ]);
    const own = Object.keys(told?.facts ?? {}).filter((name) => !isBuiltIn(name, run, differing));
    run.parameters = Object.fromEntries(
      factsOf(own.filter((name) => !ignored.some((one) => isSameName(one, name)))),
    );
    run.furtherResults = run.furtherResults?.filter(({ name }) => !own.includes(name));
    if (settings.length > 0) row.client_settings = JSON.stringify(Object.fromEntries(settings));
    const usualName = [row.fault, row.target_role].filter((one) => one !== NOT_KNOWN).join('-');
    const details = isHealthy(run)
      ? []
      : [told?.faultDetails, ...factsOf(byUse.get('fault')).map((pair) => pair.join(' '))];
    const name = told?.scenario ?? (isHealthy(run) ? 'baseline' : usualName || row.run_id);
    row.scenario = [name, ...details].filter(Boolean).join(', ');
  }
  return [...joinedBaselineNotes(runs), ...missingBaselineNotes(runs)];
}

/** Whether a fact has a standard column, or is an option of a load tool that all runs share. */
function isBuiltIn(name: string, { row }: RunToIngest, differing: readonly string[]): boolean {
  const isSharedOption = row.client_version !== null && !differing.includes(name);
  return isSharedOption || ['rate', 'variant', UNIT_SETTING].includes(name);
}

/** A summary that was saved without its header has the options of the runs with the same stated scenario, if these agree. */
function shareOptionsAmongTrials(runs: readonly RunToIngest[]): void {
  const summaries = runs.filter(({ row, told }) => row.client_version && told?.scenario);
  const scenarios = groupBy(summaries, ({ row, told }) =>
    [row.client_version, row.database, told?.scenario].join('\n'),
  );
  const optionsOf = (run: RunToIngest) =>
    Object.fromEntries((run.told?.knownSettings ?? []).toSorted().map((name) => [name, factOf(run, name)]));
  for (const trials of scenarios.values()) {
    const complete = trials.filter(({ told }) => told?.knownSettings?.length);
    const [model] = complete;
    if (!model || new Set(complete.map((run) => JSON.stringify(optionsOf(run)))).size > 1) continue;
    const hasOneLoad = complete.every(({ row }) => row.workers === model.row.workers);
    for (const { row, told = {} } of trials.filter((run) => !complete.includes(run))) {
      const stated = Object.entries(told.facts ?? {}).filter(([, value]) => value !== '');
      told.facts = { ...optionsOf(model), ...Object.fromEntries(stated) };
      row.arrivals ??= model.row.arrivals;
      row.offered_per_s ??= model.row.offered_per_s;
      if (hasOneLoad) row.workers ??= model.row.workers;
    }
  }
}

const loadOf = (row: RunToIngest['row']): string =>
  [row.database, row.workers, row.client_settings].join('\n');

function missingBaselineNotes(runs: readonly RunToIngest[]): string[] {
  const loads = new Set(runs.filter(isHealthy).map(({ row }) => loadOf(row)));
  // a series or a log has its own baseline, the time before its fault, and an outage needs none
  const alone = runs.filter(
    ({ row, series, totals }) => totals?.length && !series && !loads.has(loadOf(row)),
  );
  if (!alone[0]) return [];
  return [
    `no baseline for ${counted(alone.length, 'run')}, such as ${alone[0].row.run_id}: no run without a fault has the same system, workers and settings`,
  ];
}

/** Without a fault, a scenario does not tell settings apart. */
function joinedBaselineNotes(runs: readonly RunToIngest[]): string[] {
  const closed = runs.filter(isHealthy).filter(({ row }) => row.workers !== null && row.arrivals !== 'open');
  const groups = groupBy(closed, ({ row }) => loadOf(row));
  const notes = [...groups.values()].flatMap((same) => {
    const names = [...new Set(same.map(({ row }) => row.scenario))];
    if (names.length < 2) return [];
    // equal rows of a table can be trials
    const areSummaries = same.every(({ row }) => row.client_version);
    if (areSummaries && new Set(same.map(({ totals }) => JSON.stringify(totals))).size === 1)
      return `${names.join(', ')} have the same totals, and a copy is no second trial`;
    return `${names.join(', ')} have no fault and as many workers, so they are trials of one setting. If not, tell them apart in a column variant`;
  });
  return [...new Set(notes)];
}

/** Whether a fact describes the load for certain, so that a fault shares it with its baseline. */
const isOfLoad = (name: string, runs: readonly RunToIngest[]): boolean =>
  /^(rate|workload|variant|op)$/.test(name) || runs.some(({ told }) => told?.knownSettings?.includes(name));

function curveOf(run: RunToIngest, facts: readonly string[]): string {
  const { database, fault, target_role, severity } = run.row;
  return [
    database,
    fault,
    target_role,
    severity,
    run.told?.faultDetails,
    ...facts.map((name) => factOf(run, name)),
  ].join('\n');
}

/** Whether a parameter describes the load or the fault, or only repeats the others. */
function useOf(name: string, runs: readonly RunToIngest[], allNames: readonly string[]): Use {
  if (isOfLoad(name, runs)) return 'setting';
  const valuesOf = (some: readonly RunToIngest[]) => new Set(some.map((run) => factOf(run, name)));
  const splitsRunsAlikeIn = (facts: readonly string[]) =>
    [...groupBy(runs, (run) => `${curveOf(run, facts)}\n${run.row.workers}`).values()].some(
      (same) => valuesOf(same).size > 1,
    );
  const [ofBaseline, ...others] = valuesOf(runs.filter(isHealthy));
  if (ofBaseline === undefined) return 'setting';
  if (others.length > 0) {
    const ofFaults = valuesOf(runs.filter((run) => !isHealthy(run)));
    const partsAll = ofFaults.size > 0 && ![ofBaseline, ...others].some((one) => ofFaults.has(one));
    return partsAll && !splitsRunsAlikeIn(allNames.filter((one) => one !== name)) ? 'name' : 'setting';
  }
  const isShared = runs.some((run) => !isHealthy(run) && factOf(run, name) === ofBaseline);
  return meansNoFault(ofBaseline) || !isShared ? 'fault' : 'setting';
}
