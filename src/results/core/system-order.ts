// The order in which the user listed the systems: in the option `database`, or else in their file.

import { type Duck, literal } from '../../dataset/duck.js';
import { cached } from './query.js';

/** Names of databases. Each list is empty if it was not given. */
export interface SystemOrders {
  ofFile: string[];
  chosen: string[];
}

/** Only if the user listed systems: the position of its database among them. Those that are not listed come last. */
export interface Ordered {
  system_order?: number;
}

export async function setSystemOrders(duck: Duck, orders: SystemOrders): Promise<void> {
  await duck.connection.run(`SET VARIABLE system_orders = ${literal(JSON.stringify(orders))}`);
}

export const systemOrders = cached(async (data): Promise<SystemOrders> => {
  const [row] = await data.query<{ json: string | null }>(
    `SELECT getvariable('system_orders')::VARCHAR AS json`,
  );
  return row?.json ? JSON.parse(row.json) : { ofFile: [], chosen: [] };
});

export function withOrder<T extends { database: string | null }>(
  row: T,
  names: readonly string[],
): T & Ordered {
  const position = names.indexOf(row.database ?? 'dqlite');
  return { ...row, system_order: position < 0 ? names.length : position };
}

export function inSystemOrder(a: Ordered, b: Ordered): number {
  return (a.system_order ?? 0) - (b.system_order ?? 0);
}
