import type { Catalog } from '../../dataset/catalog.js';
import { readColumns, toRows } from '../../dataset/columns.js';
import type { Queryable } from './query.js';

export function withNumbers(catalog: Catalog): Queryable {
  const toNumber = (value: unknown) => (typeof value === 'bigint' ? Number(value) : value);
  return {
    async query<R extends object>(sql: string) {
      await catalog.defineNamed(sql);
      const result = await readColumns(await catalog.duck.connection.run(sql), Infinity, null);
      return toRows<R>({ ...result, columns: result.columns.map((column) => column.map(toNumber)) });
    },
  };
}
