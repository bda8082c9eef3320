import type { Dataset } from '../../dataset/open.js';

declare global {
  /** Maps the text of each query to the type of the query's rows. The kernel asks DuckDB for these types before it runs a cell. */
  interface QueryRows {}
}

/** The type of the rows of a query. Outside of a notebook, it is `any`. */
// biome-ignore lint/suspicious/noExplicitAny: code must compile even if the type is unknown
export type Rows<S extends string> = S extends keyof QueryRows ? QueryRows[S] : any;

type Locals = Record<string, unknown>;

const QUERY = /(\w+)\s*\.\s*(?:sql|frame)\(\s*(?:`([^`\\]*)`|'([^'\\\n]*)'|"([^"\\\n]*)")/g;

/** Returns code that declares the row type of each query in a cell. `locals` holds the notebook's variables, including its datasets. */
export async function declareQueries(source: string, locals: Locals): Promise<string> {
  const rowTypes = new Map<string, string>();
  for (const [, variable, ...texts] of source.matchAll(QUERY)) {
    const text = texts.find((one) => one !== undefined)!;
    const lookup = (async () => (locals[variable!] as Dataset).columns(text))();
    const columns = await lookup.catch(() => undefined); // the variable is not a dataset, or the query is invalid
    if (!columns) continue;
    const row = Object.entries(columns).map(
      ([name, type]) => `${JSON.stringify(name)}: ${tsType(name, type)}`,
    );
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
