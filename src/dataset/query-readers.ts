// Makes the readers of a user's query see what is in the files. By default, DuckDB takes types from the first rows, and rounds later values.

import { basename } from 'node:path';
import { literal } from './duck.js';
import { placeOf, type SyntaxNode, wordBefore } from './query-syntax.js';

/** A path or a table function in a query. */
export interface Reader {
  node: SyntaxNode;
  /** Each as it is written, and as a pattern that counts from the working directory. */
  paths: readonly { name: string; pattern: string }[];
  files: readonly string[];
}

/** A reader, with the SQL that takes its place in the query. */
export interface ReaderCall extends Reader {
  format: Format | undefined;
  /** Each follows a comma. */
  options: string;
  start: number;
  end: number;
  sql: string;
}

type Replacement = Pick<ReaderCall, 'start' | 'end' | 'sql'>;

const WHOLE_FILES = {
  csv: ['sample_size', 'files_to_sniff'],
  json: ['sample_size', 'maximum_sample_files'],
  parquet: [],
};

export type Format = keyof typeof WHOLE_FILES;

/** Only a name may follow these words. Each has an equivalent that a function may follow. */
const BEFORE_FUNCTION = new Map([
  ...['describe', 'desc', 'show', 'summarize'].map((word) => [word, `${word} FROM`] as const),
  ['table', 'FROM'],
  ['only', ''],
]);

export const hasOption = (options: string, names: string): boolean =>
  new RegExp(`\\b(${names})\\s*:?=`, 'i').test(options);

export function callOf(text: string, reader: Reader): ReaderCall {
  const { node, paths, files } = reader;
  const format = formatOf(node.function?.function_name ?? files[0] ?? '');
  const { start, end, options } = placeOf(text, node);
  const unset = format ? WHOLE_FILES[format].filter((option) => !hasOption(options, option)) : [];
  const added = unset.map((option) => `, ${option} = -1`).join('');
  const call = { ...reader, format, start, end, options: options + added };
  if (node.function) {
    let opening = text.slice(start, end - 1 - options.length);
    for (const path of paths) opening = opening.replaceAll(literal(path.name), () => literal(path.pattern));
    return { ...call, sql: `${opening}${call.options})` };
  }
  const { name = '', pattern = '' } = paths[0] ?? {};
  const table = format ? `read_${format}(${literal(pattern)}${added})` : literal(pattern);
  const sql = node.alias ? table : `${table} AS ${literal(tableNameOf(name))}`;
  const before = wordBefore(text, start);
  const equivalent = BEFORE_FUNCTION.get(before.word);
  if (equivalent === undefined) return { ...call, sql };
  return { ...call, start: before.start, sql: `${equivalent} ${sql}` };
}

export function withCalls(text: string, calls: readonly Replacement[]): string {
  let rewritten = text;
  // two nodes without a place of their own may have been found at the same one
  const byStart = new Map(calls.map((call) => [call.start, call]));
  for (const { start, end, sql } of [...byStart.values()].sort((a, b) => b.start - a.start))
    rewritten = rewritten.slice(0, start) + sql + rewritten.slice(end);
  return rewritten;
}

/** DuckDB names the table of a path after its file, unless the path has wildcards. */
function tableNameOf(path: string): string {
  if (/[*?[]/.test(path)) return path;
  return basename(path).split('.').find(Boolean) ?? path;
}

function formatOf(pathOrFunction: string): Format | undefined {
  if (/^read_csv(_auto)?$|\.[ct]sv(\.gz|\.zst)?$/i.test(pathOrFunction)) return 'csv';
  if (/^read_parquet$|^parquet_scan$|\.parquet$/i.test(pathOrFunction)) return 'parquet';
  const isJson = /^read_(nd)?json(_auto)?$|\.(jsonl?|ndjson)(\.gz|\.zst)?$/i.test(pathOrFunction);
  return isJson ? 'json' : undefined;
}
