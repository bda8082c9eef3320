import { basename } from 'node:path';
import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { readHead } from '../logs/head.js';
import type { Refusal } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { refusalOf } from '../logs/tools/refused.js';
import { runNamesOf } from '../run-names.js';
import { totalsTableIn } from './grid.js';
import type { TotalsRun } from './run.js';
import { readSummaries } from './summaries/index.js';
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

/** Reads the files that have totals. A table beside summaries was probably made from them, so it is left out. */
export function totalsAmong(paths: readonly string[], root: string, told: Told): TotalsFile[] {
  const summaries = paths
    .map((path) => ({ path, root, runs: readSummaries(readHead(path)), notes: [] }))
    .filter(({ runs }) => runs.length > 0);
  if (summaries.some(({ runs }) => runs.some(({ totals }) => totals.length > 0))) return summaries;
  return paths.flatMap((path) => {
    const head = readHead(path);
    const isOther = refusalOf(head)?.isOfTool || (paths.length > 1 && !TABLE_FILE.test(basename(path)));
    const table = !isOther && totalsTableIn(head, told);
    return table ? { path, root, ...readTotalsTable(table, told) } : [];
  });
}

/** In a folder, scripts and pictures are not searched for tables. */
const TABLE_FILE = /^(?!.*mapping)([^.]+|.+\.(csv|tsv|txt|dat|out|log|jsonl?|ndjson)(\.gz)?)$/i;

/** Leaves out the runs that only filled the store, unless nothing else was measured. Numbers the runs of a file that has several. */
export function withoutLoadPhases(files: readonly TotalsFile[]): TotalsFile[] {
  const hasOthers = files.some(({ runs }) => runs.some((run) => !run.isLoadPhase && run.totals.length > 0));
  return files.map((file) => {
    const kept = file.runs.filter((run) => !(hasOthers && run.isLoadPhase));
    return {
      ...file,
      runs: kept.map((run, i) => (kept.length > 1 ? { runName: String(i + 1), ...run } : run)),
      notes: kept.length < file.runs.length ? ['left out the phase that only fills the store'] : file.notes,
    };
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

/** Ends the message about a file that has neither requests nor totals. */
export function totalsAdvice(path: string, { refusal }: Refusal): string {
  if (readSummaries(readHead(path)).length > 0)
    return '\nIts totals would be read, but the file ends before them';
  if (refusal.includes('only totals'))
    return '\nOr copy the totals into a CSV file with a row for each run, and columns such as fault,workers,throughput_per_s,p99_ms';
  if (!refusal.includes('--columns')) return '';
  return '\nIf each row has the totals of a run, name those instead: --columns throughput=COLUMN,mean=COLUMN:ms,workers=COLUMN';
}
