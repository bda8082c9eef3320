// Finds runs that were appended to one log, each with a clock that begins again.

import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { MIN_UNIX_NS } from './dates.js';
import { type StagedLog, severalRunsAdvice } from './doubt-times.js';
import { opSql } from './meanings.js';
import type { PlainFile } from './plain-file.js';
import { cellSql } from './row-groups.js';
import { rowsSql } from './rows-sql.js';
import { lenientCopyOf } from './survey.js';

/** Rows in no order step back far more often than once in so many. */
const MIN_ROWS_PER_RESTART = 50;
/** Concurrent requests are logged out of order by less, unless the whole log is short. */
const MIN_STEP_NS = 2e9;

/** @throws UserError if the clock of a log begins again for a client that it already had */
export async function requireOneClock(duck: Duck, log: StagedLog, copyPath: string): Promise<void> {
  const { file, requests, totals, isOneRun } = log;
  const hasHeaders = Boolean(file.rowsAboveHeaders?.length);
  if (isOneRun || file.layout.fields.run || totals.firstNs >= MIN_UNIX_NS) return;
  if (file.layout.tool && !hasHeaders) return;
  // the staged rows are quick to read, but lack the other columns
  const restarts = await restartsIn(
    duck,
    `SELECT *, row_number() OVER () AS record FROM (${requests})`,
    hasHeaders,
  );
  if (restarts.length === 0) return;
  const { copy } = await lenientCopyOf(duck, file, copyPath);
  const starts = await runStartsIn(duck, copy, hasHeaders);
  if (starts.length > 0)
    throw new UserError(
      `${file.path}: ${hasHeaders ? 'its header repeats, and ' : ''}its times begin again, so it has ${starts.length + 1} parts. They may be runs, or concurrent clients. ${severalRunsAdvice(log)}`,
    );
}

/** Returns the records at which further runs begin. Parts with different clients or operation types belong to one run. */
export async function runStartsIn(duck: Duck, file: PlainFile, hasHeaders: boolean): Promise<bigint[]> {
  const { layout, plainPath } = file;
  const ofColumns = (layout.otherColumns ?? []).map((column) =>
    column.namesSenders ? cellSql(column) : opSql(cellSql(column), {}),
  );
  const requests = `SELECT row_record AS record, row_due_ns AS due_ns, row_latency_ns AS latency_ns,
    concat_ws(' ', ${['row_client', 'row_op', ...ofColumns]}) AS sender FROM (${rowsSql(layout, [plainPath], 'lenient')})`;
  const restarts = await restartsIn(duck, requests, hasHeaders);
  if (restarts.length === 0) return [];
  const parts = await runSql<{ start: bigint; senders: string }>(
    duck,
    `SELECT start, to_json(list(DISTINCT sender))::VARCHAR AS senders
     FROM (${requests}) ASOF JOIN (SELECT unnest([0, ${restarts}])::BIGINT AS start) ON record >= start GROUP BY 1 ORDER BY 1`,
  );
  const starts: bigint[] = [];
  const sendersOfRun = new Set<string>();
  for (const part of parts) {
    const senders: string[] = JSON.parse(part.senders);
    if (senders.some((sender) => sendersOfRun.has(sender))) {
      starts.push(part.start);
      sendersOfRun.clear();
    }
    for (const sender of senders) sendersOfRun.add(sender);
  }
  return starts;
}

/** Returns the records at which the clock goes back by most of its time. `requests` is SQL with `record`, `due_ns` and `latency_ns`. */
async function restartsIn(duck: Duck, requests: string, hasHeaders: boolean): Promise<bigint[]> {
  const [whole] = await runSql<{ rows: number; firstNs: bigint; halfNs: bigint }>(
    duck,
    `SELECT count(*)::DOUBLE AS rows, min(due_ns) AS "firstNs", (max(due_ns) - min(due_ns)) // 2 AS "halfNs" FROM (${requests})`,
  );
  // equal Unix times are the same moment
  if (!whole?.rows || whole.firstNs >= MIN_UNIX_NS) return [];
  const maxSteps = hasHeaders ? whole.rows : Math.floor(whole.rows / MIN_ROWS_PER_RESTART);
  const steps = await runSql<{ record: bigint; isRestart: boolean; isLong: boolean }>(
    duck,
    `SELECT record, back_ns > (before_ns - (${whole.firstNs})) / 2 AS "isRestart", back_ns > ${whole.halfNs} AS "isLong"
     FROM (SELECT record, lag(due_ns) OVER () AS before_ns, before_ns - due_ns - coalesce(latency_ns, 0) AS back_ns FROM (${requests}))
     WHERE back_ns > least(${whole.halfNs}, ${MIN_STEP_NS}) LIMIT ${maxSteps + 1}`,
  );
  if (steps.length > maxSteps) return [];
  // threads that write their buffers in turn step back all the time, which only at first looks like a restart
  const areAllRestarts = steps.every(({ isRestart }) => isRestart);
  return steps.filter(({ isLong }) => isLong || areAllRestarts).map(({ record }) => record);
}
