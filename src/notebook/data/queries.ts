// Runs a notebook's queries: keeps track of them for the kernel, and warns of results that may mislead.

import type { Dataset, QueryParameters } from '../../dataset/open.js';
import { QUERY_TABLES } from '../../open/tables.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { leftOutWarning, noRowsWarning } from '../../results/derived/left-out.js';
import { recordNulls } from './declarations.js';
import { type NotebookParameters, toQueryParameters } from './parameters.js';
import { explainErrors } from './query-errors.js';
import { type QueryResult, rowCountOf } from './rows.js';

/** `sql` and `query` refuse results with more rows than this. A million rows take about a gigabyte. */
export const MAX_ROWS = 1_000_000;

/** The queries that have not finished. A cell waits for them. */
export const runningQueries = new Set<Promise<unknown>>();

const TABLE_NAMES = QUERY_TABLES.map(({ name }) => name);

interface NotebookQueries {
  /** The library runs its own SQL with this, so it gives no hints about mistakes. */
  query<R extends object>(sql: string, parameters?: NotebookParameters): Promise<R[]>;
  sql(sql: string, parameters?: NotebookParameters): Promise<object[]>;
  frame(sql: string, parameters?: NotebookParameters): ReturnType<Dataset['frame']>;
}

/** Returns the queries that a notebook uses in place of the dataset's own. */
export function notebookQueries(dataset: Dataset): NotebookQueries {
  let hasWarnedOfLeftOutData = false;

  async function run<T>(
    execute: (values: QueryParameters) => Promise<T>,
    sql: string,
    parameters?: NotebookParameters,
  ): Promise<T> {
    const values = toQueryParameters(parameters, TABLE_NAMES);
    const [result, leftOut] = await Promise.all([
      explainErrors(execute(values), sql, values),
      hasWarnedOfLeftOutData ? undefined : ignoreFailure(leftOutWarning(dataset, sql)),
    ]);
    // Another query may have printed the warning in the meantime.
    if (leftOut && !hasWarnedOfLeftOutData) console.warn(`warning: ${leftOut}`);
    if (leftOut) hasWarnedOfLeftOutData = true;
    return result;
  }

  async function withHint<T extends QueryResult>(sql: string, running: Promise<T>): Promise<T> {
    const result = await running;
    let hint = await ignoreFailure(faultHint(dataset, sql));
    if (rowCountOf(result) === 0) hint ??= await ignoreFailure(noRowsWarning(dataset, sql));
    if (hint) console.warn(`warning: ${hint}`);
    return result;
  }

  const rows = <R extends object>(sql: string, parameters?: NotebookParameters) =>
    run((values) => dataset.query<R>(sql, values, MAX_ROWS), sql, parameters);
  const frame: NotebookQueries['frame'] = (sql, parameters) =>
    run((values) => dataset.frame(sql, values), sql, parameters);
  return {
    query: (sql, parameters) => trackWhileRunning(rows(sql, parameters)),
    sql: (sql, parameters) =>
      trackWhileRunning(withHint(sql, rows(sql, parameters)).then((result) => recordNulls(sql, result))),
    frame: (sql, parameters) => trackWhileRunning(withHint(sql, frame(sql, parameters))),
  };
}

/** If a check fails, the error of the user's own query says what is wrong. */
function ignoreFailure<T>(check: Promise<T>): Promise<T | undefined> {
  return check.catch(() => undefined);
}

export function trackWhileRunning<T>(query: Promise<T>): Promise<T> {
  runningQueries.add(query);
  return query.finally(() => runningQueries.delete(query));
}
