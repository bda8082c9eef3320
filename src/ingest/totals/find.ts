import { basename } from 'node:path';
import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { readHead } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { ONLY_SERIES } from '../logs/recognise.js';
import { refusalOf } from '../logs/tools/refused.js';
import { runNamesOf } from '../run-names.js';
import { type RefusedFile, readSeriesFiles } from '../series/find.js';
import { samplesHint, seriesHint } from '../series/recognise.js';
import { totalsTableIn } from './recognise.js';
import type { TotalsFile, TotalsRun } from './run.js';
import { readSummaries } from './summaries/index.js';
import { readTotalsTable } from './table.js';

export interface TotalsLocation {
  kind: 'totals';
  /** The run's file. */
  folder: string;
  root: string;
  name: string;
  run: TotalsRun;
}

/**
 * Reads the files that have totals or a time series. A table beside summaries was probably made from them, so it is left out. Series
 * beside totals are probably of the same runs, and are left out too.
 */
export async function totalsAmong(
  refused: readonly RefusedFile[],
  root: string,
  told: Told,
): Promise<TotalsFile[]> {
  const mayBeTable = (path: string) => refused.length === 1 || TABLE_FILE.test(basename(path));
  const ofSeries = refused.filter(({ refusal }) => refusal === ONLY_SERIES.refusal).map(({ path }) => path);
  const paths = refused.map(({ path }) => path).filter((path) => !ofSeries.includes(path));
  if (ofSeries.length > 0 && told.totalsColumns?.['time']) return readSeriesFiles(ofSeries, root, told);
  const summaries = paths.map((path) => readToolOutput(path, root)).filter(({ runs }) => runs.length > 0);
  const hasRun = (test: (run: TotalsRun) => unknown) => summaries.some(({ runs }) => runs.some(test));
  if (hasRun(({ totals, failure }) => totals.length > 0 || failure)) return summaries;
  const tables = tablesAmong(paths.filter(mayBeTable), root, told);
  if (tables.length > 0) return tables;
  return hasRun(({ series }) => series) ? summaries : readSeriesFiles(ofSeries, root, told);
}

const UNCOUNTED_FAILURES_NOTE =
  'its throughput over time includes failed requests, because its progress lines do not count them';

function readToolOutput(path: string, root: string): TotalsFile {
  const runs = readSummaries(readHead(path));
  const includesFailures = runs.some(({ series }) => series?.includesFailures);
  return {
    path,
    root,
    runs,
    notes: [
      ...new Set(runs.flatMap(({ notes = [] }) => notes)),
      ...(includesFailures ? [UNCOUNTED_FAILURES_NOTE] : []),
    ],
  };
}

function tablesAmong(paths: readonly string[], root: string, told: Told): TotalsFile[] {
  const tables = paths.flatMap((path) => {
    const head = readHead(path);
    return (!refusalOf(head)?.isOfTool && totalsTableIn(head, told)) || [];
  });
  // nested or long files beside a plain table are usually what it was made from
  const plain = tables.filter(({ isReshaped }) => !isReshaped);
  return (plain.length > 0 ? plain : tables).map((table) => {
    const { runs, notes } = readTotalsTable(table, told);
    return {
      path: table.path,
      root,
      runs,
      notes: [...notes, ...seriesHint(table, told), ...samplesHint(table)],
    };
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
      notes:
        kept.length < file.runs.length
          ? [...file.notes, 'left out the phase that only fills the store']
          : file.notes,
    };
  });
}

export function runsOfTotals(found: readonly TotalsFile[]): TotalsLocation[] {
  const files = [...new Map(found.map((one) => [one.path, one])).values()];
  const names = runNamesOf(files);
  return files.flatMap(({ path, root, runs }, i) =>
    runs.map((run): TotalsLocation => {
      const isOnlyTable = files.length === 1 && !run.tool && run.runName !== undefined;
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
