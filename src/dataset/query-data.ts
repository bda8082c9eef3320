// Finds where a query reads the files that were given beside it: `data`, `data('.csv')`, or either one in `read_csv`.

import { readFileSync } from 'node:fs';
import { UserError } from '../common/errors.js';
import type { CsvFile } from './query-csv.js';
import { columnOf, nodesOf, placeOf, type SyntaxNode, usesFilename } from './query-syntax.js';

export interface DataUse {
  node: SyntaxNode;
  endings: string[];
  /** Those of `read_csv`. Each follows a comma. */
  options: string;
  /** As in DuckDB, the table has the column `filename` only for a query that names it. */
  hasFilename: boolean;
}

const SPACE = 32;

const isData = (name: unknown): boolean => String(name).toLowerCase() === 'data';

export function usesOfData(text: string, nodes: readonly SyntaxNode[]): DataUse[] {
  const hasFilename = usesFilename(nodes);
  const ofOwnData = new Set(nodes.flatMap(nodesAfterOwnData));
  const table = nodes.find((node) => isData(node.table_name) && !ofOwnData.has(node));
  const calls = nodes.flatMap((node) => {
    const hasOptions = /^read_csv(_auto)?$/i.test(node.function?.function_name ?? '');
    const source = hasOptions ? node.function?.children?.[0] : node.function;
    if (!source || !isData(source.function_name ?? columnOf(source))) return [];
    const endings = nodesOf(source).flatMap(({ value }) => (typeof value === 'string' ? value : []));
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

/** The files of `data` are joined by their columns' names, so a file with other names would give only empty rows. */
export function requireColumnsInEach(files: readonly CsvFile[], nodes: readonly SyntaxNode[]): void {
  const named = new Set(nodes.map(columnOf));
  const isRead = ({ columns }: CsvFile) => columns.some(({ alias }) => named.has(alias));
  const unread = files.find((file) => !isRead(file) && readFileSync(file.file).some((byte) => byte > SPACE));
  if (!unread || !files.some(isRead)) return;
  const names = unread.columns.map(({ name }) => name).join(', ');
  throw new UserError(
    `${unread.file} has none of the query’s columns, so its rows would be left out. It has: ${names}. Give it the header of the other files, or give the other files without it`,
  );
}
