// Lets a notebook's query read frames and rows, as in `sql('from cpu', { cpu })`.

import { UserError } from '../../common/errors.js';
import type { Parameter, QueryParameters } from '../../dataset/open.js';
import { TableParameter } from '../../dataset/table-parameter.js';
import { isMissing } from '../../frames/values.js';
import { QUERY_TABLES } from '../../open/tables.js';
import { type DataRow, isFrame, isGroups, type TableLike, tableColumns, tableRows } from './rows.js';

/** Values for `$name` or for each `?`. A frame, or an array of rows, becomes a table of that name. */
export type NotebookParameters = Readonly<Record<string, Parameter | TableLike>> | readonly Parameter[];

const TEXT_COLUMNS = QUERY_TABLES.flatMap(({ columns }) => columns)
  .filter(({ type }) => type === 'VARCHAR')
  .map(({ name }) => name);

/** @param taken the names of the dataset's tables, on which its other tables depend */
export function toQueryParameters(
  parameters: NotebookParameters = {},
  taken: readonly string[] = [],
): QueryParameters {
  if (Array.isArray(parameters)) return parameters;
  const entries = Object.entries(parameters).map(([name, value]) => {
    if (value instanceof Promise)
      throw new UserError(`${name} is a Promise, not yet its value: write (await …)`);
    const areRows = Array.isArray(value) && value.every((row) => typeof row === 'object');
    if (!areRows && !isFrame(value) && !isGroups(value)) return [name, value];
    if (taken.includes(name.toLowerCase()))
      throw new UserError(
        `the dataset has a table ${name}\nPass yours under another name: { mine: ${name} }`,
      );
    return [name, toTableParameter(value)];
  });
  return Object.fromEntries(entries);
}

function toTableParameter(table: unknown): TableParameter {
  const columns = [...tableColumns(table).keys()];
  const rows = tableRows(table).map((row: DataRow) =>
    Object.fromEntries(columns.map((name) => [name, toSqlValue(name, row[name])])),
  );
  return new TableParameter(columns, rows, TEXT_COLUMNS);
}

/** A frame keeps Unix times in ns as text. */
function toSqlValue(column: string, value: unknown): unknown {
  if (isMissing(value)) return null;
  const isTime = column.endsWith('_ns') && typeof value === 'string' && /^\d{1,19}$/.test(value);
  return isTime ? BigInt(value) : value;
}

/** Adds how to pass a table to DuckDB's message about an unknown one. */
export function unknownTableHint(message: string): string {
  const [, name] = /Table with name (\w+) does not exist/.exec(message) ?? [];
  return name ? `\nIf ${name} is your frame or array of rows, pass it after the query: { ${name} }` : '';
}
