import { resolve } from 'node:path';
import type { DuckDBValue } from '@duckdb/node-api';
import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { registerInputs } from '../common/inputs.js';
import type { Catalog } from './catalog.js';
import { readColumns, toRows } from './columns.js';
import { readDataPackage } from './datapackage.js';
import { settingsForDatasets } from './define-tables.js';
import { type Duck, openDuck } from './duck.js';

/** A query parameter. The object type stands for DuckDB's value classes; importing those would make every notebook load 160 files. */
export type Parameter =
  | null
  | boolean
  | number
  | bigint
  | string
  // DuckDB refuses arrays and dates. Forbidding their methods `at` and `getTime` keeps them out of this type
  | { toString(): string; at?: never; getTime?: never };

/** Values for `$name` in the SQL, or for each `?`. */
export type QueryParameters = Readonly<Record<string, Parameter>> | readonly Parameter[];

export interface Dataset {
  /** The absolute path of the dataset's folder. */
  readonly folder: string;

  /**
   * Runs an SQL query (in DuckDB's dialect) over the tables (runs, requests, operations, attempts, events, evidence, samples,
   * sources) and the results of a dataset.
   *
   * Numbers are `number`, and missing values are null. Integers over 2^53 are bigint, and so is each BIGINT or HUGEINT in a column
   * named `…_ns`. `Row<'runs'>` is the type of a row of `runs`, and so on.
   *
   * @param maxRows a query that returns more rows fails before it can fill the memory
   * @example await ds.query<{ n: number }>('select count(*) as n from operations where run_id = $run', { run: 'a' })
   */
  query<R extends object = Record<string, unknown>>(
    sql: string,
    parameters?: QueryParameters,
    maxRows?: number,
  ): Promise<R[]>;

  /** Returns the rows of a query as a danfojs frame. Missing numbers are NaN. Nanoseconds are strings, since danfojs has no bigint. */
  frame(sql: string, parameters?: QueryParameters): Promise<DataFrame>;

  /** Returns the DuckDB type of each column of a query, without running the query. */
  columns(sql: string): Promise<Record<string, string>>;

  /** Makes all running and waiting queries fail. */
  interrupt(): void;

  /** Closes the dataset once the pending queries have ended. New queries are refused. */
  close(): void;
}

/** What the queries of a dataset can name. @internal */
export interface Definitions {
  readonly catalog: Catalog;
  /** Returns the SQL to run in place of a query. */
  rewrite(sql: string): string;
}

