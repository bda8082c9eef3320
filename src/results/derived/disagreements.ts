import { KEYED_ATTEMPTS } from '../../dataset/checked-writes.js';
import { cached } from '../core/query.js';

/** The keys of a run on whose value its final reads disagreed. */
export interface Disagreement {
  run_id: string;
  keys: number;
  /** Among them, those whose last read found no value, although an earlier one had. */
  missed_last: number;
}

export const disagreementsByRun = cached(async (data): Promise<ReadonlyMap<string, Disagreement>> => {
  const rows = await data.query<Disagreement>(
    `SELECT run_id, count(*)::INTEGER AS keys, (count(*) FILTER (last_result = 'null'))::INTEGER AS missed_last FROM (
       SELECT run_id, arg_max(result, sent_ns) AS last_result FROM ${KEYED_ATTEMPTS} JOIN load_times USING (run_id)
       WHERE op = 'read' AND outcome = 'ok' AND intended_ns >= end_ns GROUP BY run_id, key HAVING min(result) <> max(result)
     ) GROUP BY run_id`,
  );
  return new Map(rows.map((row) => [row.run_id, row]));
});
