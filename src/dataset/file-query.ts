// Prepares a user's query over local files: one `select`, which can read only the files that it names.

import { statSync } from 'node:fs';
import { totalmem } from 'node:os';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { registerInputs } from '../common/inputs.js';
import { type Duck, escapeGlob, literal, openDuck, runSql } from './duck.js';
import { type Reader, Readers } from './query-readers.js';
import { nodesOf, type SyntaxNode } from './query-syntax.js';

export interface FileQueryOptions {
  /** A relative path counts from the first of these that has such a file. */
  folders: readonly string[];
  /** The SQL that reads the files which the query may call `data`. */
  data?: string | undefined;
  /** The only folder in which DuckDB may write. */
  scratch?: string;
}

export interface FileQuery extends Disposable {
  duck: Duck;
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
    const usesData = data && nodes.some(({ table_name }) => table_name?.toLowerCase() === 'data');
    const ofData = usesData ? `FROM ${data}` : 'SELECT 1';
    const own = await findReaders(duck, nodes, folders);
    const given = await findReaders(duck, nodesOf(await parseSelect(duck, ofData)), ['.']);
    const all = [...given.readers, ...own.readers];
    const files = all.flatMap((reader) => reader.files);
    registerInputs(files);
    await duck.connection.run(
      `${limitsSql(files)}
       SET allowed_paths = [${[...all.flatMap(({ patterns }) => patterns), ...files].map(literal)}];
       SET allowed_directories = [${scratch ? literal(scratch) : ''}];
       SET enable_external_access = false`,
    );
    const readers = new Readers(duck, nodes);
    const fail = async (cause: Error, advice?: string): Promise<never> => {
      const inFile = await readers.explain(cause);
      if (inFile) throw new UserError(inFile, { cause });
      return throwQueryError(cause, advice);
    };
    const dataSql = await readers.rewrite(ofData, [], given.readers);
    if (usesData) await duck.connection.run(`CREATE VIEW data AS ${dataSql}`).catch(fail);
    let sql = await readers.rewrite(text, nodes, own.readers);
    for (const [name, pattern] of own.patterns) sql = sql.replaceAll(literal(name), () => literal(pattern));
    if (nodes.some(({ type }) => type === 'JOIN')) await rejectCrossProduct(duck, sql);
    return { duck, sql, files, fail, [Symbol.dispose]: duck.close };
  } catch (error) {
    duck.close();
    throw error;
  }
}

async function findReaders(duck: Duck, nodes: readonly SyntaxNode[], folders: readonly string[]) {
  const readers: Reader[] = [];
  const patterns = new Map<string, string>();
  for (const node of nodes) {
    const found = [];
    for (const name of pathsIn(node)) found.push({ name, ...(await findFiles(duck, name, folders)) });
    for (const { name, pattern } of found) patterns.set(name, pattern);
    const files = found.flatMap(({ matches }) => matches);
    if (found.length > 0) readers.push({ node, patterns: found.map(({ pattern }) => pattern), files });
  }
  return { readers, patterns };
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
const MAX_PAIRS = 1e9;

interface PlanStep {
  name: string;
  children: PlanStep[];
  extra_info: { 'Estimated Cardinality'?: string };
}

/** Only the sizes of whole files are estimated well enough. */
async function rejectCrossProduct(duck: Duck, sql: string): Promise<void> {
  const [row] = await runSql<{ explain_value: string }>(duck, `EXPLAIN (FORMAT json) ${sql}`).catch(() => []);
  const pairsOf = ({ name, children, extra_info }: PlanStep): number => {
    const sizes = children.map(pairsOf);
    if (children.length === 0) return Number(extra_info['Estimated Cardinality'] ?? 1);
    const pairs = /^(CROSS_PRODUCT|PROJECTION)$/.test(name) ? sizes.reduce((a, b) => a * b) : 1;
    if (name === 'CROSS_PRODUCT' && pairs > MAX_PAIRS)
      throw new UserError(`the query pairs each row with each other, over a billion times. ${JOIN_ADVICE}`);
    return pairs;
  };
  for (const step of JSON.parse(row?.explain_value ?? '[]')) pairsOf(step);
}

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
    const name = [node.catalog_name, node.schema_name, node.table_name].filter(Boolean).join('.');
    return /[./\\]/.test(name) ? [name] : [];
  }
  if (node.type !== 'TABLE_FUNCTION' || !node.function) return [];
  const name = node.function.function_name?.toLowerCase() ?? '';
  if (GENERATOR.test(name)) return [];
  if (!FILE_READER.test(name))
    throw new UserError(
      `a query cannot read from ${name}(). Expected a path in 'quotes', or read_csv, read_json, read_parquet, read_text, unnest, json_each or range`,
    );
  return nodesOf(node.function.children?.[0]).flatMap(({ value }) =>
    typeof value === 'string' ? value : [],
  );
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
