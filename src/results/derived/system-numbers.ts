import type { Queryable } from '../core/query.js';
import { systemOrders, withOrder } from '../core/system-order.js';
import { bySystem, type OfSystem, systemKey } from './systems.js';

const COLOUR_COUNT = 6;

/** In a dataset that was opened for some of its systems, a temporary table `runs` hides the stored one. */
const HIDDEN_SQL = `
  SELECT DISTINCT database, database_label, debian_release, database_version, campaign AS origin
  FROM memory.main.runs ANTI JOIN runs USING (run_id) ORDER BY ALL`;

/** Numbers the systems from 0, by `systemKey`, for their colours. Those that were left out keep their numbers, if there are enough colours. */
export async function systemNumbers(
  data: Queryable,
  shown: readonly OfSystem[],
): Promise<Map<string, number>> {
  const { ofFile, chosen } = await systemOrders(data);
  const hidden = chosen.length > 0 ? await data.query<OfSystem>(HIDDEN_SQL) : [];
  const present = new Set([...shown, ...hidden].map(({ database }) => database));
  const unknown = { database_label: null, debian_release: null, database_version: null };
  const removed = ofFile.filter((name) => !present.has(name)).map((database) => ({ ...unknown, database }));
  const all = bySystem([...shown, ...hidden, ...removed].map((system) => withOrder(system, ofFile)));
  const numbered = all.length > COLOUR_COUNT ? bySystem(shown) : all;
  return new Map(numbered.map(([system], number) => [systemKey(system), number]));
}
