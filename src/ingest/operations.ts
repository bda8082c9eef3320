import { appendNumbers } from '../dataset/append.js';
import { type Duck, literal, REQUESTS_PARQUET_OPTIONS, withSettings } from '../dataset/duck.js';
import type { Row } from '../dataset/schema.js';
import { copyToParquet, OPERATION_ENUMS } from '../dataset/write-table.js';
import { type BenchmarkOutput, readBenchmarkFile } from '../evaluation-2022/benchmark-file.js';
import { classifyError, outcomeOfError } from '../evaluation-2022/classify.js';
import type { Flag } from '../vocabulary/flags.js';
import { completeRun, type RequestFacts } from './complete-run.js';
import type { BenchmarkFile } from './find-runs.js';
import { changedFileError, type RunToIngest, sourceRowOf } from './run.js';

type Operation = Row<'operations'>;

/** To save memory, an operation holds only the index of its file, and that of its ending: an outcome with its error. */
type StagedFile = Pick<Operation, 'run_id' | 'worker' | 'op'> & { firstRow: number };
type Ending = Pick<Operation, 'outcome' | 'error' | 'error_class'>;

/** Builds the table `operations`. It looks files and endings up in lists, because a join would reorder the rows. */
function operationsSql(files: readonly StagedFile[], endings: readonly Ending[]): string {
  const lookUp = (values: (string | number | null)[], type: string, index: string) =>
    `([${values.map((value) => (typeof value === 'string' ? literal(value) : String(value)))}]::${type}[])[${index} + 1]`;
  const ofFile = (name: keyof StagedFile, type: string) =>
    lookUp(
      files.map((file) => file[name]),
      type,
      'file',
    );
  // most operations succeed, and need no look-up
  const ofEnding = (name: keyof Ending, ifOk: string, type = 'VARCHAR') =>
    `if(ending = 0, ${ifOk}::${type}, ${lookUp(
      endings.map((ending) => ending[name]),
      type,
      'ending',
    )}) AS ${name}`;
  return `
    SELECT ${ofFile('run_id', 'VARCHAR')} AS run_id, ${ofFile('worker', 'INTEGER')} AS worker, ${ofFile('op', OPERATION_ENUMS.op)} AS op,
      (rowid - ${ofFile('firstRow', 'BIGINT')})::INTEGER AS seq, seconds::BIGINT * 1000000000 + nanoseconds AS start_ns,
      if(ending = 0, latency::BIGINT, NULL) AS latency_ns,
      ${ofEnding('outcome', "'ok'", OPERATION_ENUMS.outcome)}, ${ofEnding('error', 'NULL')}, ${ofEnding('error_class', 'NULL')}
    FROM raw_operations`;
}

/**
 * Converts the output files of the 2022 benchmark into one Parquet file at `path`. Also updates each element of `runs` with what its
 * requests reveal. Runs of the client have no such files, so `clientFacts` has that information for them.
 */
export async function readOperations(
  duck: Duck,
  runs: readonly RunToIngest[],
  path: string,
  clientFacts: ReadonlyMap<string, RequestFacts>,
  signal?: AbortSignal,
): Promise<Row<'sources'>[]> {
  const sources: Row<'sources'>[] = [];
  const files: StagedFile[] = [];
  const endings: Ending[] = [{ outcome: 'ok', error: null, error_class: null }];
  const endingIndexes = new Map<string, number>();
  const endingIndexOf = (error: string, isLastOfWorker: boolean): number => {
    const key = `${isLastOfWorker} ${error}`;
    if (!endingIndexes.has(key)) {
      const error_class = classifyError(error);
      endingIndexes.set(key, endings.length);
      endings.push({ outcome: outcomeOfError(error_class, isLastOfWorker), error, error_class });
    }
    return endingIndexes.get(key)!;
  };
  let firstRow = 0;
  await withSettings(duck, { memory_limit: '400MB' }, async () => {
    await duck.connection.run(
      'CREATE TABLE raw_operations (file INTEGER, seconds UINTEGER, nanoseconds UINTEGER, latency DOUBLE, ending INTEGER)',
    );
    await duck.connection.run('BEGIN'); // a commit for each flush would copy its rows once more
    const appender = await duck.connection.createAppender('raw_operations');
    try {
      for (const run of runs) {
        signal?.throwIfAborted();
        const runFiles = await readRun(run, clientFacts.get(run.row.run_id));
        for (const { file, content } of runFiles) {
          const { seconds, nanoseconds, latencies, errors, isComplete: _, ...stats } = content;
          sources.push(
            sourceRowOf(run, {
              worker: file.worker,
              op: file.op,
              file: file.name,
              ...stats,
              sha256: await stats.sha256,
            }),
          );
          if (run.row.status === 'failed') continue;
          const rows = seconds.length;
          const lastStartNs = lastStartOf(runFiles.filter((other) => other.file.worker === file.worker));
          const ending = new Int32Array(rows);
          for (const [i, message] of errors.entries()) {
            const row = rows - errors.length + i; // a file lists its failed operations after the successful ones
            ending[row] = endingIndexOf(message, startAt(content, row) === lastStartNs);
          }
          const fileNumbers = new Int32Array(rows).fill(files.length);
          appendNumbers(appender, [fileNumbers, seconds, nanoseconds, latencies, ending]);
          files.push({ ...file, run_id: run.row.run_id, firstRow });
          firstRow += rows;
        }
      }
    } finally {
      appender.closeSync();
    }
    await duck.connection.run('COMMIT');
    await copyToParquet(duck, operationsSql(files, endings), path, REQUESTS_PARQUET_OPTIONS);
    await duck.connection.run('DROP TABLE raw_operations');
  });
  return sources;
}

