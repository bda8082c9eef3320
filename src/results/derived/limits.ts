import { counted } from '../../common/counted.js';
import type { Row } from '../../dataset/schema.js';
import type { Queryable } from '../core/query.js';
import { NOT_CALIBRATION, NOT_REPLACED } from '../core/setting.js';
import type { RunImpact } from './impacts.js';

export interface Limits {
  readonly maxDowntimeS?: number | undefined;
  readonly maxLost?: number | undefined;
}

type CheckedRow = Partial<RunImpact> &
  Pick<Row<'runs'>, 'run_id' | 'status' | 'fault_confirmed' | 'consistency'>;

/**
 * Returns a line for each run and limit that the run exceeds. A gate must not pass because nothing was measured, so a run that cannot
 * show that it keeps a limit has a line too. Writes that were lost in a run that was then repeated count all the same.
 */
export async function exceededLimits(data: Queryable, limits: Limits, run?: string): Promise<string[]> {
  const rows = await data.query<CheckedRow>(
    `SELECT status, fault_confirmed, consistency, run_id, impact.* EXCLUDE (run_id) FROM runs LEFT JOIN impact USING (run_id)
     WHERE (${NOT_REPLACED} AND ${NOT_CALIBRATION} OR lost_writes > 0) AND run_id = coalesce($run, run_id) ORDER BY run_id`,
    { run: run ?? null },
  );
  return rows.flatMap((row) => [...problemsOf(row, limits)].map((problem) => `${row.run_id}: ${problem}`));
}

function* problemsOf(row: CheckedRow, { maxDowntimeS, maxLost }: Limits): Generator<string> {
  if (row.status === 'failed') return yield 'not measured, because the run failed';
  if (row.fault_confirmed === false) yield 'not measured, because its fault was not confirmed';
  if (maxDowntimeS !== undefined) {
    const name = row.downtime_s == null ? 'longest time without an answer' : 'downtime';
    const seconds = row.downtime_s ?? row.longest_gap_s;
    if (seconds == null) yield 'the downtime is not known';
    else if (row.recovered === false)
      yield `${name} ≥ ${seconds.toFixed(1)} s: the run ended before service was back`;
    else if (seconds > maxDowntimeS)
      yield `${name} ${seconds.toFixed(1)} s, expected at most ${maxDowntimeS} s`;
  }
  if (maxLost !== undefined) {
    if (row.lost_writes == null)
      yield 'lost writes are not known, because the dataset has no keys of this run';
    else if (row.lost_writes > maxLost)
      yield `${counted(row.lost_writes, 'lost write')}, expected at most ${maxLost}`;
    else if (row.consistency === 'unknown' || (row.verified_writes === 0 && row.unverified_writes! > 0))
      yield 'lost writes are not known, because reads could not verify the writes';
  }
}
