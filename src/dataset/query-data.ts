// Finds where a query reads the files that were given beside it: `data`, `data('.csv')`, or either one in a reader such as `read_csv`.

import {
  argumentsOf,
  columnOf,
  nodesOf,
  placeOf,
  type SyntaxNode,
  textsIn,
  usesFilename,
} from './query-syntax.js';

export interface DataUse {
  node: SyntaxNode;
  endings: string[];
  /** Those of the reader. Each follows a comma. */
  options: string;
  /** As in DuckDB, the table has the column `filename` only for a query that names it. */
  hasFilename: boolean;
}

const isData = (name: unknown): boolean => String(name).toLowerCase() === 'data';

export function usesOfData(text: string, nodes: readonly SyntaxNode[]): DataUse[] {
  const hasFilename = usesFilename(nodes);
  const ofOwnData = new Set(nodes.flatMap(nodesAfterOwnData));
  const table = nodes.find((node) => isData(node.table_name) && !ofOwnData.has(node));
  const calls = nodes.flatMap((node) => {
    const hasOptions = /^read_(csv|json|parquet)(_auto)?$/i.test(node.function?.function_name ?? '');
    const source = hasOptions ? argumentsOf(node.function)?.[0] : node.function;
    if (!source || !isData(source.function_name ?? columnOf(source))) return [];
    const endings = textsIn(source);
    return { node, endings, options: hasOptions ? placeOf(text, node).options : '', hasFilename };
  });
  return table ? [{ node: table, endings: [], options: '', hasFilename }, ...calls] : calls;
}

/** In the rest of a `select` that begins `with data as (…)`, the name is the query's own. */
function nodesAfterOwnData(select: SyntaxNode): SyntaxNode[] {
  const definition = select.cte_map?.map.find(({ key }) => isData(key));
  if (!definition) return [];
  const nodes = nodesOf(select);
  return nodes.slice(nodes.indexOf(definition) + nodesOf(definition).length);
}
