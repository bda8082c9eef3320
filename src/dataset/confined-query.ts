// Runs SQL that may come from someone else, as that of a paper's file does. It reads one dataset, and changes nothing.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../common/errors.js';
import { readDataPackage } from './datapackage.js';
import { literal } from './duck.js';
import type { Dataset } from './open.js';

/** From then on, no query of `data` reaches a file outside its folder. */
export async function confineToFolder(data: Dataset): Promise<void> {
  const { resources } = await readDataPackage(data.folder);
  // tools such as git-annex replace a table with a symbolic link
  const tables = resources
    .map(({ path }) => join(data.folder, path))
    .filter(existsSync)
    .map((path) => literal(realpathSync(path)));
  await data.query(
    `SET temp_directory = ''; SET allowed_directories = [${literal(data.folder)}]; SET allowed_paths = [${tables}];
     SET enable_external_access = false`,
  );
}

/** @throws UserError unless the text is one query */
export async function selectOnly<R extends object>(
  data: Dataset,
  text: string,
  maxRows?: number,
): Promise<R[]> {
  const sql = withoutSemicolon(text);
  requireKnownStatus(sql);
  if (RANKS_RATE.test(sql) && !/\bas\s+rate\b/i.test(sql))
    throw new UserError('rate is a text, by which 16000 comes before 4000: write rate::double');
  const syntaxErrorOf = async (statement: string) => {
    const [row] = await data.query<{ tree: string }>(
      `SELECT json_serialize_sql(${literal(statement)}) AS tree`,
    );
    const { error_type, error_message } = JSON.parse(row?.tree ?? '{}');
    return error_type === 'parser' ? String(error_message) : undefined;
  };
  const syntaxError = await syntaxErrorOf(sql);
  if (syntaxError) throw new UserError(syntaxError);
  // only a single query is valid both alone and in parentheses. DuckDB does not count a PIVOT as a select
  if (await syntaxErrorOf(`FROM (${sql}\n)`))
    throw new UserError('expected one query, which changes nothing');
  return data.query<R>(sql, undefined, maxRows).catch((cause: Error) => {
    const isOutside = cause.message.startsWith('Permission Error');
    const message = isOutside
      ? 'it can only read the tables of its dataset, such as performance and runs'
      : cause.message;
    throw new UserError(message.replace(/\n+/g, '\n'), { cause });
  });
}

const RANKS_RATE = /\b(order\s+by\s+([\w\s]+,\s*)*|(min|max)\s*\(\s*)rate\b(?!\s*::)/i;
const COMPARES_STATUS = /\bstatus"?\s*(?:[=!<>]{1,2}\s*'[^']*'|(?:not\s+)?in\s*\([^)]*\))/gi;
const STATUSES = ["'complete'", "'partial'", "'failed'"];

/** An import replaces the words of the user's table, so `status <> 'ok'` would hold for every run. */
function requireKnownStatus(sql: string): void {
  const compared =
    sql
      .match(COMPARES_STATUS)
      ?.join()
      .match(/'[^']*'/g) ?? [];
  const unknown = compared.find((word) => !STATUSES.includes(word));
  if (unknown)
    throw new UserError(
      `no run has the status ${unknown}: it is ${STATUSES.join(' or ')}. The word of your table is in status_reason`,
    );
}

/** The columns of a query that `selectOnly` has accepted, in their order. A row does not keep that, if a name is a number. */
export async function columnsOf(data: Dataset, sql: string): Promise<{ name: string; isInteger: boolean }[]> {
  const columns = await data.query<Record<string, string>>(`DESCRIBE FROM (${withoutSemicolon(sql)}\n)`);
  return columns.map(({ column_name: name = '', column_type = '' }) => ({
    name,
    isInteger: /INT(EGER)?$/.test(column_type),
  }));
}

const withoutSemicolon = (sql: string): string => sql.replace(/;\s*$/, '');
