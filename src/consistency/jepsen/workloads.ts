import { UserError } from '../../common/errors.js';
import type { AttemptRow, Key, MicroOp, StoredValue } from '../history.js';
import { type Edn, ednText, excerpt, isCollection, nameOf } from './edn.js';
import type { HistoryEvent } from './events.js';

/** What an operation asked for and got, as in the table `attempts`. */
export type Request = Pick<AttemptRow, 'op' | 'key' | 'argument' | 'result'>;

/** The key in a history that has only one register, and so no keys. */
export const ONLY_REGISTER = 'the register';

const REGISTER_OPS = ['read', 'write', 'cas'];

/** Jepsen's other workloads, by an operation that gives them away. */
const OTHER_WORKLOADS: Readonly<Record<string, string>> = {
  add: 'a set or a counter',
  inc: 'a counter',
  transfer: 'a bank',
  enqueue: 'a queue',
  dequeue: 'a queue',
  drain: 'a queue',
  send: 'a queue',
  poll: 'a queue',
  acquire: 'a lock',
  release: 'a lock',
};

function refusal(path: string, { line }: HistoryEvent, what: string): UserError {
  return new UserError(
    `${path}, line ${line}: ${what}, which cannot be judged here\nExpected registers (:read, :write, :cas) or transactions on lists (:append, :r). Jepsen and elle-cli have checkers for other workloads`,
  );
}

/** Finds the workload of the clients' events, and how to read its operations. @throws UserError unless it has registers or lists */
export function workloadOf(events: readonly HistoryEvent[], path: string) {
  const calls = events.filter(({ type }) => type === 'invoke');
  const isList = calls.some(({ f, value }) => f === 'txn' || isTransaction(value));
  const other = calls.find(({ f, value }) =>
    isList ? !isTransaction(value) && !isEmpty(value) : !REGISTER_OPS.includes(f!),
  );
  if (other) {
    const { f, value } = other;
    const name = f !== undefined && Object.hasOwn(OTHER_WORKLOADS, f) && OTHER_WORKLOADS[f];
    const operation = `${f === undefined ? 'without :f' : `:${f}`} with the value ${excerpt(value)}`;
    throw refusal(path, other, name ? `:${f} belongs to ${name}` : `this is an operation ${operation}`);
  }
  if (isList) {
    for (const call of calls) stepsOf(call, path);
    return { name: 'lists', requestOf: listRequest(path) } as const;
  }
  // jepsen.independent makes each value a pair of a key and the value proper
  const hasKeys = calls.every(({ f, value }) => isPair(value) && (f !== 'cas' || isPair(value[1]!)));
  return { name: 'registers', requestOf: registerRequest(path, hasKeys) } as const;
}

const isPair = (value: Edn): value is Edn[] => Array.isArray(value) && value.length === 2;
const isEmpty = (value: Edn) => Array.isArray(value) && value.length === 0;

function isTransaction(value: Edn): value is Edn[][] {
  const isStep = (step: Edn) => Array.isArray(step) && step.length === 3 && nameOf(step[0]) !== undefined;
  return Array.isArray(value) && value.length > 0 && value.every(isStep);
}

function registerRequest(path: string, hasKeys: boolean) {
  const keyAndValue = (event: HistoryEvent): [Key, Edn] => {
    if (!hasKeys) return [ONLY_REGISTER, event.value];
    if (isPair(event.value)) return [keyOf(event.value[0]!), event.value[1]!];
    throw new UserError(
      `${path}, line ${event.line}: expected [key value], and found ${excerpt(event.value)}`,
    );
  };
  const json = (value: Edn, event: HistoryEvent) => {
    if (!isCollection(value)) return JSON.stringify(storedValue(value));
    throw refusal(path, event, `${excerpt(value)} is no single value, but that of a set, a bank or the like`);
  };
  return (call: HistoryEvent, ok: HistoryEvent | undefined): Request => {
    const [key, value] = keyAndValue(call);
    if (call.f === 'write') return { op: 'write', key, argument: json(value, call), result: null };
    if (call.f === 'read') {
      if (!ok) return { op: 'read', key, argument: null, result: null };
      const [readKey, result] = keyAndValue(ok);
      if (readKey === key) return { op: 'read', key, argument: null, result: json(result, ok) };
      throw new UserError(
        `${path}, line ${ok.line}: expected the key ${key} of line ${call.line}, and found ${readKey}`,
      );
    }
    if (!isPair(value))
      throw new UserError(
        `${path}, line ${call.line}: expected [old new] for :cas, and found ${excerpt(value)}`,
      );
    const argument = `[${value.map((one) => json(one, call)).join(',')}]`;
    return { op: 'cas', key, argument, result: ok ? 'true' : null };
  };
}

function listRequest(path: string) {
  const withoutReads = (steps: MicroOp[]) =>
    JSON.stringify(steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]));
  return (call: HistoryEvent, ok: HistoryEvent | undefined): Request => {
    const [calledSteps, steps] = [stepsOf(call, path), ok && stepsOf(ok, path)];
    const argument = withoutReads(calledSteps);
    if (ok && steps && withoutReads(steps) !== argument)
      throw new UserError(
        `${path}, line ${ok.line}: expected the steps of line ${call.line}, ${excerpt(call.value)}, and found ${excerpt(ok.value)}`,
      );
    if (calledSteps.length !== 1)
      return { op: 'txn', key: null, argument, result: steps ? JSON.stringify(steps) : null };
    // a transaction counts as a write, so a single read gets its own kind
    const [f, key, value] = (steps ?? calledSteps)[0]!;
    if (f === 'append') return { op: 'append', key, argument: JSON.stringify(value), result: null };
    return { op: 'read-list', key, argument: null, result: steps ? JSON.stringify(value) : null };
  };
}

function stepsOf(event: HistoryEvent, path: string): MicroOp[] {
  if (isEmpty(event.value)) return [];
  if (!isTransaction(event.value))
    throw new UserError(
      `${path}, line ${event.line}: expected steps such as [[:append 1 2] [:r 1 nil]], and found ${excerpt(event.value)}`,
    );
  return event.value.map((step): MicroOp => {
    const [f, key, value] = [nameOf(step[0]), keyOf(step[1]!), step[2]!];
    if (f === 'append') return [f, key, storedValue(value)];
    // a read of nil found an empty list
    if (f === 'r' && (value === null || Array.isArray(value)))
      return [f, key, (value ?? []).map(storedValue)];
    const workload = f === 'r' || f === 'w' ? 'transactions on registers (rw-register)' : 'another workload';
    throw refusal(path, event, `the step ${excerpt(step)} belongs to ${workload}`);
  });
}

/** Numbers, strings and nil stay as they are. Any other value is compared by its text, such as `:a`. */
function storedValue(value: Edn): StoredValue {
  if (value === null || typeof value === 'number' || typeof value === 'string') return value;
  return typeof value === 'bigint' && Number.isSafeInteger(Number(value)) ? Number(value) : ednText(value);
}

function keyOf(value: Edn): Key {
  return storedValue(value) ?? 'nil';
}
