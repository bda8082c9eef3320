import { groupBy } from '../../common/group.js';
import { kindLabelled, typedName } from '../../vocabulary/fault-labels.js';
import type { Queryable } from '../core/query.js';

const COMPARES_FAULT = /\b(fault|fault_label)"?\s*(==?\s*'[^']*'|in\s*\(\s*'[^']*'(?:\s*,\s*'[^']*')*)/gi;
const GROUPS_BY_FAULT = /\bgroup\s+by\s+(\w+\.)?fault\b/i;
/** A query with one of these can tell the variants of a fault apart. */
const TELLS_APART = /\b(fault_label|node_address|scenario|configuration)\b/i;
const JOIN = 'join fault_labels using (run_id)';

/** Returns a hint if a query asks for a fault by a name that no run has, or pools faults that figures tell apart. */
export async function faultHint(data: Queryable, sql: string): Promise<string | undefined> {
  const asked = [...sql.matchAll(COMPARES_FAULT)].flatMap(([, column, list]) =>
    list!.match(/'[^']*'/g)!.map((text) => ({ column: column!.toLowerCase(), name: text.slice(1, -1) })),
  );
  const isGrouped = GROUPS_BY_FAULT.test(sql);
  if (asked.length === 0 && !isGrouped) return undefined;
  const known = await data.query<Record<string, string>>(
    'SELECT DISTINCT fault, fault_label, scenario FROM runs JOIN fault_labels USING (run_id) ORDER BY ALL',
  );
  const unknown = asked.find(({ column, name }) => !known.some((one) => one[column] === name));
  if (unknown) {
    const { column, name } = unknown;
    const meant =
      known.find((one) => Object.values(one).map(typedName).includes(typedName(name))) ??
      known.find(({ fault }) => fault === kindLabelled(name));
    const all = [...new Set(known.map((one) => `'${one[column]}'`))].join(', ');
    const advice = meant
      ? `Write fault_label = '${meant['fault_label']}' after "${JOIN}". In runs, its fault is '${meant['fault']}'`
      : `There are: ${all}`;
    return `no run has the ${column} '${name}'. ${advice}`;
  }
  if (TELLS_APART.test(sql)) return undefined;
  for (const [fault, same] of groupBy(known, (one) => one['fault'])) {
    const labels = [...new Set(same.map((one) => one['fault_label']))];
    if (labels.length > 1 && (asked.length === 0 || asked.some(({ name }) => name === fault)))
      return `the fault '${fault}' pools ${labels.join(' and ')}. To tell them apart, use fault_label after "${JOIN}"`;
  }
  return undefined;
}
