// DuckDB's syntax tree of a user's query, and the places in its text.

export interface SyntaxNode {
  class?: string;
  type?: string;
  alias?: string;
  /** In bytes. A huge number if it is not known. */
  query_location?: number;
  /** A name, split at the dots that are not quoted. */
  qualified_name?: { path: string[] };
  table_name?: string;
  column_names?: string[];
  /** The names that `t(a, b)` gives to a table's columns. */
  column_name_alias?: string[];
  /** The same for a `with` clause. */
  aliases?: string[];
  function?: SyntaxNode;
  function_name?: string;
  arguments?: { expression: SyntaxNode }[];
  /** The operands of an operator such as `in`. */
  children?: SyntaxNode[];
  literal?: { kind: string; text?: string };
  select_list?: SyntaxNode[];
  orders?: { expression: SyntaxNode }[];
  using_columns?: string[];
  /** Whether a star is `columns(…)`. Its argument is `expr`. */
  columns?: boolean;
  expr?: SyntaxNode | null;
  exclude_list?: string[];
  replace_list?: { key: string }[];
  /** The number in `#2`. */
  index?: number;
  left?: SyntaxNode;
  right?: SyntaxNode;
  input?: SyntaxNode;
  child?: SyntaxNode;
  /** The type of a cast, as the query spells it. */
  type_expr?: { type_name: string };
  cte_map?: { map: (SyntaxNode & { key: string })[] };
}

export function nodesOf(tree: unknown): SyntaxNode[] {
  return tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(nodesOf)] : [];
}

/** In lower case, and empty for a node that is no column. */
export const columnOf = ({ column_names }: SyntaxNode): string => column_names?.at(-1)?.toLowerCase() ?? '';

export const usesFilename = (nodes: readonly SyntaxNode[]): boolean =>
  nodes.some((node) => columnOf(node) === 'filename');

export const textsIn = (tree: unknown): string[] =>
  nodesOf(tree).flatMap(({ literal }) => (literal?.kind === 'STRING' ? (literal.text ?? '') : []));

export const argumentsOf = (call: SyntaxNode | undefined): SyntaxNode[] | undefined =>
  call?.arguments?.map(({ expression }) => expression);

/** Returns the operands of the functions, the operators and the casts to a type whose name matches. */
export function operandsOf(pattern: RegExp, nodes: readonly SyntaxNode[]): SyntaxNode[] {
  return nodes
    .filter((node) =>
      [node.function_name, node.type, node.type_expr?.type_name.toUpperCase()].some((name) =>
        pattern.test(`${name}`),
      ),
    )
    .flatMap((node) => argumentsOf(node) ?? node.children ?? [node.child, node.left, node.right, node.input])
    .filter((operand) => operand !== undefined);
}

const TOKEN = /(?:'[^']*')+|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|[()[\],]/g;
const PATH = /^(?:(?:'[^']*')+|"[^"]*"|\$\$.*?\$\$|[\p{L}\p{N}_.])+/u;

/** Finds a path or a table function in the query. `options` are its arguments after the first, each behind a comma. */
export function placeOf(text: string, node: SyntaxNode): { start: number; end: number; options: string } {
  const start = startOf(text, node);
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

/** The tree has no place for a path that directly follows `describe`, `summarize` or `table`. */
function startOf(
  text: string,
  { query_location: bytes = Infinity, qualified_name: name }: SyntaxNode,
): number {
  if (bytes < Buffer.byteLength(text)) return Buffer.from(text).subarray(0, bytes).toString().length;
  const written = new RegExp(
    `['"]?${RegExp.escape(name?.path.join('.') ?? '').replaceAll('\\x27', "'+")}`,
    'g',
  );
  const places = [...text.matchAll(written)].map(({ index }) => index);
  return (
    places.find((place) => /^(desc|describe|show|summarize|table)$/.test(wordBefore(text, place).word)) ?? 0
  );
}

/** Finds the word before a place in the query, in lower case. Comments do not count. */
export function wordBefore(text: string, place: number): { word: string; start: number } {
  const before = text
    .slice(0, place)
    .replace(TOKEN, (token) => (/^[-/]/.test(token) ? ' ' : '#').repeat(token.length));
  const [word = ''] = /\w*$/.exec(before.trimEnd()) ?? [];
  return { word: word.toLowerCase(), start: before.trimEnd().length - word.length };
}
