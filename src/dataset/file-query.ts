// Prepares a user's query over local files: one `select`, which can read only the files that it names.

import { isAbsolute, join, relative, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { registerInputs } from '../common/inputs.js';
import { type Duck, escapeGlob, literal, openDuck, runSql } from './duck.js';

export interface FileQueryOptions {
  /** A relative path counts from the first of these that has such a file. */
  folders: readonly string[];
  /** The files that the query may call `data`, and the SQL that reads them. */
  data?: { paths: readonly string[]; sql: string };
  /** The only folder in which DuckDB may write. */
  scratch?: string;
}

export interface FileQuery extends Disposable {
  duck: Duck;
  /** The query, with paths that count from the working directory. */
  sql: string;
  files: string[];
}

/** A part of DuckDB's syntax tree. */
interface SyntaxNode {
  type?: string;
  catalog_name?: string;
  schema_name?: string;
  table_name?: string;
  function?: { function_name: string; children: SyntaxNode[] };
  value?: unknown;
}

/** Other table functions change settings, or write files. */
const FILE_READER = /^(read_(csv|json|ndjson)\w*|read_parquet|parquet_scan|read_text|glob)$/;
const GENERATOR = /^(unnest|range|generate_series|json_each|json_tree)$/;
const URL_OR_SHARE = /^([a-z][a-z\d+.-]+:\/\/|\\\\)/i;

/** @throws UserError if the text is not one `select`, or names anything but local files. Nothing has run then */
export async function openFileQuery(text: string, options: FileQueryOptions): Promise<FileQuery> {
  const { folders, data, scratch } = options;
  // with one thread, rows always come in the same order
  const duck = await openDuck({ threads: '1', temp_directory: scratch ? join(scratch, 'spilled') : '' });
  try {
    const nodes = nodesOf(await parseSelect(duck, text));
    const usesData = data && nodes.some(({ table_name }) => table_name?.toLowerCase() === 'data');
    const files = usesData ? [...data.paths] : [];
    const patterns = files.map(escapeGlob);
    let sql = text;
    for (const name of new Set(nodes.flatMap(pathsIn))) {
      const { pattern, matches } = await findFiles(duck, name, folders);
      sql = sql.replaceAll(literal(name), () => literal(pattern));
      patterns.push(pattern);
      files.push(...matches);
    }
    registerInputs(files);
    await duck.connection.run(
      `SET allowed_paths = [${[...patterns, ...files].map(literal)}];
       SET allowed_directories = [${scratch ? literal(scratch) : ''}];
       SET enable_external_access = false`,
    );
    if (usesData) await duck.connection.run(`CREATE VIEW data AS FROM ${data.sql}`).catch(throwQueryError);
    return { duck, sql, files, [Symbol.dispose]: duck.close };
  } catch (error) {
    duck.close();
    throw error;
  }
}

/** Keeps DuckDB's message, which shows the position. */
export function throwQueryError(cause: Error, advice = ''): never {
  const message = cause.message.replace(/^Failed to extract statements: /, '').replace(/\n+/g, '\n');
  const hint = message.startsWith('Permission Error') ? "\nWrite each path as one text in 'quotes'" : advice;
  throw new UserError(`the query failed: ${message}${hint}`, { cause });
}

async function parseSelect(duck: Duck, text: string): Promise<unknown> {
  const [row] = await runSql<{ tree: string }>(duck, `SELECT json_serialize_sql(${literal(text)}) AS tree`);
  const { error_type, statements = [] } = JSON.parse(row?.tree ?? '{}');
  if (error_type === 'parser') await duck.connection.extractStatements(text).catch(throwQueryError);
  if (statements.length === 1) return statements[0];
  const hint = /\bpivot\b/i.test(text) ? '. For a pivot, list its values: ON column IN (…)' : '';
  throw new UserError(
    `the query must be one select statement. It cannot write files, load extensions or change settings${hint}`,
  );
}

function nodesOf(tree: unknown): SyntaxNode[] {
  return tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(nodesOf)] : [];
}

function pathsIn(node: SyntaxNode): string[] {
  if (node.type === 'BASE_TABLE') {
    const name = [node.catalog_name, node.schema_name, node.table_name].filter(Boolean).join('.');
    return /[./\\]/.test(name) ? [name] : [];
  }
  if (node.type !== 'TABLE_FUNCTION' || !node.function) return [];
  const name = node.function.function_name.toLowerCase();
  if (GENERATOR.test(name)) return [];
  if (!FILE_READER.test(name))
    throw new UserError(
      `a query cannot read from ${name}(). Expected a path in 'quotes', or read_csv, read_json, read_parquet, read_text, unnest, json_each or range`,
    );
  return nodesOf(node.function.children[0]).flatMap(({ value }) => (typeof value === 'string' ? value : []));
}

async function findFiles(duck: Duck, name: string, folders: readonly string[]) {
  if (URL_OR_SHARE.test(name))
    throw new UserError(`a query reads only local files, but this one names ${name}: download it first`);
  for (const folder of folders) {
    const prefix = isAbsolute(name) || name.startsWith('~') ? '' : relative('.', folder);
    const pattern = prefix ? `${escapeGlob(prefix)}/${name}` : name;
    const rows = await runSql<{ file: string }>(duck, `FROM glob(${literal(pattern)})`).catch(
      throwQueryError,
    );
    if (rows.length > 0) return { pattern, matches: rows.map(({ file }) => file) };
  }
  throw new UserError(`the query names ${name}, but no such file is in ${resolve(folders[0] ?? '.')}`);
}
