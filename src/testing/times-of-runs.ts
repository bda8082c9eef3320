import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../results/core/open.js';

interface RunTimes {
  run_id: string;
  workload_s: number;
  /** How much later than planned the first fault was injected; null without a fault. */
  late_ms: number | null;
}

export async function timesOfRuns(campaign: string, out: string): Promise<RunTimes[]> {
  await ingest({ paths: [campaign], out });
  const firstTimeOf = (event: string) => `min(time_ns) FILTER (event = ${event})`;
  return withDataset(out, (data) =>
    data.query(
      `SELECT run_id, (${firstTimeOf(`'workload_ended'`)} - ${firstTimeOf(`'workload_started'`)}) / 1e9 AS workload_s,
         (${firstTimeOf(`'fault_injected'`)} - ${firstTimeOf(`'fault_planned' AND detail = 'inject'`)}) / 1e6 AS late_ms
       FROM events GROUP BY run_id`,
    ),
  );
}
