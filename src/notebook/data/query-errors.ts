// Turns DuckDB's errors into short messages for a notebook.

import { UserError, unknownName } from '../../common/errors.js';
import { TableParameter } from '../../dataset/table-parameter.js';
import { QUERY_TABLES } from '../../open/tables.js';
import { nearestColumn } from './nearest-column.js';
import { unknownTableHint } from './parameters.js';

const SQL_COMMENT = /--.*/g;
const PARAMETER_NAME = /(?<=\$)\w+/g;
const UNKNOWN_COLUMN = /(?:Referenced column|a column named) "([^"]+)".*(?:\nCandidate bindings: (.*))?/;
/** A column that is compared with something in double quotes, or with a list that may have some. */
const COMPARISON =
  /(\w+)"?\s*(?:(?:==?|!=|<>|(?:not\s+)?i?like)\s*"[^"]*"|(?:not\s+)?in\s*[([]\s*(?:(?:"[^"]*"|'[^']*')[\s,]*)+)/gi;
/** Where DuckDB starts to quote the query, or to list candidates. */
const START_OF_DETAILS = /\n+(LINE \d+:|\t)/;

/** Waits for a query. If it fails, throws a short `UserError` that does not repeat the query. */
export async function explainErrors<T>(result: Promise<T>, sql: string, parameters: object = {}): Promise<T> {
  try {
    return await result;
  } catch (error) {
    if (error instanceof UserError || !(error instanceof Error)) throw error;
    throw toUserError(error, sql, parameters);
  }
}

function toUserError(cause: Error, sql: string, parameters: object): UserError {
  const isEmpty = sql.replace(SQL_COMMENT, '').trim() === '';
  if (isEmpty) {
    const message = 'the query is empty\nExpected: SQL, or the name of a table, such as runs';
    return new UserError(message, { cause });
  }
  const valueNames = Object.entries(parameters).flatMap(([name, value]) =>
    value instanceof TableParameter ? [] : name,
  );
  if (cause.message.includes('bind parameter index')) return unknownParameter(sql, valueNames);
  return new UserError(
    describeUnknownColumn(cause.message, sql) ??
      withoutDetails(cause.message) + unknownTableHint(cause.message),
  );
}

function unknownParameter(sql: string, passedNames: readonly string[]): UserError {
  const namesInQuery: string[] = sql.match(PARAMETER_NAME) ?? [];
  const name = passedNames.find((passedName) => !namesInQuery.includes(passedName)) ?? '';
  if (namesInQuery.length > 0) return unknownName('parameter', name, namesInQuery);
  return new UserError(
    `unknown parameter: ${name}\nThe query has no $${name}. For “?” placeholders, pass an array, such as ['raft1']`,
  );
}

/** Undefined if the message is about something else. */
function describeUnknownColumn(message: string, sql: string): string | undefined {
  const [, column, candidateList = ''] = UNKNOWN_COLUMN.exec(message) ?? [];
  if (!column) return undefined;
  if (isMeantAsString(column, sql))
    return `no such column: ${column}\nDouble quotes name a column. A string needs single quotes: '${column}'`;
  const candidates = candidateList.match(/\w+/g) ?? [];
  return `no such column: ${column}${columnHint(column, candidates)}`;
}

/** It is not if it is compared with numbers, or is nearly the name of the column that it is compared with. */
function isMeantAsString(name: string, sql: string): boolean {
  const [, compared] = [...sql.matchAll(COMPARISON)].find(([text]) => text.includes(`"${name}"`)) ?? [];
  if (!compared || compared.replaceAll('_', '') === name.replaceAll('_', '')) return false;
  const types = QUERY_TABLES.flatMap(({ columns }) => columns.filter((column) => column.name === compared));
  return types.length === 0 || types.some(({ type }) => type === 'VARCHAR');
}

/** Names the tables that have the column, or else a column with a similar name. */
function columnHint(column: string, candidates: readonly string[]): string {
  const tables = QUERY_TABLES.filter(({ columns }) => columns.some(({ name }) => name === column));
  if (tables.length > 0) return ` (it is in ${tables.map(({ name }) => name).join(', ')})`;
  const suggestion = nearestColumn(column, candidates);
  return suggestion ? ` (did you mean ${suggestion}?)` : '';
}

function withoutDetails(message: string): string {
  const withoutPrefix = message.replace(/^Failed to extract statements: /, '');
  const [summary = ''] = withoutPrefix.split(START_OF_DETAILS);
  return summary.replace(/\s+/g, ' ').trim();
}
