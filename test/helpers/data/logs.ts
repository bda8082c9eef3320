import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Duck, openDuck, readFilesSql, runSql } from '../../../src/dataset/duck.js';
import { discoverRuns, type IngestOptions, ingest } from '../../../src/ingest/ingest.js';
import { readLogs } from '../../../src/ingest/logs/index.js';
import { afterFile } from '../after-file.js';
import { temporaryFolder } from './made-up-runs.js';

type Context = Parameters<typeof temporaryFolder>[0];

export function writeFiles(context: Context, files: Readonly<Record<string, string | Buffer>>): string {
  const folder = join(temporaryFolder(context), 'in');
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Makes a dataset of these logs, and returns its folder. Made-up runs are often equal, so copies are kept. */
export async function ingestLogs(
  context: Context,
  files: Readonly<Record<string, string>>,
  options: Omit<IngestOptions, 'paths' | 'out'> = {},
): Promise<string> {
  const folder = writeFiles(context, files);
  const out = join(folder, '../data');
  await ingest({ paths: [folder], out, keepCopies: true, ...options });
  return out;
}

/** To open a DuckDB takes a third as long as to read a small log. */
const idleDucks: Duck[] = [];

interface ReadAttempt {
  text: string;
  operation: number;
  attempt: number;
  client: number | null;
  reason: string | null;
  error: string | null;
  dueNs: bigint;
  /** From due to sent. */
  lagMs: number | null;
  latencyMs: number | null;
}

/** Reads a log, or a folder of files, as `readRuns` does. */
export async function readLog(
  context: Context,
  content: string | Buffer | Readonly<Record<string, string | Buffer>>,
  options: Partial<IngestOptions> = {},
) {
  const isFile = typeof content === 'string' || Buffer.isBuffer(content);
  const folder = writeFiles(context, isFile ? { 'log.csv': content } : content);
  return readRuns(context, { paths: [isFile ? join(folder, 'log.csv') : folder], ...options });
}

/**
 * Reads the logs of runs, without computing results. Each request is a text such as `read ok 100-104`: its kind, its outcome, and when it
 * was due and when it ended, in ms after the first request. `column` returns what else is stored of the requests.
 */
export async function readRuns(context: Context, options: Omit<IngestOptions, 'out'>) {
  const { runs, notes } = await discoverRuns(options, temporaryFolder(context));
  const path = join(temporaryFolder(context), 'attempts.parquet');
  const duck = idleDucks.pop() ?? (await openDuck({ threads: '1' }));
  const read = await readLogs(duck, runs, path).catch((error) => {
    duck.close();
    throw error;
  });
  const rows = await runSql<ReadAttempt>(
    duck,
    `SELECT op || ' ' || outcome || ' ' || concat_ws('-', round((intended_ns - first_ns) / 1e6)::BIGINT, round((done_ns - first_ns) / 1e6)::BIGINT) AS text,
       operation::INTEGER AS operation, attempt::INTEGER AS attempt, client::INTEGER AS client, reason, error, intended_ns AS "dueNs",
       (sent_ns - intended_ns) / 1e6 AS "lagMs", (done_ns - intended_ns) / 1e6 AS "latencyMs"
     FROM (SELECT *, min(intended_ns) OVER (PARTITION BY run_id) AS first_ns FROM ${readFilesSql(path)}) ORDER BY run_id, operation`,
  );
  idleDucks.push(duck);
  afterFile.onTestFinished(() => idleDucks.pop()?.close());
  return {
    requests: rows.map(({ text }) => text),
    column: <N extends keyof ReadAttempt>(name: N) => rows.map((row) => row[name]),
    runs: runs.map(({ row }) => row),
    facts: [...read.facts.values()],
    sources: read.sources,
    lines: read.sources.map((one) => [one.lines, one.lines_kept, one.lines_layout, one.lines_cut]),
    used: read.columns.flatMap(({ used }) => used).join(', '),
    unused: read.columns.flatMap(({ unused }) => unused),
    notes: [...notes, ...read.notes].map(({ note }) => note).join('\n'),
  };
}
