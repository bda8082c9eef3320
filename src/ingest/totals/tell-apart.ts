// Keeps runs that differ in a further column, or in an option of their load tool, from becoming trials of one setting.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { NOT_KNOWN } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { isSameName } from '../logs/column-names.js';
import type { RunToIngest } from '../run.js';
import { meansNoFault } from './fault-words.js';

type Use = 'setting' | 'fault' | 'result' | 'load' | 'name';

const NOTES: Record<Use, (names: string) => string> = {
  setting: (names) =>
    `runs that differ in ${names} are different settings. If they are trials of one, add --columns ignore=NAME+NAME`,
  fault: (names) =>
    `faults that differ in ${names} are different settings. If a column tells how hard they are, add --columns severity=NAME`,
  load: (names) => `not used, because the workers tell as much: ${names}`,
  name: (names) => `not used, because they only name what other columns tell: ${names}`,
  result: (names) =>
    `not used, because nearly every run has its own value: ${names}. If a column is a setting, add --columns variant=NAME`,
};

const factOf = (run: RunToIngest, name: string): string => run.told?.facts?.[name] ?? '';
const isHealthy = ({ row }: RunToIngest): boolean => row.fault === NO_FAULT;

/**
 * Puts the facts in which runs differ into `client_settings`, which a fault shares with its baseline. Those that only describe a fault go
 * into `scenario`. Returns notes.
 */
export function tellApart(runs: readonly RunToIngest[], ignored: readonly string[]): string[] {
  const names = [...new Set(runs.flatMap(({ told }) => Object.keys(told?.facts ?? {})))];
  const systems = [...groupBy(runs, ({ row }) => row.database).values()];
  const differing = names.filter(
    (name) =>
      !ignored.some((one) => isSameName(one, name)) &&
      systems.some((own) => new Set(own.map((run) => factOf(run, name))).size > 1),
  );
  const byUse = groupBy(differing, (name) => useOf(name, runs, differing));
  for (const run of runs) {
    const { row, told } = run;
    const factsOf = (some: readonly string[] = []) =>
      some.map((name) => [name, factOf(run, name)] as const).filter(([, value]) => value !== '');
    const settings = factsOf([...(byUse.get('setting') ?? []), 'rate']).map(([name, text]) => [
      name,
      String(Number(text)) === text ? Number(text) : text,
    ]);
    if (settings.length > 0) row.client_settings = JSON.stringify(Object.fromEntries(settings));
    const usualName = [row.fault, row.target_role].filter((one) => one !== NOT_KNOWN).join('-');
    const details = isHealthy(run)
      ? []
      : [told?.faultDetails, ...factsOf(byUse.get('fault')).map((pair) => pair.join(' '))];
    const name = told?.scenario ?? (isHealthy(run) ? 'baseline' : usualName || row.run_id);
    row.scenario = [name, ...details].filter(Boolean).join(', ');
  }
  return [
    ...[...byUse].map(([use, own]) => NOTES[use](own.join(', '))),
    ...joinedBaselineNotes(runs),
    ...missingBaselineNotes(runs),
  ];
}

const loadOf = (row: RunToIngest['row']): string =>
  [row.database, row.workers, row.client_settings].join('\n');

function missingBaselineNotes(runs: readonly RunToIngest[]): string[] {
  const loads = new Set(runs.filter(isHealthy).map(({ row }) => loadOf(row)));
  const alone = runs.filter(({ row }) => !loads.has(loadOf(row)));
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

function useOf(name: string, runs: readonly RunToIngest[], allNames: readonly string[]): Use {
  if (
    /^(rate|workload|variant|op)$/.test(name) ||
    runs.some(({ told }) => told?.knownSettings?.includes(name))
  )
    return 'setting';
  const valuesOf = (some: readonly RunToIngest[]) => new Set(some.map((run) => factOf(run, name)));
  const values = [...valuesOf(runs)];
  const byWorkers = [...groupBy(runs, ({ row }) => row.workers).values()];
  const mayBeLoad = byWorkers.length === values.length || /conn|thread|client/i.test(name);
  if (mayBeLoad && byWorkers.every((same) => valuesOf(same).size === 1)) return 'load';
  const splitsRunsAlikeIn = (facts: readonly string[]) => {
    const alike = groupBy(runs, (run) => {
      const { database, fault, target_role, severity, workers } = run.row;
      return [database, fault, target_role, severity, workers, ...facts.map((one) => factOf(run, one))].join(
        '\n',
      );
    });
    return [...alike.values()].some((same) => valuesOf(same).size > 1);
  };
  const splitsTrials = splitsRunsAlikeIn([]);
  // people choose round numbers
  const measured = values.filter(
    (one) => /^\d+[.,]\d*[1-9]0*$/.test(one) && one.replace(/^[0.,]+|\D|0+$/g, '').length >= 3,
  );
  const isOwnOfEach = values.length > Math.max(2, 0.8 * runs.length);
  if (isOwnOfEach && (!splitsTrials || measured.length > values.length / 2)) return 'result';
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
