// Finds where a column's type makes a query compute something that its author may not expect. The query stays as it is.

import { literal, quoteName, runSql } from './duck.js';
import { findTextCell, type QueryOverCsv, readSql } from './query-csv.js';
import {
  columnOf,
  isAlwaysCast,
  mayBeComputed,
  nodesOf,
  operandsCastTo,
  usesOf,
  withOrigins,
} from './query-syntax.js';

/** Numbers that came from these columns, or were compared with them. */
interface ColumnUse {
  names: ReadonlySet<string>;
  /** Undefined stands for all. */
  numbers?: ReadonlySet<number>;
  /** Two files may well spell a time differently, so for a join only the spellings of one file count. */
  isJoin?: boolean;
}

/** The columns by which a query groups or joins different runs. */
interface Keys {
  groups?: readonly string[];
  joins?: readonly string[];
}

type Spellings = { number: number; areInOneFile: boolean } & Record<
  'file' | 'name' | 'alias' | 'first' | 'last',
  string
>;

/** These also accept text, which they sort by its letters. */
const RANKING_FUNCTION = /^(min|max|median|quantile\w*)$/;
/** A column with more values holds measurements, and is slow to check. */
const MAX_LABELS = 10_000;
const NUMBER = /\d+(\.\d+)?(e[-+]?\d+)?/g;

/**
 * @param rows the query's result, or those of its columns whose values must stay apart
 */
export async function findDoubt(
  query: QueryOverCsv,
  rows: readonly object[],
  keys: Keys = {},
): Promise<string | undefined> {
  return (await findRankedText(query)) ?? (await findPooledValues(query, rows, keys));
}

/** Names the first cell because of which the query ranks numbers as text. */
async function findRankedText({ duck, nodes, csvFiles }: QueryOverCsv): Promise<string | undefined> {
  const ranked = nodes
    .filter(({ function_name = '' }) => RANKING_FUNCTION.test(function_name))
    .flatMap(({ children = [] }) => children)
    .filter((use) => !mayBeComputed(use, nodes));
  for (const file of csvFiles) {
    const cell = await findTextCell(duck, file, (name) => usesOf(name, ranked, nodes).length > 0);
    if (cell) return cell;
  }
  return undefined;
}

/** Names two values that are one number, as the versions 1.1 and 1.10 are, if it reaches the rows or is used as text. */
async function findPooledValues(
  query: QueryOverCsv,
  rows: readonly object[],
  { groups = [], joins = [] }: Keys,
): Promise<string | undefined> {
  const useOf = (names: readonly string[], values: readonly unknown[]): ColumnUse => ({
    names: withOrigins(names, query.nodes),
    numbers: new Set([...new Set(values)].flatMap((value) => String(value).match(NUMBER) ?? []).map(Number)),
  });
  const inResult = Object.keys(rows[0] ?? {}).map((column) =>
    useOf(
      [column.toLowerCase()],
      rows.map((row) => Reflect.get(row, column)),
    ),
  );
  const comparisons = query.nodes.filter(({ type }) => /^COMPARE_/.test(String(type))).map(nodesOf);
  const withText = comparisons.map((parts) =>
    useOf(
      parts.map(columnOf),
      parts.map(({ value }) => value).filter((value) => typeof value === 'string'),
    ),
  );
  const uses = [...inResult, ...withText].filter(
    ({ numbers }) => numbers?.size && numbers.size <= MAX_LABELS,
  );
  const keptApart = [...groups, ...operandsCastTo(/^VARCHAR$/, query.nodes).map(columnOf)];
  if (keptApart.length > 0) uses.push({ names: withOrigins(keptApart, query.nodes) });
  if (joins.length > 0) uses.push({ names: withOrigins(joins, query.nodes), isJoin: true });
  const pooled = (await spellingsOf(query, uses)).find(
    (spellings) => !isAlwaysCast(spellings.alias, query.nodes) && uses.some((use) => pools(use, spellings)),
  );
  if (!pooled) return undefined;
  return `${pooled.file}, column ${pooled.name}: ${pooled.first} and ${pooled.last} are read as one number. If they differ, as versions do, use read_csv(…, types = {${literal(pooled.name)}: 'VARCHAR'}). If they are the same, use 'DOUBLE' there`;
}

function pools({ names, numbers, isJoin }: ColumnUse, { alias, number, areInOneFile }: Spellings): boolean {
  if (isJoin && !areInOneFile) return false;
  return names.has(alias) && (numbers?.has(Math.abs(number)) ?? true);
}

/** Returns the numbers that a column spells in several ways. 2 and 2.0 count as one way, and so do 0 and -0. */
async function spellingsOf(
  { duck, csvFiles }: QueryOverCsv,
  uses: readonly ColumnUse[],
): Promise<Spellings[]> {
  const tables = csvFiles.flatMap(({ file, options, columns }) => {
    const cells = columns
      .filter(({ alias, type }) => type === 'DOUBLE' && uses.some(({ names }) => names.has(alias)))
      .map(
        ({ name, alias }) =>
          `{name: ${literal(name)}, alias: ${literal(alias)}, text: trim(${quoteName(name)}::VARCHAR)}`,
      );
    // a type that the query states takes precedence over all_varchar, so that column has one spelling
    const table = readSql(file, `${options}, all_varchar = true`);
    return cells.length > 0
      ? `SELECT ${literal(file)} AS file, unnest([${cells}], recursive := true) FROM ${table}`
      : [];
  });
  if (tables.length === 0) return [];
  const wanted = uses.flatMap(({ numbers = [] }) => [...numbers].map((number) => `'${number}'`));
  const isWanted = uses.every(({ numbers }) => numbers)
    ? `abs(number) IN (SELECT unnest([${wanted}])::DOUBLE)`
    : 'true';
  const spelling = "regexp_replace(text, '[.,]0*$', '')";
  const sql = `SELECT alias, try_cast(replace(text, ',', '.') AS DOUBLE) AS number, min(text) AS first, max(text) AS last,
      arg_max(file, text) AS file, arg_max(name, text) AS name,
      count(DISTINCT (file, ${spelling})) > count(DISTINCT file) AS "areInOneFile"
    FROM (${tables.join(' UNION ALL ')}) WHERE number <> 0 AND ${isWanted}
    GROUP BY alias, number HAVING count(DISTINCT ${spelling}) > 1 ORDER BY ALL`;
  return await runSql<Spellings>(duck, sql).catch(() => []);
}
