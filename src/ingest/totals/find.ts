import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { readHead } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { refusalOf } from '../logs/tools/refused.js';
import { runNamesOf } from '../run-names.js';
import { totalsTableIn } from './grid.js';
import type { TotalsRun } from './run.js';
import { readTotalsTable } from './table.js';

export interface TotalsFile {
  path: string;
  /** The folder from which the names of its runs count. */
  root: string;
  runs: TotalsRun[];
  notes: string[];
}

export interface TotalsLocation {
  kind: 'totals';
  /** The run's file. */
  folder: string;
  root: string;
  name: string;
  run: TotalsRun;
}

export function totalsAmong(paths: readonly string[], root: string, told: Told): TotalsFile[] {
  return paths.flatMap((path) => {
    const head = readHead(path);
    const table = !refusalOf(head) && totalsTableIn(head, told);
    return table ? { path, root, ...readTotalsTable(table, told) } : [];
  });
}

export function runsOfTotals(found: readonly TotalsFile[]): TotalsLocation[] {
  const files = [...new Map(found.map((one) => [one.path, one])).values()];
  const names = runNamesOf(files);
  return files.flatMap(({ path, root, runs }, i) =>
    runs.map((run): TotalsLocation => {
      const isOnlyTable = files.length === 1 && !run.tool;
      const name = [!isOnlyTable && names[i], run.runName].filter(Boolean).join('/');
      return { kind: 'totals', folder: path, root, name, run };
    }),
  );
}

/** A note that several files have is told once. */
export function notesOfFiles(files: readonly TotalsFile[]): { about: string; note: string }[] {
  const all = files.flatMap(({ path, notes }) => notes.map((note) => ({ path, note })));
  return [...groupBy(all, ({ note }) => note)].map(([note, [first, ...others]]) => ({
    about: `${first?.path}${others.length > 0 ? ` and ${counted(others.length, 'other file')}` : ''}`,
    note,
  }));
}
