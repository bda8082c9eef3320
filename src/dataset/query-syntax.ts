// DuckDB's syntax tree of a user's query, and the places in its text.

export interface SyntaxNode {
  class?: string;
  type?: string;
  alias?: string;
  /** In bytes. */
  query_location?: number;
  catalog_name?: string;
  schema_name?: string;
  table_name?: string;
  column_names?: string[];
  /** The names that `t(a, b)` gives to a table's columns. */
  column_name_alias?: string[];
  /** The same for a `with` clause. */
  aliases?: string[];
  function?: SyntaxNode;
  function_name?: string;
  children?: SyntaxNode[];
  value?: unknown;
  rename_list?: { key: { column: string }; value: string }[];
  select_list?: SyntaxNode[];
  group_expressions?: SyntaxNode[];
  using_columns?: string[];
  condition?: SyntaxNode;
  child?: SyntaxNode;
  cast_type?: { id: string };
  cte_map?: { map: (SyntaxNode & { key: string })[] };
}

export function nodesOf(tree: unknown): SyntaxNode[] {
  return tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(nodesOf)] : [];
}

/** In lower case, and empty for a node that is no column. */
export const columnOf = ({ column_names }: SyntaxNode): string => column_names?.at(-1)?.toLowerCase() ?? '';

export const usesFilename = (nodes: readonly SyntaxNode[]): boolean =>
  nodes.some((node) => columnOf(node) === 'filename');

/** Returns the uses of a file's column, also under an alias. */
export function usesOf(
  column: string,
  uses: readonly SyntaxNode[],
  all: readonly SyntaxNode[],
): SyntaxNode[] {
  const name = column.toLowerCase();
  const aliases = all
    .filter((node) => node.alias && columnOf(node) === name)
    .map(({ alias }) => alias?.toLowerCase());
  return uses.filter((use) => [name, ...aliases].includes(columnOf(use)));
}

/** Whether the name is also the alias of a value that is computed elsewhere. */
export function mayBeComputed(use: SyntaxNode, all: readonly SyntaxNode[]): boolean {
  const computed = all.filter((node) => node.alias?.toLowerCase() === columnOf(use) && !node.column_names);
  return computed.some((node) => !nodesOf(node).includes(use));
}

/** Adds the names of the columns from which the query computes those with these names. */
export function withOrigins(names: readonly string[], nodes: readonly SyntaxNode[]): Set<string> {
  const all = new Set(names.filter(Boolean));
  for (const name of all) {
    const origins = nodes.flatMap((node) => originsIn(node, name));
    for (const origin of origins) if (origin) all.add(origin);
  }
  return all;
}

/** Returns the columns by which the outermost `select` groups. */
export function groupKeysOf(nodes: readonly SyntaxNode[]): string[] {
  return nodes.find(({ select_list }) => select_list)?.group_expressions?.map(columnOf) ?? [];
}

/** Returns the columns that a join compares for equality. */
export function joinKeysOf(nodes: readonly SyntaxNode[]): string[] {
  return nodes.flatMap(({ using_columns = [], condition }) => {
    const equalities = nodesOf(condition).filter(({ type }) => type === 'COMPARE_EQUAL');
    return [...using_columns.map((name) => name.toLowerCase()), ...equalities.flatMap(nodesOf).map(columnOf)];
  });
}

/** Returns what the query casts to a type that matches. */
export function operandsCastTo(type: RegExp, nodes: readonly SyntaxNode[]): SyntaxNode[] {
  return nodes.flatMap(({ cast_type, child }) => (child && type.test(cast_type?.id ?? '') ? child : []));
}

/** Whether the query casts a column to a number wherever it reads that column. */
export function isAlwaysCast(column: string, nodes: readonly SyntaxNode[]): boolean {
  const cast = operandsCastTo(/^(DOUBLE|FLOAT|DECIMAL)$/, nodes);
  const uses = nodes.filter((node) => columnOf(node) === column || node.type === 'STAR');
  const isKey = nodes.some(({ using_columns = [] }) =>
    using_columns.some((name) => name.toLowerCase() === column),
  );
  return !isKey && uses.length > 0 && uses.every((use) => cast.includes(use));
}

/** A node can give a name with `as`, with `rename`, or in a list such as `t(a, b)`. */
function originsIn(node: SyntaxNode, name: string): string[] {
  const isName = (text?: string) => text?.toLowerCase() === name;
  if (isName(node.alias)) return nodesOf(node).map(columnOf);
  const renamed = node.rename_list?.find(({ value }) => isName(value));
  if (renamed) return [renamed.key.column.toLowerCase()];
  const position = (node.column_name_alias ?? node.aliases ?? []).findIndex(isName);
  if (position < 0) return [];
  const select = nodesOf(node).find(({ select_list }) => select_list);
  return nodesOf(select?.select_list?.[position]).map(columnOf);
}

const TOKEN = /(?:'[^']*')+|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|[()[\],]/g;
const PATH = /^(?:(?:'[^']*')+|"[^"]*"|\$\$.*?\$\$|[\p{L}\p{N}_.])+/u;

/** Finds a path or a table function in the query. `options` are its arguments after the first, each behind a comma. */
export function placeOf(text: string, node: SyntaxNode): { start: number; end: number; options: string } {
  const start = Buffer.from(text).subarray(0, node.query_location).toString().length;
  const rest = text.slice(start);
  if (!node.function) return { start, end: start + (PATH.exec(rest)?.[0].length ?? 0), options: '' };
  let [depth, optionsAt] = [0, rest.length];
  for (const { 0: token, index } of rest.matchAll(TOKEN)) {
    if (token === ',' && depth === 1) optionsAt = Math.min(optionsAt, index);
    depth += Number(token === '(' || token === '[') - Number(token === ')' || token === ']');
    if (token === ')' && depth === 0)
      return { start, end: start + index + 1, options: rest.slice(optionsAt, index) };
  }
  throw new Error(`a table function has no end: ${rest}`);
}

/** Finds the word before a place in the query, in lower case. Comments do not count. */
export function wordBefore(text: string, place: number): { word: string; start: number } {
  const before = text
    .slice(0, place)
    .replace(TOKEN, (token) => (/^[-/]/.test(token) ? ' ' : '#').repeat(token.length));
  const [word = ''] = /\w*$/.exec(before.trimEnd()) ?? [];
  return { word: word.toLowerCase(), start: before.trimEnd().length - word.length };
}
