import { closestName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { kindLabelled, typedName } from '../../vocabulary/fault-labels.js';
import type { Queryable } from '../core/query.js';

const COMPARES_FAULT = /\b(fault|fault_label)"?\s*(==?\s*'[^']*'|in\s*\(\s*'[^']*'(?:\s*,\s*'[^']*')*)/gi;
const GROUPS_BY_FAULT = /\bgroup\s+by\s+(\w+\.)?fault\b/i;
/** A query with one of these can tell the variants of a fault apart. */
const TELLS_APART = /\b(fault_label|node_address|scenario|configuration)\b/i;
const READS_TIDY_TABLE = /\bperformance(_summary)?\b/i;
const COMPARES_LABEL = /(?<=\blabel"?\s*==?\s*')[^']*(?=')/gi;
const HAS_FAULT_LABEL = /\b(performance|performance_summary|fault_labels)\b/i;

type KnownFault = Record<'fault' | 'fault_label' | 'scenario', string>;
type NameColumn = 'fault' | 'fault_label';

/** Returns a hint if a query asks for a fault by a name that no run has, or pools faults that figures tell apart. */
export async function faultHint(data: Queryable, sql: string): Promise<string | undefined> {
  const hintOnLabel = await labelHint(data, sql);
  if (hintOnLabel) return hintOnLabel;
  const asked = [...sql.matchAll(COMPARES_FAULT)].flatMap(([, column, list]) =>
    list!
      .match(/'[^']*'/g)!
      .map((text) => ({ column: column!.toLowerCase() as NameColumn, name: text.slice(1, -1) })),
  );
  const isGrouped = GROUPS_BY_FAULT.test(sql);
  if (asked.length === 0 && !isGrouped) return undefined;
  const known = await data.query<KnownFault>(
    'SELECT DISTINCT fault, fault_label, scenario FROM runs JOIN fault_labels USING (run_id) ORDER BY ALL',
  );
  const unknown = asked.find(({ column, name }) => !known.some((one) => one[column] === name));
  if (unknown) {
    const { column, name } = unknown;
    return `no run has the ${column} '${name}'. ${adviceOnName(name, column, known, sql)}`;
  }
  const showsNames = READS_TIDY_TABLE.test(sql) && /(?<!\bas\s+)\b(label|setting)\b/i.test(sql);
  if (showsNames || TELLS_APART.test(sql)) return undefined;
  for (const [fault, same] of groupBy(known, (one) => one.fault)) {
    const labels = [...new Set(same.map((one) => one.fault_label))];
    if (labels.length > 1 && (asked.length === 0 || asked.some(({ name }) => name === fault)))
      return `the fault '${fault}' pools ${labels.join(' and ')}. To tell them apart, use fault_label${whereToFindLabel(sql)}`;
  }
  return undefined;
}

async function labelHint(data: Queryable, sql: string): Promise<string | undefined> {
  const asked = READS_TIDY_TABLE.test(sql) && !/\bas\s+label\b/i.test(sql) && sql.match(COMPARES_LABEL);
  if (!asked) return undefined;
  const rows = await data.query<{ label: string }>('SELECT DISTINCT label FROM performance ORDER BY label');
  const labels = rows.map(({ label }) => label);
  const unknown = asked.find((label) => !labels.includes(label));
  return unknown && `no row has the label '${unknown}'. ${listNames(unknown, labels)}`;
}

function listNames(unknown: string, names: readonly string[]): string {
  const spelling = closestName(unknown, names);
  const list = names.map((name) => `'${name}'`).join(', ');
  return `${spelling ? `Did you mean '${spelling}'? ` : ''}There are: ${list}`;
}

function adviceOnName(name: string, column: NameColumn, known: readonly KnownFault[], sql: string): string {
  const meant =
    known.find((fault) => Object.values(fault).map(typedName).includes(typedName(name))) ??
    known.find(({ fault }) => fault === kindLabelled(name));
  if (!meant) return listNames(name, [...new Set(known.map((fault) => fault[column]))]);
  const isPooled = known.some(
    (other) => other.fault === meant.fault && other.fault_label !== meant.fault_label,
  );
  const namesVariant = isPooled && typedName(name) !== meant.fault;
  if (column === 'fault_label' || !namesVariant) return `Did you mean '${meant[column]}'?`;
  return `It is a variant of '${meant.fault}': write fault_label = '${meant.fault_label}'${whereToFindLabel(sql)}`;
}

/** Joining `fault_labels` fails if the query already has that column, or has no `run_id`. */
function whereToFindLabel(sql: string): string {
  if (HAS_FAULT_LABEL.test(sql)) return '';
  return /\bruns\b/i.test(sql) ? ' after "join fault_labels using (run_id)"' : ' in the table performance';
}
