// Gives each block a number that no other dataset has, so that rows of two datasets are never paired.

import { naturalOrder } from '../../common/natural-order.js';
import type { Queryable } from '../core/query.js';
import type { Trial } from '../derived/trials.js';

/** A dataset's first block is 1 above a multiple of this. */
export const BLOCK_ID_STEP = 1000;

/** One of a million numbers, from what was measured. Host and file names are not in it, because a package changes them. */
const IDENTITY_SQL = `
  SELECT coalesce(sum(md5_number(fact) % 1000000) % 1000000, 0)::INTEGER + 1 AS identity FROM (
    SELECT concat(run_id, started_at) AS fact FROM runs
    UNION ALL SELECT concat(run_id, sha256) FROM sources
    UNION ALL SELECT concat(run_id, throughput_per_s, mean_ms, p50_ms, p99_ms) FROM run_totals
  )`;

/** Returns the `block_id` for each `in_block`. They are consecutive, across all sessions and machines. */
export async function blockIdsOf(data: Queryable, runs: readonly Trial[]): Promise<Map<string, number>> {
  const [{ identity } = { identity: 0 }] = await data.query<{ identity: number }>(IDENTITY_SQL);
  const blocks = [...new Set(runs.map((run) => run.in_block))].sort(naturalOrder);
  return new Map(blocks.map((block, index) => [block, identity * BLOCK_ID_STEP + index + 1]));
}
