// The notebook's `sql`: a query over local files, frames and rows, without a dataset.

import { openFileQuery } from '../../dataset/file-query.js';
import { queryRows } from '../../dataset/open.js';
import { candidatePaths } from '../../dataset/places.js';
import { requireClearTypes } from '../../ingest/query/doubts.js';
import type { Rows } from './declarations.js';
import { type NotebookParameters, toQueryParameters, unknownTableHint } from './parameters.js';
import { MAX_ROWS, trackWhileRunning } from './queries.js';

/**
 * Runs one `select` (in DuckDB’s dialect) over local files, or over frames and rows, and returns its rows.
 * Paths are relative to the notebook, or to a folder above it.
 * @example await sql(`select system, median(ms) as p50_ms from 'logs/*.csv' group by all`)
 * @example await sql('select corr(cores, served) from cpu', { cpu })
 */
export function sql(text: string, parameters?: NotebookParameters): Promise<Rows<string>[]> {
  return trackWhileRunning(queryFiles(text, parameters));
}

async function queryFiles(text: string, given?: NotebookParameters): Promise<object[]> {
  const parameters = toQueryParameters(given);
  using query = await openFileQuery(text, { folders: candidatePaths('.') });
  const rows = await queryRows(query.duck, { sql: query.sql, parameters, maxRows: MAX_ROWS }).catch(
    (cause: Error) => query.fail(cause, unknownTableHint(cause.message)),
  );
  await requireClearTypes(query);
  return rows;
}