/** Returns when a worker started its last operation, or null if one of its files is cut off. */
function lastStartOf(files: readonly ParsedFile[]): bigint | null {
  if (!files.every(({ content }) => content.isComplete)) return null;
  const starts = files.flatMap(({ content }) => {
    const lastRow = content.seconds.length - 1;
    const lastSuccessRow = lastRow - content.errors.length;
    return [lastSuccessRow, lastRow].map((row) => (row >= 0 ? startAt(content, row) : 0n));
  });
  return starts.reduce((a, b) => (a > b ? a : b));
}

function startAt({ seconds, nanoseconds }: BenchmarkOutput, row: number): bigint {
  return BigInt(seconds[row]!) * 1_000_000_000n + BigInt(nanoseconds[row]!);
}

/** A run is marked as partial if the clock was set back by more than this. After a smaller step back, the run only gets a flag. */
const MAX_SET_BACK_NS = 1e9;

interface ParsedFile {
  file: BenchmarkFile;
  content: BenchmarkOutput;
}

/** Reads the benchmark's output files of a run, if it has any, and completes the run's row and events. */
async function readRun(run: RunToIngest, clientFacts?: RequestFacts): Promise<ParsedFile[]> {
  const files = run.benchmarkFiles.map((file) => ({ file, content: readBenchmarkFile(file.path) }));
  const facts = { firstStartNs: null, acknowledgedWrites: 0, uncertainWrites: 0, ...clientFacts };
  let lastNs: bigint | null = null;
  for (const { file, content } of files) {
    const times = startTimesOf(content);
    await checkFile(run, file, content, times?.setBackNs ?? 0);
    if (times && (facts.firstStartNs === null || times.firstNs < facts.firstStartNs))
      facts.firstStartNs = times.firstNs;
    if (times && (lastNs === null || times.lastNs > lastNs)) lastNs = times.lastNs;
    if (file.op !== 'exec') continue;
    facts.acknowledgedWrites =
      (facts.acknowledgedWrites ?? 0) + content.seconds.length - content.errors.length;
    const outcomes = content.errors.map((error) => outcomeOfError(classifyError(error), false));
    facts.uncertainWrites += outcomes.filter((outcome) => outcome !== 'fail').length;
  }
  const { run: row, events } = completeRun(run.row, run.events, facts);
  Object.assign(run, { row, events });
  const firstNs = facts.firstStartNs;
  if (row.source === 'imported' && firstNs !== null && lastNs !== null) {
    row.started_at ??= new Date(Number(firstNs / 1_000_000n)).toISOString();
    if (Number.isNaN(row.duration_s))
      row.duration_s = Math.max(1, Math.round(Number(lastNs - firstNs) / 1e9));
  }
  return files;
}

/** Returns the earliest and the latest start, in ns of Unix time, and the largest step by which the clock was set back. */
function startTimesOf({ seconds, nanoseconds, errors }: BenchmarkOutput) {
  if (seconds.length === 0) return undefined;
  const base = seconds[0]!;
  let [earliest, latest, previous, setBackNs] = [Infinity, -Infinity, -Infinity, 0];
  for (let i = 0; i < seconds.length; i++) {
    const start = (seconds[i]! - base) * 1e9 + nanoseconds[i]!;
    if (i === seconds.length - errors.length) previous = -Infinity; // the failed operations follow, sorted by time on their own
    if (previous - start > setBackNs) setBackNs = previous - start;
    if (start < earliest) earliest = start;
    if (start > latest) latest = start;
    previous = start;
  }
  const unixNs = (offset: number): bigint => BigInt(base) * 1_000_000_000n + BigInt(offset);
  return { firstNs: unixNs(earliest), lastNs: unixNs(latest), setBackNs };
}

/** Throws if a file differs from its checksum. Records a problem if the file is cut off, or the clock was set back too far. */
async function checkFile(
  run: RunToIngest,
  file: BenchmarkFile,
  content: BenchmarkOutput,
  setBackNs: number,
): Promise<void> {
  const checksum = run.checksums.get(file.name);
  if (checksum && checksum !== (await content.sha256)) throw changedFileError(file.path, run.folder);
  if (run.row.status === 'failed') return;
  if (!content.isComplete) run.problems.push(`${file.name} is cut off after line ${content.lines}`);
  if (setBackNs > MAX_SET_BACK_NS)
    run.problems.push(`${file.name}: the clock was set back by ${setBackNs / 1e9} s`);
  else if (setBackNs > 0) {
    const flags = new Set(run.row.run_flags?.split(';')).add('clock_stepped_back' satisfies Flag);
    run.row.run_flags = [...flags].join(';');
  }
}
