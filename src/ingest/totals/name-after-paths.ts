// Runs that nothing else tells apart are only trials if their paths say so, as `etcd-run1` and `etcd-run2` do.

import { dirname, resolve, sep } from 'node:path';
import { groupBy } from '../../common/group.js';
import type { RunToIngest } from '../run.js';
import { datedAmong } from './dated-folders.js';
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

/** For runs that have been named after their paths. Versions such as 2024.01.15 look like dates. */
export function datedTrialsNotes(runs: readonly RunToIngest[]): string[] {
  const isDated = datedAmong(runs.map(foldersAbove));
  const datesOf = (run: RunToIngest) => foldersAbove(run).filter(isDated).join('/');
  const datesOfGroups = alikeGroups(runs).map((alike) => [...new Set(alike.map(datesOf))].filter(Boolean));
  const [first, second] = datesOfGroups.find(({ length }) => length > 1) ?? [];
  if (!second) return [];
  return [
    `folders named by a date or a time, such as ${first} and ${second}, are read as trials. If they are configurations, put a word before their names, or select filename in a query`,
  ];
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
  const levels = new Set(
    alikeGroups(runs).flatMap((alike) => {
      const paths = alike.map(foldersOf);
      const longest = paths.reduce((a, b) => (b.length > a.length ? b : a));
      return [...longest.keys()].filter((level) => paths.some((path) => path[level] !== longest[level]));
    }),
  );
  if (levels.size === 0) return;
  for (const run of runs) {
    const differing = foldersOf(run).filter((_, level) => levels.has(level));
    addSetting(run, 'folder', differing.filter(Boolean).join('/'));
  }
}
