import { counted } from '../../common/counted.js';
import type { Queryable } from '../core/query.js';
import { hasTotals, ONLY_TOTALS } from '../core/run-filters.js';
import { statedOutageByRun } from './impacts.js';

/** A name after a comma is a table, unless it is in the list of an `order by` or `group by`. */
const READS_REQUESTS =
  /(^\s*|\b(from|join)\s+|,(?<!\bby\s+([\w.]+( desc| asc)?,\s*)+)\s*)"?(requests|attempts|operations)\b/i;

/** Returns a warning if a query reads single requests, and the dataset has left out those of some runs. */
export async function leftOutWarning(data: Queryable, sql: string): Promise<string | undefined> {
  if (!READS_REQUESTS.test(sql)) return undefined;
  // `errors` has a row for every run that made requests
  const [row] = await data.query<{ runs: number; stored: number }>(
    `SELECT count(*)::INTEGER AS runs, (count(*) FILTER (run_id IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts)))::INTEGER AS stored
     FROM (SELECT run_id FROM errors UNION SELECT run_id FROM runs WHERE ${ONLY_TOTALS})`,
  );
  if (row!.stored === row!.runs) return undefined;
  const others = (await hasTotals(data))
    ? `The table ${(await statedOutageByRun(data)).size > 0 ? 'impact' : 'performance'} has the others`
    : 'Results such as impact, seconds and latencies cover all runs';
  return `this dataset has the requests of only ${row!.stored} of its ${counted(row!.runs, 'run')}. ${others}`;
}
