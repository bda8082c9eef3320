import type { DuckDBDataChunk } from '@duckdb/node-api';
import { REQUEST_KINDS, type RequestKind } from '../vocabulary/attempts.js';
import { numbersOf, stringsOf } from './columns.js';
import { type Duck, literal } from './duck.js';
import { INVALID_RESULT } from './open.js';
import { BENCHMARK_REQUESTS_SQL, CLIENT_REQUESTS_SQL } from './requests.js';

export const REQUEST_OUTCOMES = ['ok', 'fail', 'unknown', 'dropped'] as const;
export const OK = 0;
export const UNKNOWN = 2;

/** Why a request did not succeed, as in the table `requests`. */
export interface Cause {
  readonly reason: string | null;
  readonly error_class: string | null;
}

/**
 * The requests of one kind in a run, in no order. The first `length` places of each array are used. Times are ns from the start of the
 * load, which a number holds exactly for 104 days, and NaN if they are missing.
 */
export interface RequestArrays {
  readonly kind: RequestKind;
  length: number;
  readonly due: Float64Array;
  readonly sent: Float64Array;
  readonly done: Float64Array;
  /** -1 if it is not known. */
  readonly client: Int32Array;
  readonly attempts: Int32Array;
  /** An index into `REQUEST_OUTCOMES`. */
  readonly outcome: Uint8Array;
  /** An index into `causes`. */
  readonly cause: Uint16Array;
  readonly causes: Cause[];
}

/** Whether any request was sent at another time than it was due, or never. */
export function hasLag({ length, due, sent }: RequestArrays): boolean {
  for (let i = 0; i < length; i++) if (sent[i] !== due[i]) return true;
  return false;
}

export interface RunToRead {
  readonly run_id: string;
  readonly start_ns: bigint;
  readonly end_ns: bigint;
  /** It has at most so many requests. */
  readonly capacity: number;
}

/**
 * Starts to read the table `requests` for some runs, in one pass. `filter` is SQL that selects the runs. DuckDB reads ahead on its own
 * threads. The returned function gives the kinds that each run has, and must be called before any other query. It
 * overwrites the arrays that it is given, because V8 collects all garbage after every few megabytes of new ones.
 */
export async function startReadingRequests(
  { connection }: Duck,
  runs: readonly RunToRead[],
  filter: string,
): Promise<(spare: RequestArrays[]) => Promise<RequestArrays[][]>> {
  const statement = await connection.prepare(requestsSql(runs, filter));
  const streaming = statement.stream();
  streaming.catch(() => {}); // thrown below
  return async (spare) => {
    try {
      const arrays: RequestArrays[][] = runs.map(() => []);
      using result = await streaming;
      for (let chunk = await result.fetchChunk(); chunk?.rowCount; chunk = await result.fetchChunk()) {
        addChunk(chunk, runs, arrays, spare);
        chunk.reset(); // Node is slow to free the memory of old chunks
      }
      if (result.returnType !== INVALID_RESULT) return arrays.map((kinds) => kinds.filter(Boolean));
      // if a query fails after its first rows, the stream ends without an error. Running it again without streaming throws the error
      await statement.run();
      throw new Error('the query was interrupted');
    } finally {
      statement.destroySync();
    }
  };
}

