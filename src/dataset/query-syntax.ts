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
  function?: SyntaxNode;
  function_name?: string;
  children?: SyntaxNode[];
  value?: unknown;
  /** The sort keys of a select, a window or an aggregate. */
  orders?: { expression: SyntaxNode }[];
  case_checks?: { then_expr: SyntaxNode }[];
}

export function nodesOf(tree: unknown): SyntaxNode[] {
  return tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(nodesOf)] : [];
}

/** In lower case, and empty for a node that is no column. */
export const columnOf = ({ column_names }: SyntaxNode): string => column_names?.at(-1)?.toLowerCase() ?? '';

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

/** These take text as it is written. */
const TEXT_FUNCTION =
  /^(\|\||!?~~\*?|concat\w*|count|starts_with|ends_with|contains|regexp_\w+|split_part|string_\w+|replace|trim|substr\w*|left|right|len\w*|format|any_value|first|last)$/;

const isText = (node: SyntaxNode): boolean =>
  node.class === 'CONSTANT' && nodesOf(node).some(({ value }) => typeof value === 'string');

/** Returns the direct parts of a node that have to be numbers. */
export function operandsOf(node: SyntaxNode, all: readonly SyntaxNode[]): SyntaxNode[] {
  const sortKeys = (node.orders ?? [])
    .map(({ expression }) => expression)
    .filter((key) => !mayBeComputed(key, all));
  if (node.function_name)
    return [...sortKeys, ...(TEXT_FUNCTION.test(node.function_name) ? [] : (node.children ?? []))];
  if (!/COMPARISON|BETWEEN|OPERATOR|CASE/.test(node.class ?? '')) return sortKeys;
  const results = node.case_checks?.map(({ then_expr }) => then_expr) ?? [];
  const parts = [...Object.values(node).flat(), ...results].filter((part) => part?.class);
  const comparesNames = !/THAN|BETWEEN/.test(node.type ?? '') && parts.every(columnOf);
  return comparesNames || parts.some(isText) ? [] : parts;
}

const TOKEN = /(?:'[^']*')+|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|[()[\],]/g;
const PATH = /^(?:(?:'[^']*')+|"[^"]*"|[\p{L}\p{N}_.])+/u;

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
