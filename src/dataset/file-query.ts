// Prepares a user's query over local files: one `select`, which can read only the files that it names.

import { statSync } from 'node:fs';
import { totalmem } from 'node:os';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { registerInputs } from '../common/inputs.js';
import { type Duck, escapeGlob, literal, openDuck, runSql } from './duck.js';
import {
  describeFiles,
  type NamedColumn,
  namedColumns,
  type QueryFile,
  requireColumnsInEach,
} from './query-columns.js';
import { explainFailure, type QueryOverFiles, sniff } from './query-csv.js';
import { type DataUse, usesOfData } from './query-data.js';
import { callOf, type ReaderCall, withCalls } from './query-readers.js';
import { argumentsOf, nodesOf, placeOf, type SyntaxNode, textsIn, usesFilename } from './query-syntax.js';

export interface FileQueryOptions {
  /** A relative path counts from the first of these that has such a file. */
  folders: readonly string[];
  /** Returns the SQL that reads the files which the query may call `data`. */
  data?: ((use: DataUse) => string) | undefined;
  /** The only folder in which DuckDB may write. */
  scratch?: string;
}

export interface FileQuery extends QueryOverFiles, Disposable {
  /** The query, with paths that count from the working directory. */
  sql: string;
  files: string[];
  /** Throws for an error of the query, and names its cause in a file if there is one. */
  fail(cause: Error, advice?: string): Promise<never>;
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
    const tables = data ? await findDataTables(duck, usesOfData(text, nodes), data) : [];
    const ofData = new Set(tables.map(({ node }) => node));
    const others = nodes.filter((node) => !ofData.has(node));
    const own = await findReaders(duck, text, others, folders);
    const given = tables.flatMap(({ calls }) => calls);
    const all = [...given, ...own];
    const files = all.flatMap((reader) => reader.files);
    registerInputs(files);
    const patterns = all.flatMap(({ paths }) => paths.map(({ pattern }) => pattern));
    await duck.connection.run(
      `${limitsSql(files)}
       SET allowed_paths = [${[...patterns, ...files].map(literal)}];
       SET allowed_directories = [${scratch ? literal(scratch) : ''}];
       SET enable_external_access = false`,
    );
    const readers = [...tables, ...own.map((call) => ({ ...call, calls: [call] }))];
    const query = { duck, nodes, ...(await readColumns(duck, readers, nodes)) };
    const fail = async (cause: Error, advice?: string): Promise<never> => {
      const inFile = await explainFailure(query, cause);
      if (inFile) throw new UserError(inFile, { cause });
      return throwQueryError(cause, advice);
    };
    const view = tables.find(({ node }) => !node.function);
    if (view) await duck.connection.run(`CREATE VIEW data AS ${view.sql}`).catch(fail);
    const subqueries = tables
      .filter((table) => table !== view)
      .map(({ node, sql: table }) => ({
        ...placeOf(text, node),
        sql: `(${table})${node.alias ? '' : ' AS data'}`,
      }));
    let sql = withCalls(text, [...own, ...subqueries]);
    // `filename` has the path from the working directory, so a path that is compared with it needs that too
    const comparedPaths = usesFilename(nodes) ? own.flatMap(({ paths }) => paths) : [];
    for (const { name, pattern } of comparedPaths)
      sql = sql.replaceAll(literal(name), () => literal(pattern));
    return { ...query, sql, files, fail, [Symbol.dispose]: duck.close };
  } catch (error) {
    duck.close();
    throw error;
  }
}

/** @throws UserError if a file lacks a column that the query names */
async function readColumns(
  duck: Duck,
  readers: readonly { node: SyntaxNode; options: string; calls: readonly ReaderCall[] }[],
  nodes: readonly SyntaxNode[],
): Promise<Pick<QueryOverFiles, 'sources' | 'named'>> {
  const sources: QueryFile[] = [];
  const named: NamedColumn[] = [];
  for (const { node, options, calls } of readers) {
    const [call] = calls;
    if (!call?.format) continue;
    const files =
      call.format === 'csv' ? await sniff(duck, call) : await describeFiles(duck, call, call.format);
    const columns = namedColumns(files, node, nodes);
    if (!/\bunion_by_name\s*:?=\s*(true|1)/i.test(options)) await requireColumnsInEach(duck, files, columns);
    sources.push(...files);
    named.push(...columns);
  }
  return { sources, named };
}

async function findDataTables(duck: Duck, uses: readonly DataUse[], sqlOf: (use: DataUse) => string) {
  const tables = [];
  for (const use of uses) {
    const sql = `FROM ${sqlOf(use)}`;
    const calls = await findReaders(duck, sql, nodesOf(await parseSelect(duck, sql)), ['.']);
    tables.push({ ...use, calls, sql: withCalls(sql, calls) });
  }
  return tables;
}

async function findReaders(
  duck: Duck,
  text: string,
  nodes: readonly SyntaxNode[],
  folders: readonly string[],
) {
  const calls: ReaderCall[] = [];
  for (const node of nodes) {
    const paths = [];
    for (const name of pathsIn(node)) paths.push({ name, ...(await findFiles(duck, name, folders)) });
    const files = paths.flatMap(({ matches }) => matches);
    if (paths.length > 0) calls.push(callOf(text, { node, paths, files }));
  }
  return calls;
}

/** Compressed files grow a lot when they are read. */
const BYTES_PER_FILE_BYTE = 30;
const MIN_BYTES = 500e6;

function limitsSql(files: readonly string[]): string {
  const bytes = [...new Set(files)].reduce((sum, file) => sum + statSync(file).size, 0);
  const budget = MIN_BYTES + BYTES_PER_FILE_BYTE * bytes;
  const memory = Math.floor(Math.min(budget, totalmem() / 2, (process.constrainedMemory() || Infinity) / 2));
  return `SET memory_limit = '${memory}B'; SET max_temp_directory_size = '${budget}B';`;
}

const JOIN_ADVICE = 'If it joins tables, check that each join has a condition that matches few rows';

/** Keeps DuckDB's message, which shows the position. */
function throwQueryError(cause: Error, advice = ''): never {
  if (cause.message.startsWith('Out of Memory'))
    throw new UserError(`the query needs far more space than its files. ${JOIN_ADVICE}`, { cause });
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

function pathsIn(node: SyntaxNode): string[] {
  if (node.type === 'BASE_TABLE') {
    const name = node.qualified_name?.path.join('.') ?? '';
    return /[./\\]/.test(name) ? [name] : [];
  }
  if (node.type !== 'TABLE_FUNCTION' || !node.function) return [];
  const name = node.function.function_name?.toLowerCase() ?? '';
  if (GENERATOR.test(name)) return [];
  if (!FILE_READER.test(name))
    throw new UserError(
      `a query cannot read from ${name}(). Expected a path in 'quotes', or read_csv, read_json, read_parquet, read_text, unnest, json_each or range`,
    );
  return textsIn(argumentsOf(node.function)?.[0]);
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
