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
}

export function nodesOf(tree: unknown): SyntaxNode[] {
  return tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(nodesOf)] : [];
}

/** In lower case. A column also counts if only its alias is among the nodes. */
export function columnsIn(nodes: unknown, all: readonly SyntaxNode[]): Set<string> {
  const nameOf = ({ column_names }: SyntaxNode) => column_names?.at(-1)?.toLowerCase() ?? [];
  const names = new Set(nodesOf(nodes).flatMap(nameOf));
  const aliased = all.filter(({ alias = '' }) => names.has(alias.toLowerCase()));
  return new Set([...names, ...aliased.flatMap(nameOf)]);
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