/** Looks the times of a run up in lists, because a join by the names of runs takes longer than to read the requests. */
function requestsSql(runs: readonly RunToRead[], filter: string): string {
  const indexIn = (names: readonly string[], column: string) =>
    `CASE ${column} ${names.map((name, i) => `WHEN ${literal(name)} THEN ${i}`).join(' ')} END`;
  const runIndex = `enum_code(TRY_CAST(run_id AS ENUM(${runs.map(({ run_id }) => literal(run_id)).join(', ')})))::INTEGER`;
  const ofRun = (name: 'start_ns' | 'end_ns') =>
    runs.length === 1
      ? `${runs[0]![name]}::BIGINT`
      : `([${runs.map((run) => run[name]).join(', ')}]::BIGINT[])[run + 1]`;
  const times = ['due_ns', 'sent_ns', 'done_ns'].map(
    (name) => `coalesce((${name} - load_ns)::DOUBLE, 'NaN'::DOUBLE)`,
  );
  const select = (requests: string, run: string) => `
    SELECT coalesce(${run}, -1), ${indexIn(REQUEST_KINDS, 'kind')}, ${indexIn(REQUEST_OUTCOMES, 'outcome')}, coalesce(client, -1),
      attempts::INTEGER, ${times.join(', ')}, reason, error_class
    FROM (SELECT *, ${runIndex} AS run, ${ofRun('start_ns')} AS load_ns FROM (${requests}) WHERE ${filter})`;
  return `${select(BENCHMARK_REQUESTS_SQL, 'run')} UNION ALL
    ${select(`SELECT *, NULL AS error_class FROM (${CLIENT_REQUESTS_SQL})`, `if(due_ns < ${ofRun('end_ns')}, run, NULL)`)}`;
}

/** Skips the rows whose run is -1. */
function addChunk(
  chunk: DuckDBDataChunk,
  runs: readonly RunToRead[],
  arrays: RequestArrays[][],
  spare: RequestArrays[],
): void {
  const integers = (column: number) => numbersOf(chunk.getColumnVector(column)) as Int32Array;
  const doubles = (column: number) => numbersOf(chunk.getColumnVector(column)) as Float64Array;
  const [run, kind, outcome, client, attempts] = [
    integers(0),
    integers(1),
    integers(2),
    integers(3),
    integers(4),
  ];
  const [due, sent, done] = [doubles(5), doubles(6), doubles(7)];
  let causeAt: ((i: number, causes: Cause[]) => number) | undefined;
  for (let i = 0, rows = chunk.rowCount; i < rows; i++) {
    if (run[i]! < 0) continue;
    const kinds = arrays[run[i]!]!;
    kinds[kind[i]!] ??= emptyArrays(REQUEST_KINDS[kind[i]!]!, runs[run[i]!]!.capacity, spare);
    const to = kinds[kind[i]!]!;
    const at = to.length++;
    to.due[at] = due[i]!;
    to.sent[at] = sent[i]!;
    to.done[at] = done[i]!;
    to.client[at] = client[i]!;
    to.attempts[at] = attempts[i]!;
    if (outcome[i] === OK) continue;
    to.outcome[at] = outcome[i]!;
    causeAt ??= causeReader(chunk);
    to.cause[at] = causeAt(i, to.causes);
  }
}

/** Returns a function that finds the cause of a row among `causes`, and adds it if it is new. */
function causeReader(chunk: DuckDBDataChunk): (i: number, causes: Cause[]) => number {
  const [reasonAt, errorClassAt] = [stringsOf(chunk.getColumnVector(8)), stringsOf(chunk.getColumnVector(9))];
  return (i, causes) => {
    const [reason, error_class] = [reasonAt(i), errorClassAt(i)];
    const index = causes.findIndex((cause) => cause.reason === reason && cause.error_class === error_class);
    return index >= 0 ? index : causes.push({ reason, error_class }) - 1;
  };
}

/** Places that stay unused take no memory, because the system provides a page when it is first written. */
function emptyArrays(kind: RequestKind, capacity: number, spare: RequestArrays[]): RequestArrays {
  const causes = [{ reason: null, error_class: null }];
  const index = spare.findIndex((arrays) => arrays.kind === kind && arrays.due.length >= capacity);
  const [used] = index < 0 ? [] : spare.splice(index, 1);
  if (used) {
    used.outcome.fill(OK, 0, used.length);
    used.cause.fill(0, 0, used.length);
    return { ...used, length: 0, causes };
  }
  return {
    kind,
    length: 0,
    due: new Float64Array(capacity),
    sent: new Float64Array(capacity),
    done: new Float64Array(capacity),
    client: new Int32Array(capacity),
    attempts: new Int32Array(capacity),
    outcome: new Uint8Array(capacity),
    cause: new Uint16Array(capacity),
    causes,
  };
}
