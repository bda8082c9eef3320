import type { Key, MicroOp } from '../../consistency/history.js';
import { ednText } from '../../consistency/jepsen/edn.js';
import type { JepsenHistory } from '../../consistency/jepsen/read-history.js';
import { ONLY_REGISTER } from '../../consistency/jepsen/workloads.js';
import type { Row } from '../../dataset/schema.js';

const REASONS = { ok: null, fail: 'refused', unknown: 'lost', dropped: null } as const;
const MAX_INTEGER = 2 ** 31 - 1;
const MAX_KEYS_IN_NOTE = 10;

/** Returns the operations of a history as rows of `attempts`. A history has no date, so its first call gets the Unix time 0. */
export function attemptsOf({ operations }: JepsenHistory, run_id: string) {
  const stepsIn = (json: string): MicroOp[] => JSON.parse(json);
  const keys = new Set(
    operations.flatMap(({ row }) =>
      row.op === 'txn' ? stepsIn(row.argument!).map(([, key]) => key) : row.key!,
    ),
  );
  // the column `key` holds integers, so any other keys are numbered
  const keepsKeys = [...keys].every(
    (key) => Number.isInteger(key) && Number(key) >= 0 && Number(key) <= MAX_INTEGER,
  );
  const numbers = new Map([...keys].map((key, i): [Key, number] => [key, keepsKeys ? Number(key) : i]));
  const withNumbers = (op: string, json: string | null) =>
    op !== 'txn' || keepsKeys || json === null
      ? json
      : JSON.stringify(stepsIn(json).map(([f, key, value]) => [f, numbers.get(key), value]));
  const rows = operations.map(
    ({ row, end }): Row<'attempts'> => ({
      run_id,
      operation: row.operation,
      attempt: 1,
      client: row.client,
      op: row.op,
      key: row.key === null ? null : numbers.get(row.key)!,
      argument: withNumbers(row.op, row.argument),
      result: withNumbers(row.op, row.result),
      intended_ns: BigInt(row.intended_ns),
      sent_ns: BigInt(row.intended_ns),
      // `:info` is when the client gave up, and no answer
      done_ns: row.outcome === 'unknown' ? null : BigInt(row.done_ns!),
      outcome: row.outcome,
      reason: REASONS[row.outcome],
      // the checker takes “no such table: ” for a read, which holds only for this project's client
      error:
        row.outcome === 'ok' || !end?.error
          ? null
          : ednText(end.error).replaceAll('no such table: ', 'no such table '),
      node: null,
      final: true,
    }),
  );
  const legend = [...numbers].slice(0, MAX_KEYS_IN_NOTE).map(([key, number]) => `${key} is ${number}`);
  const note = `its keys are numbered in the order of their first use: ${legend.join(', ')}${keys.size > MAX_KEYS_IN_NOTE ? ', …' : ''}`;
  return { rows, notes: keepsKeys || keys.has(ONLY_REGISTER) ? [] : [note] };
}
