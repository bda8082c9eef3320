// The notebook's `sql`: a query over local files, without a dataset.

import { openFileQuery, throwQueryError } from '../../dataset/file-query.js';
import { type QueryParameters, queryRows } from '../../dataset/open.js';
import { candidatePaths } from '../../dataset/places.js';
import type { Rows } from './declarations.js';
import { MAX_ROWS, trackWhileRunning } from './queries.js';

/**
 * Runs one `select` (in DuckDB’s dialect) over local files, and returns its rows.
 * Paths are relative to the notebook, or to a folder above it.
 * @example await sql(`select system, median(ms) as p50_ms from 'logs/*.csv' group by all`)
 */
export function sql(text: string, parameters?: QueryParameters): Promise<Rows<string>[]> {
  return trackWhileRunning(queryFiles(text, parameters));
}

async function queryFiles(text: string, parameters?: QueryParameters): Promise<object[]> {
  using query = await openFileQuery(text, { folders: candidatePaths('.') });
  return await queryRows(query.duck, { sql: query.sql, parameters, maxRows: MAX_ROWS }).catch(
    throwQueryError,
  );
}
