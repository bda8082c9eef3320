import { type Duck, literal } from '../../../src/dataset/duck.js';

export type Step = [
  op: string,
  argument: string | null,
  result: string | null,
  more?: { outcome?: string; node?: string | null; sent?: number; isRetry?: boolean; key?: number },
];

/** Step i is sent at 10 × (i + 1), and takes 5. By default it succeeds, on the key 7 and the node `a`, which leads at first. */
export interface MadeUpHistory {
  steps: readonly Step[];
  /** The time at which each further leader began. Null is no leader. */
  leaders?: readonly [at: number, node: string | null][];
  /** Default: before the first step. */
  faultAt?: number;
  /** Whether the run was to read its keys after the load. Default: true. */
  hasFinalReads?: boolean;
}

export const AFTER_LOAD = { sent: 1000 };

export const write = (value: number, more?: Step[3]): Step => ['write', String(value), null, more];
export const read = (value: number | null, more?: Step[3]): Step => ['read', null, String(value), more];

const text = (value: string | null) => (value === null ? 'NULL::VARCHAR' : literal(value));

/** Creates the tables from which writes are checked, with a run for each history. */
export async function defineHistories(duck: Duck, histories: Record<string, MadeUpHistory>): Promise<void> {
  const rows = (rowsOf: (history: MadeUpHistory) => string[]) =>
    Object.entries(histories).flatMap(([run, one]) => rowsOf(one).map((row) => `(${literal(run)}, ${row})`));
  const events = rows(({ leaders = [] }) =>
    [[0, 'a'] as const, ...leaders].map(([at, node]) => `'leader_changed', ${at}, ${text(node)}`),
  );
  const times = rows(({ faultAt = 2 }) => [`1, ${AFTER_LOAD.sent}, ${faultAt}`]);
  const runs = rows(({ hasFinalReads = true }) => [`'{"final_reads": ${hasFinalReads}}'`]);
  await duck.connection.run(`
    CREATE TABLE attempts AS SELECT *, NULL::VARCHAR AS error FROM (VALUES ${rows(attemptsOf)}) AS _(run_id, operation, attempt, final, op, key, argument, result, intended_ns, sent_ns, done_ns, outcome, node);
    CREATE TABLE events AS FROM (VALUES ${events}) AS _(run_id, event, time_ns, node);
    CREATE TABLE load_times AS FROM (VALUES ${times}) AS _(run_id, start_ns, end_ns, fault_ns);
    CREATE TABLE runs AS FROM (VALUES ${runs}) AS _(run_id, client_settings)`);
}

function attemptsOf({ steps }: MadeUpHistory): string[] {
  return steps.map(([op, argument, result, more = {}], i) => {
    const {
      outcome = 'ok',
      node = 'a',
      sent = 10 * (i + 1),
      isRetry,
      key = op === 'txn' ? 'NULL' : 7,
    } = more;
    const done = outcome === 'ok' ? 10 * (i + 1) + 5 : 'NULL';
    const [operation, attempt, final] = [isRetry ? i - 1 : i, isRetry ? 2 : 1, !steps[i + 1]?.[3]?.isRetry];
    return `${operation}, ${attempt}, ${final}, '${op}', ${key}, ${text(argument)}, ${text(result)}, ${sent}, ${sent}, ${done}, '${outcome}', ${text(node)}`;
  });
}
