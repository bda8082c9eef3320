// What the nodes used between their samples.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { NODE_MEASURES, type NodeMeasure } from '../../vocabulary/node-measures.js';
import type { Queryable } from '../core/query.js';

/** The resources that a node used between two samples. Rates are null for its first sample. */
export interface NodeUse {
  /** Time of the later sample, in s from the start of the workload. */
  time_s: number;
  node: string;
  cpu_cores: number | null;
  /** The share of the time in which a CPU limit throttled the node. */
  throttled: number | null;
  memory_bytes: number | null;
  written_bytes_per_s: number | null;
}

/** The values of one node. Null where it has none. */
export interface NodeLine {
  node: string;
  points: { timeS: number; value: number | null }[];
}

/**
 * Finds what each node and the client used during the workload, or in the last slice of a study's run. The first rate after a restart is
 * null, because the counters begin at 0 again. Earlier releases stored 0 bytes where the kernel did not count. The watcher, which asks
 * the nodes of a stack who leads, is no part of the system.
 */
export function nodeUse(data: Queryable, { run_id }: Pick<Row<'runs'>, 'run_id'>): Promise<NodeUse[]> {
  return data.query<NodeUse>(
    `WITH deltas AS (
       SELECT *, nullif(time_ns - lag(time_ns) OVER w, 0)::DOUBLE AS elapsed_ns, cpu_ns - lag(cpu_ns) OVER w AS cpu_delta,
         cpu_throttled_ns - lag(cpu_throttled_ns) OVER w AS throttled_delta,
         nullif(written_bytes, 0) - lag(written_bytes) OVER w AS written_delta
       FROM samples WHERE run_id = $run AND node <> 'watcher' WINDOW w AS (PARTITION BY node ORDER BY time_ns)
     )
     SELECT coalesce(time_ns - start_ns, 0)::DOUBLE / 1e9 AS time_s, node,
       if(cpu_delta >= 0, cpu_delta / elapsed_ns, NULL) AS cpu_cores,
       if(throttled_delta >= 0 AND elapsed_ns > 0, least(1, throttled_delta / elapsed_ns), NULL) AS throttled,
       memory_bytes::DOUBLE AS memory_bytes,
       if(cpu_delta >= 0 AND written_delta >= 0, written_delta / elapsed_ns * 1e9, NULL) AS written_bytes_per_s
     FROM deltas LEFT JOIN load_times USING (run_id) WHERE start_ns IS NULL OR time_ns BETWEEN start_ns AND end_ns
     ORDER BY node, time_ns`,
    { run: run_id },
  );
}

/** The first sample after a restart has no rate of CPU. */
export function isRestart(use: readonly NodeUse[], index: number): boolean {
  return use[index]?.cpu_cores === null && use[index - 1]?.node === use[index]?.node;
}

/** A line for each node that has the measure. It breaks at a restart, or it would bridge the time without a process. */
export async function nodeLines(data: Queryable, runId: string, measure: NodeMeasure): Promise<NodeLine[]> {
  const { column, divisor } = NODE_MEASURES[measure];
  const use = (await nodeUse(data, { run_id: runId })).filter(({ node }) => node !== 'client');
  const lines = [...groupBy(use, ({ node }) => node)].map(([node, samples]) => {
    const points = samples.map((sample, index) => {
      const amount = isRestart(samples, index) ? null : sample[column];
      return { timeS: sample.time_s, value: amount === null ? null : amount / divisor };
    });
    return { node, points };
  });
  return lines.filter(({ points }) => points.some(({ value }) => value !== null));
}

/** The leader at the start of a run's workload. */
export async function firstLeader(data: Queryable, runId: string): Promise<string | undefined> {
  const [row] = await data.query<{ node: string | null }>(
    `SELECT coalesce(arg_max(node, time_ns) FILTER (time_s <= 0), arg_min(node, time_ns)) AS node
     FROM events WHERE run_id = $run AND event = 'leader_changed' AND node IS NOT NULL`,
    { run: runId },
  );
  return row?.node ?? undefined;
}