/** Matches SQL that lists tables, or that takes the name of a table from a value. */
const READS_CATALOG =
  /\b(show|pragma|export|information_schema|pg_\w+|sqlite_\w+|duckdb_\w+|pragma_\w+|query_table)\b|\bquery\s*\(|^\s*describe\s*;?\s*$/i;

/** A file that a query reads, as in `from 'results.csv'`. */
const QUOTED_FILE = /(?<=['"])[^'"]+\.(csv|json)(?=['"])/gi;

/** DuckDB's `ResultReturnType.INVALID`: the query ended with an error. */
export const INVALID_RESULT = 0;

/** A larger danfojs frame might not fit into Node's memory. */
const MAX_FRAME_ROWS = 5_000_000;

/** Opens a dataset with the tables that `define` makes of its files. @internal */
export async function openTables(
  folder: string,
  define: (
    duck: Duck,
    folder: string,
    format: number,
    queue: ReturnType<typeof createQueryQueue>,
  ) => Promise<Definitions>,
  duckSettings: Readonly<Record<string, string>> = {},
): Promise<Dataset> {
  const path = resolve(folder);
  const { format } = await readDataPackage(path);
  const duck = await openDuck({ ...settingsForDatasets(path), ...duckSettings });
  const queue = createQueryQueue(duck);
  const { catalog, rewrite } = await define(duck, path, format, queue).catch((error) => {
    duck.close();
    throw error;
  });
  /** Creates the tables that a query needs, and then starts it. */
  const withTables = async <T>(text: string, start: (sql: string) => Promise<T>): Promise<T> => {
    registerInputs(text.match(QUOTED_FILE) ?? []);
    const sql = rewrite(text);
    if (sql === text) await (READS_CATALOG.test(sql) ? catalog.defineAll() : catalog.defineNamed(sql));
    return start(expandTableName(sql)).catch(async (error: Error) => {
      // For an unknown name, DuckDB suggests the nearest that it knows. Of several statements, some may have taken effect already
      if (!error.message.includes('Catalog Error: Table') || /;\s*\S/.test(sql)) throw error;
      await catalog.defineAll();
      return start(expandTableName(sql));
    });
  };
  const queryColumns = (text: string, parameters: object = {}, maxRows = Infinity, ifNull?: number) =>
    queue.enqueue(() =>
      withTables(text, async (sql) => {
        const statement = [sql, parameters as Record<string, DuckDBValue>] as const;
        const result = await duck.connection.stream(...statement);
        const output = await readColumns(result, maxRows, ifNull ?? null);
        // if a query fails after its first rows, the stream ends without an error. Running it again without streaming throws the error
        if (result.returnType === INVALID_RESULT) {
          await duck.connection.run(...statement);
          throw new Error('the query was interrupted');
        }
        if (output.rowCount <= maxRows) return output;
        throw new UserError(
          `too many rows: a query may return at most ${maxRows.toLocaleString('en-US')}\nCombine rows (select run_id, quantile_disc(latency_ns, 0.99) … group by run_id), or take a sample (… using sample 1000)`,
        );
      }),
    );
  return {
    folder: path,
    async query<R extends object>(sql: string, parameters?: object, maxRows?: number): Promise<R[]> {
      return toRows<R>(await queryColumns(sql, parameters, maxRows));
    },
    async frame(sql, parameters) {
      const { names, columns } = await queryColumns(sql, parameters, MAX_FRAME_ROWS, Number.NaN);
      const { frameFromColumns } = await import('../frames/danfo.js');
      return frameFromColumns(names, columns);
    },
    columns: (sql) =>
      queue.enqueue(async () => {
        const prepared = await withTables(sql, (one) => duck.connection.prepare(one));
        const columns = Array.from({ length: prepared.columnCount }, (_, i) => {
          return [prepared.columnName(i), String(prepared.columnType(i))];
        });
        prepared.destroySync();
        return Object.fromEntries(columns);
      }),
    interrupt: () => queue.interrupt(),
    close: () => queue.close(),
  };
}

/** Turns the name of a table, such as `runs`, into a query for all of its rows. Other SQL is returned unchanged. */
function expandTableName(sql: string): string {
  return /^\s*\w+\s*$/.test(sql) ? `from ${sql}` : sql;
}

/**
 * Runs queries one after another, because a new query drops the unread rows of an older query. `close` waits for the last query, because
 * DuckDB hangs if it is closed during a query.
 */
export function createQueryQueue({ connection, close }: Duck) {
  let lastQuery: Promise<unknown> = Promise.resolve();
  let isClosed = false;
  let interruptCount = 0;
  const interruptUntil = (ended: Promise<unknown>) => {
    // DuckDB ignores an interrupt between two statements, so it is repeated until the running query has ended
    const timer = setInterval(() => connection.interrupt(), 20);
    ended.then(() => clearInterval(timer));
    connection.interrupt();
  };
  return {
    /** `signal` ends this query alone, whether it runs or waits. */
    async enqueue<T>(runQuery: () => Promise<T>, signal?: AbortSignal): Promise<T> {
      if (isClosed) throw new Error('the dataset was closed before this query: open it again');
      const earlierInterrupts = interruptCount;
      const stop = () => interruptUntil(ended);
      const result = lastQuery.then(() => {
        if (interruptCount > earlierInterrupts || signal?.aborted)
          throw new Error('the query was interrupted');
        signal?.addEventListener('abort', stop);
        return runQuery().finally(() => signal?.removeEventListener('abort', stop));
      });
      const ended: Promise<unknown> = result.catch(() => {});
      lastQuery = ended;
      return result;
    },
    interrupt(): void {
      interruptCount += 1;
      interruptUntil(lastQuery);
    },
    close(): void {
      if (!isClosed) lastQuery.then(close);
      isClosed = true;
    },
  };
}
