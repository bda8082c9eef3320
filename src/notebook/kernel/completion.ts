import type { CompletionInfo } from 'tslab/dist/converter.js';
import { QUERY_TABLES } from '../../open/tables.js';

/** Completes a string to any value that TypeScript allows there and that contains the typed text: `'request` offers `'every-request`. */
export function completeInString(source: string, position: number, info: CompletionInfo): CompletionInfo {
  const { original } = info;
  const before = source.slice(0, position);
  const kinds = /\[['"`][^'"`]*$/.test(before) ? ['string', 'property'] : ['string'];
  const names = original?.entries.filter(({ kind }) => kinds.includes(kind));
  if (!names?.length) return info;
  const fragment = /[^'"`]*$/.exec(before)![0];
  const { start, length } = original!.optionalReplacementSpan ?? {
    start: position - fragment.length,
    length: fragment.length,
  };
  const matches = names.map(({ name }) => name).filter((name) => name.includes(fragment));
  const prefixScore = (name: string) => Number(name.startsWith(fragment));
  const candidates = matches.toSorted((a, b) => prefixScore(b) - prefixScore(a));
  return { ...info, start, end: start + length, candidates };
}

/** Matches a query up to the cursor: an unclosed string after `.sql(`, `.query(` or `.frame(`. */
const QUERY = /\.\s*(?:sql|query|frame)\(\s*(?:`([^`]*)|'([^'\n]*)|"([^"\n]*))$/;

/** Completes a name in a query: a table after `from` or `join`, elsewhere a column or table. Columns of the query's tables come first. */
export function completeInQuery(source: string, position: number): CompletionInfo | undefined {
  const query = QUERY.exec(source.slice(0, position))
    ?.slice(1)
    .find((text) => text !== undefined);
  // after an odd number of quotes, the cursor is inside an SQL string, where no names are completed
  if (query === undefined || query.split("'").length % 2 === 0) return undefined;
  const [fragment] = /\w*$/.exec(query)!;
  const [rest] = /^[^`;]*/.exec(source.slice(position))!;
  const words = new Set(`${query}${rest}`.match(/\w+/g));
  const tables = QUERY_TABLES.map(({ name }) => name);
  const queryTables = QUERY_TABLES.filter(({ name }) => words.has(name));
  const columns = [...queryTables, ...QUERY_TABLES].flatMap((table) => table.columns.map(({ name }) => name));
  const names = /\b(from|join)\s+\w*$/i.test(query) ? tables : [...columns, ...tables];
  return {
    start: position - fragment.length,
    end: position + /^\w*/.exec(rest)![0].length,
    candidates: [...new Set(names)].filter((name) => name.startsWith(fragment)),
  };
}
