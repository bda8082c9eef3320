import { join } from 'node:path';
import type { DuckDBValue } from '@duckdb/node-api';
import { duckdb } from '../../common/bundled/duckdb.js';
import { UserError } from '../../common/errors.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import type { Duck } from '../../dataset/duck.js';
import { createFlatTables, type FlatCounts, restrictFiles } from '../../dataset/flat.js';
import { type Dataset, type Definitions, INVALID_RESULT, openTables } from '../../dataset/open.js';
import { defineDataset } from '../../open/dataset.js';
import type { Tabular } from '../report/tabular.js';

const { DuckDBDecimalValue, DuckDBTimestampTZValue, DuckDBTimestampValue, StatementType } = duckdb;

/** A query that returns more rows is refused before they fill the memory. A million rows take about a gigabyte. */
const MAX_ROWS = 1_000_000;

export interface ExplorerData extends FlatCounts, Dataset {
  /** Runs a query, until `signal` aborts. @throws UserError if it is not a single SELECT, or if DuckDB refuses it */
  select(sql: string, signal?: AbortSignal): Promise<Tabular>;
}

/** Opens a dataset and adds the explorer's tables `ops`, `kinds` and `marks`. Queries can read only the dataset's files, and write none. */
export async function openExplorerData(
  folder: string,
  maxOperations?: number,
  database?: string,
): Promise<ExplorerData> {
  let additions!: Omit<ExplorerData, keyof Dataset>;
  const data = await openTables(folder, async (duck, path, queue) => {
    const definitions = await defineDataset(duck, path, database);
    await definitions.catalog.defineAll();
    const { resources } = await readDataPackage(path);
    const counts = await createFlatTables(duck, maxOperations);
    additions = {
      ...counts,
      select: (sql, signal) => queue.enqueue(() => select(definitions, sql), signal),
    };
    const files = resources.map((one) => join(path, one.path));
    await restrictFiles(duck, path, files);
    return definitions;
  });
  const close = () => {
    data.interrupt();
    data.close();
  };
  return { ...data, ...additions, close };
}

async function select({ catalog, rewrite }: Definitions, userSql: string): Promise<Tabular> {
  const { duck } = catalog;
  const sql = rewrite(userSql);
  if (sql === userSql) await catalog.defineNamed(sql);
  await requireSelect(duck, sql);
  using reader = await orUserError(duck.connection.streamAndReadUntil(sql, MAX_ROWS + 1));
  // if a query fails after its first rows, the stream ends without an error. Running it again without streaming throws the error
  if (reader.returnType === INVALID_RESULT) {
    await orUserError(duck.connection.run(sql));
    throw new UserError('the query was interrupted');
  }
  if (reader.currentRowCount > MAX_ROWS)
    throw new UserError(
      `more than ${MAX_ROWS.toLocaleString('en-US')} rows: aggregate them in SQL, or add a LIMIT`,
    );
  return { names: reader.deduplicatedColumnNames(), rows: reader.getRows().map((row) => row.map(toCell)) };
}

/** Matches `EXPLAIN` with its options, and any comment lines before it. */
const EXPLAIN = /^(\s|--.*\n)*EXPLAIN\b\s*(ANALY[SZ]E\b|\((ANALY[SZ]E|FORMAT)[\w\s,]*\))?/i;

/** Matches a text of only spaces, semicolons and comments. */
const NO_STATEMENT = /^([\s;]|--.*(\n|$)|\/\*([^*]|\*(?!\/))*\*\/)*$/;

async function requireSelect({ connection }: Duck, text: string): Promise<void> {
  // EXPLAIN ANALYZE runs the statement that follows it, so that statement is the one to check
  const sql = text.replace(EXPLAIN, '');
  if (NO_STATEMENT.test(sql)) throw new UserError('the query is empty: write one, such as FROM performance');
  const statements = await orUserError(connection.extractStatements(sql));
  if (statements.count === 1) {
    using statement = await orUserError(statements.prepare(0));
    if (statement.statementType === StatementType.SELECT) return;
    // a PIVOT has several statements in it. Unlike others of that type, it also parses as a subquery
    const asSubquery = `FROM (${sql.replace(/;\s*$/, '')}\n)`;
    const isMulti = statement.statementType === StatementType.MULTI;
    if (isMulti && (await connection.extractStatements(asSubquery).catch(() => false))) return;
  }
  throw new UserError('expected a single SELECT statement');
}

function orUserError<T>(promise: Promise<T>): Promise<T> {
  return promise.catch((cause: Error) => {
    throw new UserError(cause.message, { cause });
  });
}

/** Integers above 2^53 stay bigints, and other integers and decimals become numbers. Dates, lists and other objects become strings. */
function toCell(value: DuckDBValue) {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (value === null || typeof value !== 'object') return value;
  if (value instanceof DuckDBDecimalValue) return value.toDouble();
  // without this conversion, DuckDB prints a TIMESTAMPTZ in the time zone of this machine, not in UTC
  const isZoned = value instanceof DuckDBTimestampTZValue;
  const text = String(isZoned ? new DuckDBTimestampValue(value.micros) : value);
  return TIMESTAMP.test(text) ? `${text.replace(' ', 'T')}Z` : text;
}

const TIMESTAMP = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)?$/;
