// Runs a notebook's queries: keeps track of them for the kernel, and warns of results that may mislead.

import type { Dataset, QueryParameters } from '../../dataset/open.js';
import { QUERY_TABLES } from '../../open/tables.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { leftOutWarning, noRowsWarning } from '../../results/derived/left-out.js';
import { type NotebookParameters, toQueryParameters } from './parameters.js';
import { explainErrors } from './query-errors.js';
import { type QueryResult, rowCountOf } from './rows.js';
import { sharedNameWarning } from './shared-names.js';

/** `sql` and `query` refuse results with more rows than this. A million rows take about a gigabyte. */
export const MAX_ROWS = 1_000_000;

/** The queries that have not finished. A cell waits for them. */
export const runningQueries = new Set<Promise<unknown>>();

const TABLE_NAMES = QUERY_TABLES.map(({ name }) => name);

interface NotebookQueries {
  query<R extends object>(sql: string, parameters?: NotebookParameters): Promise<R[]>;
  frame(sql: string, parameters?: NotebookParameters): ReturnType<Dataset['frame']>;
}

/** Returns the `query` and `frame` that a notebook uses in place of the dataset's own. */
export function notebookQueries(dataset: Dataset): NotebookQueries {
  let hasWarnedOfLeftOutData = false;

  async function withDiagnostics<T extends QueryResult>(
    run: (values: QueryParameters) => Promise<T>,
    sql: string,
    parameters?: NotebookParameters,
  ): Promise<T> {
    const values = toQueryParameters(parameters, TABLE_NAMES);
    const [result, leftOut, hint] = await Promise.all([
      explainErrors(run(values), sql, values),
      hasWarnedOfLeftOutData ? undefined : ignoreFailure(leftOutWarning(dataset, sql)),
      ignoreFailure(faultHint(dataset, sql)),
    ]);
    const checkResult = rowCountOf(result) === 0 ? noRowsWarning : sharedNameWarning;
    const aboutResult = await ignoreFailure(checkResult(dataset, sql, result));

    // Another query may have printed the warning in the meantime.
    const warnings = [!hasWarnedOfLeftOutData && leftOut, hint ?? aboutResult];
    if (leftOut !== undefined) hasWarnedOfLeftOutData = true;
    for (const warning of warnings) if (warning) console.warn(`warning: ${warning}`);
    return result;
  }

  return {
    query: <R extends object>(sql: string, parameters?: NotebookParameters) =>
      trackWhileRunning(
        withDiagnostics((values) => dataset.query<R>(sql, values, MAX_ROWS), sql, parameters),
      ),
    frame: (sql, parameters) =>
      trackWhileRunning(withDiagnostics((values) => dataset.frame(sql, values), sql, parameters)),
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
