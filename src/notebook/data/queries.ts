// Runs a notebook's queries: keeps track of them for the kernel, and warns of results that may mislead.

import type { Dataset, QueryParameters } from '../../dataset/open.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { leftOutWarning } from '../../results/derived/left-out.js';
import { explainErrors } from './query-errors.js';

/** `sql` and `query` refuse results with more rows than this. A million rows take about a gigabyte. */
export const MAX_ROWS = 1_000_000;

/** The queries that have not finished. A cell waits for them. */
export const runningQueries = new Set<Promise<unknown>>();

/** Returns the `query` and `frame` that a notebook uses in place of the dataset's own. */
export function notebookQueries(dataset: Dataset): Pick<Dataset, 'query' | 'frame'> {
  let hasWarnedOfLeftOutData = false;

  async function withDiagnostics<T>(
    result: Promise<T>,
    sql: string,
    parameters?: QueryParameters,
  ): Promise<T> {
    const queryAndChecks = Promise.all([
      explainErrors(result, sql, parameters),
      hasWarnedOfLeftOutData ? undefined : ignoreFailure(leftOutWarning(dataset, sql)),
      ignoreFailure(faultHint(dataset, sql)),
    ]);
    const [rows, warning, hint] = await trackWhileRunning(queryAndChecks);

    // Another query may have printed the warning in the meantime.
    if (warning && !hasWarnedOfLeftOutData) console.warn(`warning: ${warning}`);
    if (warning !== undefined) hasWarnedOfLeftOutData = true;
    if (hint) console.warn(`warning: ${hint}`);
    return rows;
  }

  return {
    query: (sql, parameters) => withDiagnostics(dataset.query(sql, parameters, MAX_ROWS), sql, parameters),
    frame: (sql, parameters) => withDiagnostics(dataset.frame(sql, parameters), sql, parameters),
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
