import type { Queryable } from '../core/query.js';

export interface CommonestError {
  error: string;
  attempts: number;
  /** The attempts with any error. */
  total: number;
}

/** Returns the error that most attempts of these runs ended with, from the fault to the end of the load. Undefined if none had an error. */
export async function commonestError(
  data: Queryable,
  runs: readonly string[],
): Promise<CommonestError | undefined> {
  const [most] = await data.query<CommonestError>(
    `SELECT error, count(*)::INTEGER AS attempts, (sum(count(*)) OVER ())::INTEGER AS total
     FROM attempts JOIN load_times USING (run_id)
     WHERE error IS NOT NULL AND list_contains(from_json($runs, '["VARCHAR"]'), run_id)
       AND intended_ns < end_ns AND coalesce(done_ns >= fault_ns, true)
     GROUP BY error ORDER BY count(*) DESC, error LIMIT 1`,
    { runs: JSON.stringify(runs) },
  );
  return most;
}
