// Finds the columns of a query's files, and which of them the query names.

import type { DuckDBType } from '@duckdb/node-api';
import { UserError } from '../common/errors.js';
import { type Duck, escapeGlob, literal, runSql } from './duck.js';
import type { Format, ReaderCall } from './query-readers.js';
import { columnOf, type SyntaxNode, textsIn } from './query-syntax.js';

/** A file as one reader of the query sees it. */
export interface QueryFile {
  file: string;
  format: Format;
  /** Those of the reader. Each follows a comma. */
  options: string;
  columns: FileColumn[];
}

export interface FileColumn {
  name: string;
  type: string;
  /** Whether the query gives the type. */
  isStated?: boolean;
  /** For a nested field, the names of those around it, each followed by a dot. */
  parents?: string;
}

export const readSql = ({ file, format, options }: Omit<QueryFile, 'columns'>, more = ''): string =>
  `read_${format}(${literal(escapeGlob(file))}${options}${more})`;

/** Leaves out the files that cannot be read: the query itself says why. */
export async function describeFiles(duck: Duck, call: ReaderCall, format: Format): Promise<QueryFile[]> {
  const all: QueryFile[] = [];
  for (const file of call.files) {
    const source = { file, format, options: call.options };
    const result = await duck.connection.run(`FROM ${readSql(source)} LIMIT 0`).catch(() => undefined);
    if (result) all.push({ ...source, columns: fieldsOf(result.columnNames(), result.columnTypes()) });
  }
  return all;
}

function fieldsOf(names: readonly string[], types: readonly DuckDBType[], parents = ''): FileColumn[] {
  return types.flatMap((type, i) => {
    const name = names[i] ?? '';
    const item = 'valueType' in type ? type.valueType : type;
    const nested =
      'entryNames' in item ? fieldsOf(item.entryNames, item.entryTypes, `${parents}${name}.`) : [];
    return [{ name, type: item.alias ?? item.toString(), parents }, ...nested];
  });
}

/** A column of a file, with the places where the query names it. A star may be one. */
export interface NamedColumn extends FileColumn {
  source: QueryFile;
  uses: SyntaxNode[];
}

/** @param table where the query reads these files */
export function namedColumns(
  sources: readonly QueryFile[],
  table: SyntaxNode,
  nodes: readonly SyntaxNode[],
): NamedColumn[] {
  const isTable = (node: SyntaxNode) =>
    node === table || (node.table_name && node.table_name === table.table_name);
  const hasAllColumns = (node: SyntaxNode | undefined) => nodesBehindStars(node).some(isTable);
  const isReturned = hasAllColumns(nodes[0]);
  const stars = nodes.filter((node) => isStar(node) && (isReturned || node.columns || node.index));
  const aliasLists = nodes.filter(hasAllColumns).map((node) => node.column_name_alias ?? node.aliases ?? []);
  return sources.flatMap((source) =>
    source.columns.flatMap((column, i) => {
      const names = [column.name, ...aliasLists.flatMap((aliases) => aliases[i] ?? [])];
      const uses = nodes.filter((node) => names.some((name) => namesIn(node).some(isName(name))));
      if (!column.parents) uses.push(...stars.filter((star) => selects(star, column.name)));
      return uses.length > 0 ? { ...column, source, uses } : [];
    }),
  );
}

const isStar = ({ type }: SyntaxNode): boolean => type === 'STAR' || type === 'POSITIONAL_REFERENCE';
const isName = (name: string) => (other: string) => other.toLowerCase() === name.toLowerCase();

function namesIn(node: SyntaxNode): string[] {
  return node.type === 'ARRAY_EXTRACT' ? textsIn(node) : (node.using_columns ?? [columnOf(node)]);
}

/** Leaves out each `select` that lists its columns, and each `describe` or `summarize`, which shows the types. */
function nodesBehindStars(tree: unknown): SyntaxNode[] {
  if (!tree || typeof tree !== 'object') return [];
  const { select_list, type: kind }: SyntaxNode = tree;
  if (kind === 'SHOW_REF') return [];
  if (select_list && !select_list.some(({ type, columns }) => type === 'STAR' && !columns)) return [];
  return [tree, ...Object.values(tree).flatMap(nodesBehindStars)];
}

/** `columns(…)` with anything but a pattern or a list counts as all columns. */
function selects({ expr, exclude_list = [], replace_list = [] }: SyntaxNode, name: string): boolean {
  if (expr?.class === 'CONSTANT') return matches(textsIn(expr).join(), name);
  if (expr?.function_name === 'list_value') return textsIn(expr).some(isName(name));
  return ![...exclude_list, ...replace_list.map(({ key }) => key)].some(isName(name));
}

function matches(pattern: string, name: string): boolean {
  try {
    return new RegExp(pattern.replace('(?i)', ''), 'i').test(name);
  } catch {
    return true; // a pattern that only DuckDB can read, or that it will refuse
  }
}

/** A file without one of the columns would add only nulls to it. */
export async function requireColumnsInEach(
  duck: Duck,
  sources: readonly QueryFile[],
  named: readonly NamedColumn[],
): Promise<void> {
  const pathOf = ({ parents = '', name }: FileColumn) => parents + name;
  const paths = [...new Set(named.map(pathOf))];
  for (const source of sources) {
    const own = source.columns.map(pathOf);
    const missing = paths.find((path) => !own.some(isName(path)));
    if (!missing) continue;
    const other = named.find((column) => pathOf(column) === missing)?.source;
    if (!other || !(await hasValues(duck, source)) || !(await hasValues(duck, other))) continue;
    throw new UserError(
      `${source.file} lacks the column ${missing}, which ${other.file} has. It has: ${own.join(', ')}. Give the files the same headings. Or use read_${source.format}(…, union_by_name = true), which leaves the column empty in its rows`,
    );
  }
}

async function hasValues(duck: Duck, source: QueryFile): Promise<boolean> {
  const sql = `FROM ${readSql(source)} WHERE concat(*COLUMNS(*)) <> '' LIMIT 1`;
  return (await runSql(duck, sql).catch(() => [{}])).length > 0;
}
