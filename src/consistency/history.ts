import type { Row } from '../dataset/schema.js';
import type { ATTEMPT_OUTCOMES, ClientOp } from '../vocabulary/attempts.js';

export type Key = string | number;

/** The value of a register, or an element of a list. Null means that nothing was written yet. */
export type StoredValue = string | number | null;

/** How an operation ended. If the outcome is `unknown`, the operation may take effect at any time after it was sent, or never. */
export type Outcome = keyof typeof ATTEMPT_OUTCOMES;

type TimeColumn = 'intended_ns' | 'sent_ns' | 'done_ns';

/** The columns of `attempts` that the checker needs. Times are ns since the first request of the run. */
export interface AttemptRow
  extends Omit<Row<'attempts'>, 'run_id' | 'reason' | 'final' | 'outcome' | 'op' | 'key' | TimeColumn> {
  readonly op: ClientOp;
  readonly key: Key | null;
  readonly outcome: Outcome;
  readonly intended_ns: number;
  readonly sent_ns: number | null;
  readonly done_ns: number | null;
}

/** One append or read within a transaction on lists, in Elle's notation. The list of a read is null until the answer arrives. */
export type MicroOp =
  readonly ['append', Key, StoredValue] | readonly ['r', Key, readonly StoredValue[] | null];

/** A request with all its attempts or, if attempts are judged separately, a single attempt. */
interface BaseOperation<Kind, KeyType, Argument, Result> {
  /** Unique in the history. */
  readonly id: number | string;
  /** The worker that sent the operation. After a timeout, the operation may still take effect during the worker's next one. */
  readonly client: number;
  readonly kind: Kind;
  readonly key: KeyType;
  readonly argument: Argument;
  /** Meaningless unless the outcome is ok. */
  readonly result: Result;
  /** When it was first sent, in ns since the run's first request (exact up to 2^53 ns, 104 days). */
  readonly invoked_ns: number;
  /** When its last attempt ended, on the same clock; null if the outcome is unknown or no end was recorded. */
  readonly completed_ns: number | null;
  readonly outcome: Outcome;
  /** The attempt that succeeded, or else the last one. Simulated operations have none. */
  readonly row?: AttemptRow;
}

type Read = BaseOperation<'read', Key, null, StoredValue>;
type Write = BaseOperation<'write', Key, StoredValue, null>;
/** A compare-and-set: sets a register to `swap` if it holds `expect`. The result says whether it did. */
type Cas = BaseOperation<'cas', Key, Readonly<Record<'expect' | 'swap', StoredValue>>, boolean | null>;
/** A transaction that appends to lists, reads lists, or both. The result repeats the argument, with the lists that were read. */
export type ListOperation = BaseOperation<'txn', null, readonly MicroOp[], readonly MicroOp[] | null>;

export type RegisterOperation = Read | Write | Cas;
export type Operation = RegisterOperation | ListOperation;

/** What the clients did and saw in one run, unsorted. A register and a list are different objects, even with equal keys. */
export type History = readonly Operation[];

export function isRegisterOperation(operation: Operation): operation is RegisterOperation {
  return operation.kind !== 'txn';
}

export function mayHaveHappened({ outcome }: Pick<Operation, 'outcome'>): boolean {
  return outcome === 'ok' || outcome === 'unknown';
}

/** Returns when a successful operation ended, in ns. For any other outcome, returns infinity: no later operation has to see its effect. */
export function endOf({ outcome, completed_ns }: Operation): number {
  return outcome === 'ok' && completed_ns !== null ? completed_ns : Number.POSITIVE_INFINITY;
}
