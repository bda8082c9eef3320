import { closestName, UserError } from '../../common/errors.js';
import type { Row } from '../../dataset/schema.js';
import { releaseOf } from '../../vocabulary/databases.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { LEADERLESS } from '../core/leaders.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { keepOneDatabase, mainSetup, USABLE } from '../core/run-filters.js';

/** A single run for a figure. Seconds are from the start of its workload. */
export interface RunDetails extends Row<'runs'> {
  /** Start of the workload in Unix time. It is a string, because the number of nanoseconds exceeds 2^53. */
  start_ns: string;
  /** The time of the fault; null if there was none. If the fault was never lifted, the window ends with the run. */
  window: { from_s: number; to_s: number } | null;
  marks: Mark[];
}

/** An event of a run, which a figure can mark on its time axis. */
export interface Mark {
  time_s: number;
  event: string;
  node: string | null;
  fault_no?: number | null;
}

export const allRuns = cached((data) => data.query<Row<'runs'>>('SELECT * FROM runs ORDER BY run_id'));

/** The names of the runs whose fault hit a node of a system that has no leader. */
export const leaderlessRuns = cached(async (data): Promise<ReadonlySet<string>> => {
  const rows = await data.query<{ run_id: string }>(`SELECT run_id FROM runs WHERE ${LEADERLESS}`);
  return new Set(rows.map(({ run_id }) => run_id));
});

/** Splits a list of run names at its commas. Imported runs may have commas in their names, so the name of a known run is not split. */
export async function splitRunNames(data: Queryable, list: string): Promise<string[]> {
  return (await allRuns(data)).some(({ run_id }) => run_id === list) ? [list] : list.split(',');
}

/**
 * Finds a run by its name. Of a comma-separated list, only the first name is used.
 * @throws UserError if the dataset has no such run
 */
export async function runByName(data: Queryable, names: string): Promise<RunDetails> {
  const [name = ''] = await splitRunNames(data, names);
  const runs = await allRuns(data);
  const run = runs.find(({ run_id }) => run_id === name);
  if (run) return withTimes(data, run);
  const runIds = runs.map(({ run_id }) => run_id);
  const suggestion = closestName(name, runIds);
  throw new UserError(
    `unknown run: ${name}${suggestion ? ` (did you mean ${suggestion}?)` : ''}\nThe dataset has ${runs.length} runs; "npm run summary -- --data DIR" lists them`,
  );
}

/**
 * Picks a run with one of `faults` on this role. Prefers, in this order, the campaign that `mainSetup` picks, faults early in the list,
 * the release that `mainSetup` picks, and harder severities. Always takes the first trial, so that nobody can pick the best-looking run.
 * @throws MissingData if there is none
 */
export async function typicalRun(
  data: Queryable,
  faults: readonly string[],
  role: string,
): Promise<RunDetails> {
  const setting = await mainSetup(data);
  const rows = await data.query<Row<'runs'>>(
    `FROM runs WHERE ${USABLE} AND target_role = $role AND run_id IN (SELECT run_id FROM timelines) ORDER BY trial, run_id`,
    { role },
  );
  const [run] = keepOneDatabase(rows.filter(({ fault }) => faults.includes(fault))).sort(
    (a, b) =>
      Number(b.campaign === setting.campaign) - Number(a.campaign === setting.campaign) ||
      faults.indexOf(a.fault) - faults.indexOf(b.fault) ||
      Number(releaseOf(b) === releaseOf(setting)) - Number(releaseOf(a) === releaseOf(setting)) ||
      severityRank(b.fault, b.severity) - severityRank(a.fault, a.severity),
  );
  if (run) return withTimes(data, run);
  const faultText = faults.length > 3 ? 'a fault that this figure can show' : faults.join(' or ');
  throw new MissingData(`no usable run with ${faultText} on the ${role}`);
}

async function withTimes(data: Queryable, run: Row<'runs'>): Promise<RunDetails> {
  const [start] = await data.query<{ start_ns: string }>(
    'SELECT start_ns::VARCHAR AS start_ns FROM load_times WHERE run_id = $run',
    { run: run.run_id },
  );
  if (!start) throw new MissingData(`neither requests nor a start time of run ${run.run_id}`);
  const marks = await data.query<Mark>(
    `SELECT (time_ns - $start::BIGINT)::DOUBLE / 1e9 AS time_s, event, node, fault_no FROM events
     WHERE run_id = $run ORDER BY time_ns, event, node`,
    { run: run.run_id, start: start.start_ns },
  );
  return { ...run, ...start, window: faultWindow(run, marks), marks };
}

/**
 * The window lasts from the first injection until all faults are lifted, or until the workload ends. A lift is not recorded if its node
 * is down, so the planned time of the last lift is used if there are fewer lifts than injections.
 */
export function faultWindow(run: Row<'runs'>, marks: readonly Mark[]): RunDetails['window'] {
  const injections = marks.filter(({ event }) => event === 'fault_injected');
  const lifts = marks.filter(({ event }) => event === 'fault_lifted');
  const from_s = injections[0]?.time_s ?? run.inject_at_s;
  const lifted_s = lifts[injections.length - 1]?.time_s ?? run.lift_at_s;
  const to_s = Math.min(lifted_s ?? run.duration_s, run.duration_s);
  return run.fault === NO_FAULT || from_s == null ? null : { from_s: Math.max(0, from_s), to_s };
}
