import { UserError } from '../common/errors.js';
import { groupBy } from '../common/group.js';
import type { AttemptRow, History, MicroOp, Operation, Outcome } from './history.js';

/** The `client` of an operation that was never sent. */
const NO_CLIENT = -1;

/**
 * What counts as one operation. `operations`: a request with all its attempts, as the caller sees it. `attempts`: each attempt that may
 * have had an effect, as the database sees it. A retried request that wrote twice is an anomaly only in the view `operations`.
 */
export type View = 'operations' | 'attempts';

/** Builds a history from recorded attempts. @throws UserError if an argument or a result has the wrong form for its `op` */
export function historyOf(rows: readonly AttemptRow[], view: View = 'operations'): History {
  const history = rows.filter(isNoSuchTable).map((row) => toOperation(toEmptyRead(row), attemptId(row)));
  const otherRows = rows.filter((row) => !isNoSuchTable(row));
  for (const attempts of groupBy(otherRows, ({ operation }) => operation).values()) {
    if (attempts.length > 1) attempts.sort((a, b) => a.attempt - b.attempt);
    const final = attempts.find(({ outcome }) => outcome === 'ok') ?? attempts.at(-1)!;
    if (view === 'operations') history.push(mergeAttempts(attempts, final));
    else history.push(...splitAttempts(attempts, final));
  }
  return history;
}

/** Before 1.12, dqlite answers “no such table” until it has replayed its log. The checker treats this as a read of the initial state. */
function isNoSuchTable({ error }: AttemptRow): boolean {
  return error?.includes('no such table: ') ?? false;
}

/** An attempt that found no table wrote nothing, so it becomes a read that found nothing. */
function toEmptyRead(row: AttemptRow): AttemptRow {
  const read = { ...row, argument: null, outcome: 'ok' } as const;
  switch (row.op) {
    case 'read':
    case 'write':
    case 'cas':
      return { ...read, op: 'read', result: 'null' };
    case 'append':
    case 'read-list':
      return { ...read, op: 'read-list', result: '[]' };
    case 'txn': {
      const keys = (parseArray(row, 'argument') as MicroOp[]).map(([, key]) => key);
      const readsAsJson = (result: [] | null) => JSON.stringify(keys.map((key) => ['r', key, result]));
      return { ...read, argument: readsAsJson(null), result: readsAsJson([]) };
    }
  }
}

/** Merges all attempts of a request into one operation, which lasts from the start of the first attempt to the last answer. */
function mergeAttempts(attempts: readonly AttemptRow[], final: AttemptRow): Operation {
  const sentTimes = attempts.flatMap(({ sent_ns }) => sent_ns ?? []);
  const doneTimes = attempts.flatMap(({ done_ns }) => done_ns ?? []);
  const sent_ns = sentTimes.length > 0 ? Math.min(...sentTimes) : null;
  const done_ns = doneTimes.length > 0 ? Math.max(...doneTimes) : null;
  return toOperation(final, final.operation, { outcome: mergedOutcome(attempts, final), sent_ns, done_ns });
}

function mergedOutcome(attempts: readonly AttemptRow[], final: AttemptRow): Outcome {
  const has = (outcome: Outcome) => attempts.some((row) => row.outcome === outcome);
  if (final.outcome === 'ok') {
    // a refused compare-and-set may still have taken effect, if an earlier, unanswered attempt made the swap and so caused the refusal
    const isRefused = final.op === 'cas' && hasSwapped(final) === false;
    return isRefused && has('unknown') ? 'unknown' : 'ok';
  }
  return has('unknown') ? 'unknown' : has('fail') ? 'fail' : 'dropped';
}

/** Makes an operation of each attempt that may have had an effect. If none succeeded, the last attempt becomes an operation, too. */
function splitAttempts(attempts: readonly AttemptRow[], final: AttemptRow): Operation[] {
  const rows = attempts.filter((row) => row === final || row.outcome === 'unknown');
  return rows.map((row) => toOperation(row, rows.length > 1 ? attemptId(row) : row.operation));
}

const attemptId = ({ operation, attempt }: AttemptRow) => `${operation}.${attempt}`;

type OutcomeAndTimes = Pick<AttemptRow, 'outcome' | 'sent_ns' | 'done_ns'>;

/** Makes an operation of the attempt in `row`. If it stands for all attempts of a request, `overall` has their outcome and times. */
function toOperation(row: AttemptRow, id: Operation['id'], overall: OutcomeAndTimes = row): Operation {
  const { outcome } = overall;
  const invoked_ns = overall.sent_ns ?? row.intended_ns;
  const completed_ns = outcome === 'unknown' ? null : overall.done_ns;
  for (const ns of [invoked_ns, completed_ns ?? 0])
    if (!Number.isSafeInteger(ns))
      throw new UserError(
        `operation ${row.operation}, attempt ${row.attempt}: expected its start and end as integers up to 2^53 (nanoseconds since the first request), and found ${ns}`,
      );
  const { op, key, client } = row;
  const isRegister = op === 'read' || op === 'write' || op === 'cas';
  // the fields are listed one by one, because spreading objects takes most of the time of a long history
  return {
    id,
    client: client ?? NO_CLIENT,
    kind: isRegister ? op : 'txn',
    key: isRegister ? key : null,
    argument: argumentOf(row),
    invoked_ns,
    completed_ns,
    outcome,
    result: outcome === 'ok' ? resultOf(row) : null,
    row,
  } as Operation;
}

function argumentOf(row: AttemptRow): unknown {
  if (row.op === 'read') return null;
  if (row.op === 'write') return parseColumn(row, 'argument');
  if (row.op === 'append') return [['append', row.key, parseColumn(row, 'argument')]];
  if (row.op === 'read-list') return [['r', row.key, null]];
  const elements = parseArray(row, 'argument');
  return row.op === 'txn' ? elements : { expect: elements[0], swap: elements[1] };
}

function resultOf(row: AttemptRow): unknown {
  if (row.op === 'write') return null;
  if (row.op === 'cas') return hasSwapped(row);
  if (row.op === 'append') return argumentOf(row);
  if (row.op === 'read-list') return [['r', row.key, parseArray(row, 'result')]];
  return row.op === 'read' ? parseColumn(row, 'result') : parseArray(row, 'result');
}

function hasSwapped(row: AttemptRow): boolean {
  return parseColumn(row, 'result', 'true or false', (value) => typeof value === 'boolean') as boolean;
}

function parseArray(row: AttemptRow, column: 'argument' | 'result'): unknown[] {
  return parseColumn(row, column, 'a JSON array', Array.isArray) as unknown[];
}

function parseColumn(
  row: AttemptRow,
  column: 'argument' | 'result',
  expected = 'JSON',
  isValid: (value: unknown) => boolean = () => true,
): unknown {
  const text = row[column];
  try {
    const value = text === null ? undefined : JSON.parse(text);
    if (value !== undefined && isValid(value)) return value;
  } catch {} // invalid JSON gets the same UserError as a value of the wrong type
  throw new UserError(
    `operation ${row.operation} (${row.op}), attempt ${row.attempt}: expected ${expected} as its ${column}, and found ${JSON.stringify(row[column])}`,
  );
}
