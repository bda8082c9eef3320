import { basename, join, resolve } from 'node:path';
import { scratchFolder } from '../common/files.js';
import { isQueryFile } from '../dataset/places.js';
import { type IngestOptions, type IngestReport, ingest } from './ingest.js';
import type { LogOptions } from './logs/index.js';
import { databaseName, type RunOptions } from './stated-run.js';

/** How to read a results file, and what the file does not say about its runs. */
export interface ResultsOptions
  extends LogOptions,
    RunOptions,
    Pick<IngestOptions, 'mapping' | 'keepCopies' | 'query' | 'queryFolders'> {}

export interface TemporaryDataset {
  folder: string;
  /** The option `database`, if it chooses among the systems that the file names. */
  database: string | undefined;
  /** Likewise, the option `workers`. */
  workers: number | undefined;
  /** What the user should know about how the results were read. */
  reading: string;
  notes: string[];
  facts: IngestReport['facts'];
  remove(): void;
}

/** Ingests a file or a folder of results into a dataset of the same name. A query needs no path. @internal */
export async function temporaryDataset(
  path: string | undefined,
  options: ResultsOptions & Pick<IngestOptions, 'title' | 'onStep' | 'withoutTidyFiles'>,
  signal?: AbortSignal,
): Promise<TemporaryDataset> {
  const { path: scratch, [Symbol.dispose]: remove } = await scratchFolder();
  const name = path ?? (options.query && isQueryFile(options.query) ? options.query : 'query');
  const folder = join(scratch, basename(resolve(name)).replace(/(?<=[^.])(\.[a-z]+)?(\.gz)?$/i, ''));
  try {
    const report = await ingest({
      ...options,
      paths: path ? [path] : [],
      out: folder,
      signal,
      selects: true,
    });
    const { selecting = [] } = report;
    const failedRuns = report.runs.filter(({ status }) => status === 'failed');
    const notes = [
      ...report.notes.map(({ about, note }) => `${about}: ${note}`),
      ...failedRuns.map(({ run_id, status_reason }) => `${run_id}: failed: ${status_reason}`),
    ];
    return {
      folder,
      database: selecting.includes('database')
        ? options.database?.split(',').map(databaseName).join()
        : undefined,
      workers: selecting.includes('workers') ? options.workers : undefined,
      reading: report.reading ?? '',
      notes,
      facts: report.facts,
      remove,
    };
  } catch (error) {
    remove();
    throw error;
  }
}
