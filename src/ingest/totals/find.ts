import { basename } from 'node:path';
import type { InputFile } from '../classify.js';
import { readHead } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { runNamesOf } from '../run-names.js';
import type { FoundTable } from '../table/read.js';
import type { TotalsFile, TotalsRun } from './run.js';
import { readSummaries } from './summaries/index.js';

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
  inputs: readonly InputFile[],
  root: string,
  told: Told,
): Promise<TotalsFile[]> {
  const hasSeries = inputs.some(({ kind }) => kind === 'series');
  if (hasSeries && told.totalsColumns?.['time']) return tablesAmong(inputs, 'series', root);
  const summaries = inputs
    .filter(({ kind }) => kind === 'summary')
    .map(({ path }) => readToolOutput(path, root));
  const hasRun = (test: (run: TotalsRun) => unknown) => summaries.some(({ runs }) => runs.some(test));
  if (hasRun(({ totals, failure }) => totals.length > 0 || failure)) return summaries;
  const tables = await tablesAmong(inputs, 'totals', root);
  if (tables.length > 0) return tables;
  return hasRun(({ series }) => series) ? summaries : tablesAmong(inputs, 'series', root);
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

async function tablesAmong(
  inputs: readonly InputFile[],
  kind: FoundTable['kind'],
  root: string,
): Promise<TotalsFile[]> {
  const mayBeTable = (path: string) =>
    kind === 'series' || inputs.length === 1 || TABLE_FILE.test(basename(path));
  const tables = inputs.flatMap((input) =>
    'read' in input && input.kind === kind && mayBeTable(input.path) ? input : [],
  );
  const preferred = tables.filter(({ isSecondChoice }) => !isSecondChoice);
  const files: TotalsFile[] = [];
  for (const { path, read } of preferred.length > 0 ? preferred : tables)
    files.push({ path, root, ...(await read()) });
  return files;
}

/** In a folder, scripts and pictures are not searched for tables. */
const TABLE_FILE = /^(?!.*mapping)([^.]+|.+\.(csv|tsv|txt|dat|out|log|jsonl?|ndjson|parquet)(\.gz)?)$/i;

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
