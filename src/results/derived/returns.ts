import { SERVERS_BACK } from '../../vocabulary/restarts.js';
import { cached } from '../core/query.js';

/** How the servers of a run came back from a fault on all nodes. */
export interface Return {
  run_id: string;
  /** From the lift until the servers answered; null if they did not while the load lasted. */
  servers_s: number | null;
  was_rescued: boolean;
  rescue_error: string | null;
  /** The detail of the event `fault_injected`. */
  injection: string;
}

export const returnsByRun = cached(async (data): Promise<ReadonlyMap<string, Return>> => {
  const rows = await data.query<Return>(
    `SELECT run_id, bool_or(event = 'rescued') AS was_rescued, min(detail) FILTER (event = 'rescued') AS rescue_error,
       coalesce(min(detail) FILTER (event = 'fault_injected'), '') AS injection,
       min(time_s) FILTER (event = 'recovered' AND detail = $back) - min(time_s) FILTER (event = 'fault_lifted') AS servers_s
     FROM events GROUP BY run_id`,
    { back: SERVERS_BACK },
  );
  return new Map(rows.map((row) => [row.run_id, row]));
});
