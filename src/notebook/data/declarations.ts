import type { Dataset } from '../../dataset/open.js';

declare global {
  /** Maps the text of each query to the type of the query's rows. The kernel asks DuckDB for these types before it runs a cell. */
  interface QueryRows {}

  /** `number | null`. The compiler of cells drops `null` from a type, and keeps this name only because of the second member. */
  type NumberOrNull = number | (number & { orNull?: never }) | null;
}

/** The type of the rows of a query. Outside of a notebook, it is `any`. */
// biome-ignore lint/suspicious/noExplicitAny: code must compile even if the type is unknown
export type Rows<S extends string> = S extends keyof QueryRows ? QueryRows[S] : any;

type Locals = Record<string, unknown>;

const QUERY = /(\w+)\s*\.\s*(sql|frame)\(\s*(?:`([^`\\]*)`|'([^'\\\n]*)'|"([^"\\\n]*)")/g;

export const NUMBER_OR_NULL = 'NumberOrNull';

/** The columns that had nulls when a query last ran, by its text. */
const nullColumns = new Map<string, string[]>();

export function recordNulls<R extends object>(text: string, rows: R[]): R[] {
  const names = Object.keys(rows[0] ?? {});
  const withNulls = names.filter((name) => rows.some((row) => row[name as keyof R] === null));
  nullColumns.set(text, withNulls);
  return rows;
}

/**
 * Returns code that declares the row type of each query in a cell. `locals` holds the notebook's variables, including its datasets.
 * @param findsNulls whether to run the queries, so that their nulls are known before the cell has run
 */
export async function declareQueries(source: string, locals: Locals, findsNulls = false): Promise<string> {
  const rowTypes = new Map<string, string>();
  for (const [, variable = '', method, ...texts] of source.matchAll(QUERY)) {
    const text = texts.find((one) => one !== undefined)!;
    const dataset = locals[variable] as Dataset;
    const lookup = (async () => dataset.columns(text))();
    const columns = await lookup.catch(() => undefined); // the variable is not a dataset, or the query is invalid
    if (!columns) continue;
    if (findsNulls && method === 'sql') {
      // as a subquery, it cannot change anything. With parameters it fails
      const rows = await dataset.query(`FROM (${text}\n)`).catch(() => undefined);
      if (rows) recordNulls(text, rows);
    }
    const row = Object.entries(columns).map(([name, sqlType]) => {
      const type = tsType(name, sqlType);
      const hasNulls = type === 'number' && nullColumns.get(text)?.includes(name);
      return `${JSON.stringify(name)}: ${hasNulls ? NUMBER_OR_NULL : type}`;
    });
    rowTypes.set(text, `${JSON.stringify(text)}: { ${row.join('; ')} };`);
  }
  if (rowTypes.size === 0) return '';
  return `declare global { interface QueryRows { ${[...rowTypes.values()].join(' ')} } }\n`;
}

function tsType(name: string, type: string): string {
  if (/^U?(BIG|HUGE)INT$/.test(type)) return name.endsWith('_ns') ? 'bigint' : 'number';
  if (/^(U?(TINY|SMALL)?INT(EGER)?|FLOAT|DOUBLE|DECIMAL\(.*\))$/.test(type)) return 'number';
  if (/^(VARCHAR|ENUM\(.*\))$/.test(type)) return 'string';
  if (type === 'BOOLEAN') return 'boolean';
  return /^(DATE|TIMESTAMP[\w ]*)$/.test(type) ? 'Date' : 'any';
}

/**
 * Repairs the variables after a cell has failed, and returns the names of the repaired ones. The compiled code of a cell begins by resetting
 * the cell's variables to undefined. If it fails before it assigns a variable, that variable would lose the value that it had `before`.
 */
export function restoreUnassigned(locals: Locals, before: Locals): Set<string> {
  const names = Object.keys(locals).filter((name) => locals[name] === undefined);
  for (const name of names) locals[name] = before[name];
  return new Set(names);
}

/** Repairs the types after a cell has failed: the variables in `unassigned` get back the declarations that they had `before` the cell. */
export function mergeDeclarations(before: string, after: string, unassigned: ReadonlySet<string>): string {
  const isUnassigned = (statement: string) =>
    unassigned.has(/^declare (?:const|let|var|class) ([\w$]+)/.exec(statement)?.[1] ?? '');
  const statements = (declarations: string) => declarations.split(/^(?=\w)/m);
  const assigned = statements(after).filter((one) => !isUnassigned(one));
  return [...assigned, ...statements(before).filter(isUnassigned)].join('');
}
