// Runs that nothing else tells apart are only trials if their paths say so, as `etcd-run1` and `etcd-run2` do.

import { dirname, resolve, sep } from 'node:path';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import type { RunToIngest } from '../run.js';
import { datedAmong, isOnlyDate } from './dated-folders.js';
import { withoutTrial } from './fault-words.js';
import type { TotalsLocation } from './find.js';

const alikeGroups = (runs: readonly RunToIngest[]) => [
  ...groupBy(runs, ({ told }) => JSON.stringify(told)).values(),
];

const foldersAbove = ({ folder: file }: RunToIngest): string[] => dirname(resolve(file)).split(sep);

function addSetting({ told }: RunToIngest, name: string, value: string): void {
  if (!told) return;
  told.facts = { ...told.facts, [name]: value };
  told.knownSettings = [...(told.knownSettings ?? []), name];
}

/** Returns the levels of folders at which alike runs have different names. */
function differingLevels(runs: readonly RunToIngest[], namesOf: (run: RunToIngest) => string[]): Set<number> {
  return new Set(
    alikeGroups(runs).flatMap((alike) => {
      const paths = alike.map(namesOf);
      const longest = paths.reduce((a, b) => (b.length > a.length ? b : a));
      return [...longest.keys()].filter((level) => paths.some((path) => path[level] !== longest[level]));
    }),
  );
}

/**
 * For runs that have been named after their paths. Returns what is still to be ignored: where `ignore=folder` answers this question, it
 * does not also join folders with other names.
 * @throws UserError if alike runs are in folders such as 2024.01.15, and no option says whether these are days or versions
 */
export function nameAfterDates(
  runs: readonly RunToIngest[],
  ignored: readonly string[],
  parameters: readonly string[],
): readonly string[] {
  const isDated = datedAmong(runs.map(foldersAbove));
  const datesOf = (run: RunToIngest) =>
    foldersAbove(run).map((name, level, path) =>
      isDated(name, level) && isOnlyDate(name, path[level + 1]) ? name : '',
    );
  const hasDate = (level: number) => runs.some((run) => datesOf(run)[level]);
  const levels = new Set([...differingLevels(runs, datesOf)].filter(hasDate));
  if (levels.size === 0) return ignored;
  if (ignored.includes('folder')) return ignored.filter((name) => name !== 'folder');
  const dateOf = (run: RunToIngest) =>
    datesOf(run)
      .filter((_, level) => levels.has(level))
      .filter(Boolean)
      .join('/');
  if (!parameters.includes('folder')) {
    const examples = [...new Set(runs.map(dateOf))].filter(Boolean).slice(0, 2);
    throw new UserError(
      `folders such as ${examples.join(' and ')} are named only by a date. If they hold trials, add --columns ignore=folder. If they hold configurations, such as releases, add --columns parameters=folder`,
    );
  }
  for (const run of runs)
    addSetting(run, 'folder', [run.told?.facts?.['folder'], dateOf(run)].filter(Boolean).join('/'));
  return ignored;
}

/** For time series. */
export function nameAfterFiles(runs: readonly RunToIngest[], locations: readonly TotalsLocation[]): void {
  if (locations.some(({ run }) => run.settings.fault)) return;
  const fileNames = new Map(
    locations.map(({ name, run }) => [name, run.runName ? name.slice(0, -run.runName.length - 1) : name]),
  );
  const isDated = datedAmong([...fileNames.values()].map((name) => name.split('/')));
  const nameOf = ({ row }: RunToIngest) => {
    const parts = (fileNames.get(row.run_id) ?? '').split('/');
    return withoutTrial(parts.filter((part, level) => !isDated(part, level)).join('/'));
  };
  for (const alike of alikeGroups(runs).filter((own) => own.some(({ folder }) => folder !== own[0]?.folder)))
    for (const run of alike) addSetting(run, 'file', nameOf(run));
}

/** For totals. Only the levels of folders in which alike runs differ are named, so that a fault keeps its baseline. */
export function nameAfterFolders(runs: readonly RunToIngest[]): void {
  const isDated = datedAmong(runs.map(foldersAbove));
  const foldersOf = (run: RunToIngest) =>
    foldersAbove(run).map((name, level) => (isDated(name, level) ? '' : withoutTrial(name)));
  const levels = differingLevels(runs, foldersOf);
  if (levels.size === 0) return;
  for (const run of runs) {
    const differing = foldersOf(run).filter((_, level) => levels.has(level));
    addSetting(run, 'folder', differing.filter(Boolean).join('/'));
  }
}
