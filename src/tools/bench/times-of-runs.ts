import { ingest } from '../../ingest/ingest.js';
import { withDataset } from '../../open/dataset.js';

interface RunTimes {
  run_id: string;
  workload_s: number;
  /** How much later than planned the first fault was injected; null without a fault. */
  late_ms: number | null;
}

const TIMES_SQL = `
  SELECT run_id,
    (min(time_ns) FILTER (event = 'workload_ended') - min(time_ns) FILTER (event = 'workload_started')) / 1e9 AS workload_s,
    (min(time_ns) FILTER (event = 'fault_injected') - min(time_ns) FILTER (event = 'fault_planned' AND detail = 'inject')) / 1e6 AS late_ms
  FROM events GROUP BY run_id`;

export async function timesOfRuns(campaign: string, out: string): Promise<RunTimes[]> {
  await ingest({ paths: [campaign], out });
  return withDataset(out, (data) => data.query<RunTimes>(TIMES_SQL));
}
