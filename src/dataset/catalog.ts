import { type Duck, runSql } from './duck.js';

/** Creates a table or a view. It can query what was declared before it. */
type Define = (earlier: Catalog) => Promise<unknown>;

interface Entry {
  readonly name: string;
  readonly isHelper: boolean;
  define(): Promise<unknown>;
}

/** The tables and views of a DuckDB that are only created when a query names them, because most queries need few. */
export interface Catalog {
  readonly duck: Duck;
  names(): string[];
  /** Returns a catalog of what has been declared so far. */
  snapshot(): Catalog;
  declare(name: string, define: Define): void;
  /** Declares a table that `defineAll` leaves out, unless another table needs it. */
  declareHelper(name: string, define: Define): void;
  declareView(name: string, sql: string | ((earlier: Catalog) => Promise<string>)): void;
  /** Creates what has its name in `sql`. */
  defineNamed(sql: string): Promise<void>;
  defineAll(): Promise<void>;
  /** Creates what a statement names, and runs it. 64-bit integers are bigint. */
  query<R extends object>(sql: string): Promise<R[]>;
}

export function createCatalog(duck: Duck, entries: Entry[] = []): Catalog {
  const add = (name: string, define: Define, isHelper: boolean) => {
    const earlier = catalog.snapshot();
    entries.push({ name, isHelper, define: untilSuccess(() => define(earlier)) });
  };
  const catalog: Catalog = {
    duck,
    names: () => entries.map(({ name }) => name),
    snapshot: () => createCatalog(duck, [...entries]),
    declare: (name, define) => add(name, define, false),
    declareHelper: (name, define) => add(name, define, true),
    declareView(name, sql) {
      catalog.declare(name, async (earlier) => {
        await earlier.query(`CREATE VIEW ${name} AS ${typeof sql === 'string' ? sql : await sql(earlier)}`);
      });
    },
    async defineNamed(sql) {
      const words = new Set(sql.toLowerCase().match(/\w+/g));
      for (const { name, define } of entries) if (words.has(name)) await define();
    },
    async defineAll() {
      for (const { isHelper, define } of entries) if (!isHelper) await define();
    },
    async query<R extends object>(sql: string) {
      await catalog.defineNamed(sql);
      return runSql<R>(duck, sql);
    },
  };
  return catalog;
}

/** Does the work only once. After a failure, such as an interruption, the next call tries again. */
export function untilSuccess<T>(work: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => {
    result ??= work().catch((error) => {
      result = undefined;
      throw error;
    });
    return result;
  };
}

export async function hasRows(catalog: Catalog, from: string): Promise<boolean> {
  return (await catalog.query(`SELECT 1 FROM ${from} LIMIT 1`)).length > 0;
}
