import { counted } from '../../common/counted.js';
import { textTable } from '../../common/table.js';
import type { Model } from '../../vocabulary/models.js';
import { judgeRun, type RunVerdict } from '../judge.js';
import { ednText } from './edn.js';
import type { JepsenHistory, JepsenOperation } from './read-history.js';
import { ONLY_REGISTER } from './workloads.js';

/** A history may have all its operations on one register, so its search gets ten times the steps of a register of a run. */
const MAX_STEPS = 10_000_000;

export function judgeHistory({ operations }: JepsenHistory, expected?: Model): RunVerdict {
  const rows = operations.map(({ row }) => row);
  const verdict = judgeRun(rows, { expected, maxSteps: MAX_STEPS });
  return { ...verdict, reason: verdict.reason?.replace(`register ${ONLY_REGISTER}`, ONLY_REGISTER) ?? null };
}

/** Says what was judged, such as `40 operations on 1 register: 36 ok, 3 failed, 1 unknown`. */
export function describeHistory({ operations, workload }: JepsenHistory): string {
  const count = (outcome: string) =>
    operations.filter(({ row }) => row.outcome === outcome).length.toLocaleString('en-US');
  const keyCount = new Set(operations.map(({ row }) => row.key)).size;
  const objects = workload === 'lists' ? 'lists' : counted(keyCount, 'register');
  return `${counted(operations.length, 'operation')} on ${objects}: ${count('ok')} ok, ${count('fail')} failed, ${count('unknown')} unknown`;
}

/** Formats the operations that prove a verdict as the file has them. The first two columns locate the call and its end. */
export function witnessTable(history: JepsenHistory, { witness }: RunVerdict): string {
  const { operations, numbering, numberOf, hasTimes } = history;
  const numbers = new Set(witness.map(({ operation }) => Number(operation)));
  const toRow = ({ call, end, row }: JepsenOperation) => ({
    [numbering]: row.operation,
    end: end && numberOf(end),
    process: row.client,
    type: end && `:${end.type}`,
    f: `:${call.f ?? 'txn'}`,
    value: shortenLists(
      ednText((end?.type === 'ok' && row.op !== 'write' && row.op !== 'cas' ? end : call).value),
    ),
    ...(hasTimes && { call_ms: Number(call.time) / 1e6, end_ms: end && Number(end.time) / 1e6 }),
  });
  const rows = operations.filter(({ row }) => numbers.has(row.operation)).map(toRow);
  return rows.length === 0 ? '' : textTable<Record<string, unknown>>(Object.keys(rows[0]!), rows);
}

/** Keeps the last eight elements of a long list, because that is where two reads of a list differ. */
function shortenLists(text: string): string {
  return text.replace(/\[([^[\]"]+)\]/g, (list, inner: string) => {
    const elements = inner.split(' ');
    return elements.length > 9 ? `[… ${elements.slice(-8).join(' ')}]` : list;
  });
}
