// Lists the columns of a table as a query selects them, with their first values.

import { type Duck, quoteName, runSql } from '../../dataset/duck.js';
import { EXAMPLE_ROWS } from '../logs/head.js';
import { isObject } from '../totals/json-records.js';

export interface FileColumn {
  sql: string;
  /** A name for a nested field, or for the items of a list. */
  alias?: string | undefined;
  /** From the first rows, without nulls. */
  values: unknown[];
}

/** Empty if DuckDB cannot read the source. */
export async function columnsOf(duck: Duck, source: string): Promise<FileColumn[]> {
  const result = await duck.connection
    .runAndReadAll(`FROM ${source} LIMIT ${EXAMPLE_ROWS}`)
    .catch(() => undefined);
  const keywords = await runSql<{ word: string }>(
    duck,
    `SELECT keyword_name AS word FROM duckdb_keywords() WHERE keyword_category IN ('reserved', 'type_function')`,
  );
  const nameSql = (name: string): string =>
    /^[a-z_]\w*$/i.test(name) && !keywords.some(({ word }) => word === name.toLowerCase())
      ? name
      : quoteName(name);

  const rows = result?.getRowObjectsJS() ?? [];
  // `unnest` drops and repeats rows, unless the file is one document with one list
  const [list, otherList] = rows.length === 1 ? Object.values(rows[0] ?? {}).filter(Array.isArray) : [];
  const rowsOfDocument = list?.length && !otherList ? list : undefined;

  function flatten(sql: string, path: readonly string[], all: unknown[], isUnnested = false): FileColumn[] {
    const values = all.filter((value) => value !== null && value !== '');
    const [first] = values;
    if (rowsOfDocument && first === rowsOfDocument)
      return flatten(`unnest(${sql})`, path, rowsOfDocument, true);
    if (!isObject(first) || Object.getPrototypeOf(first) !== Object.prototype)
      return [{ sql, alias: isUnnested || path.length > 1 ? nameSql(path.join('_')) : undefined, values }];
    return Object.keys(first).flatMap((key) => {
      const fields = values.filter(isObject).map((value) => value[key]);
      return flatten([sql, nameSql(key)].filter(Boolean).join('.'), [...path, key], fields, isUnnested);
    });
  }
  return rows.length > 0 ? flatten('', [], rows) : [];
}
