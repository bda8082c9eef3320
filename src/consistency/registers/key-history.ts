import { endOf, type Key, mayHaveHappened, type RegisterOperation, type StoredValue } from '../history.js';

/** What an operation does to a register: the value that it found there, and the value that it wrote. */
export interface Effect {
  readonly operation: RegisterOperation;
  readonly begin: number;
  readonly end: number;
  /** The value that the register held. For a read, this is its result. For a compare-and-set that was not refused, the expected value. */
  readonly readValue?: StoredValue;
  /** The value that a refused compare-and-set expected, and that the register therefore did not hold. */
  readonly refusedValue?: StoredValue;
  readonly newValue?: StoredValue;
  /** Whether the operation may have had no effect. */
  readonly isOptional: boolean;
}

export interface KeyHistory {
  readonly key: Key;
  readonly effects: readonly Effect[];
  /** The operation that wrote each value. If several did, this is the last one. */
  readonly writers: ReadonlyMap<StoredValue, Effect>;
  /** Whether every value was written at most once, and null was never written. A register holds null before the first write. */
  readonly hasUniqueValues: boolean;
  /** Writes that failed, and writes that were never sent, by value. */
  readonly failedWrites: ReadonlyMap<StoredValue, RegisterOperation>;
  readonly droppedWrites: ReadonlyMap<StoredValue, RegisterOperation>;
}

export function keyHistory(key: Key, operations: readonly RegisterOperation[]): KeyHistory {
  const failedWrites = new Map<StoredValue, RegisterOperation>();
  const droppedWrites = new Map<StoredValue, RegisterOperation>();
  const effects: Effect[] = [];
  for (const operation of operations) {
    if (mayHaveHappened(operation)) {
      const effect = effectOf(operation);
      if (effect) effects.push(effect);
    } else {
      const value = valueToWrite(operation);
      if (value !== undefined)
        (operation.outcome === 'fail' ? failedWrites : droppedWrites).set(value, operation);
    }
  }
  const relevant = dropUnreadWrites(effects);
  const writes = relevant.filter(({ newValue }) => newValue !== undefined);
  const writers = new Map(writes.map((effect) => [effect.newValue as StoredValue, effect]));
  const hasUniqueValues = writers.size === writes.length && !writers.has(null);
  return { key, effects: relevant, writers, hasUniqueValues, failedWrites, droppedWrites };
}

function valueToWrite(operation: RegisterOperation): StoredValue | undefined {
  if (operation.kind === 'write') return operation.argument;
  return operation.kind === 'cas' ? operation.argument.swap : undefined;
}

function effectOf(operation: RegisterOperation): Effect | undefined {
  const end = endOf(operation);
  const isOptional = end === Number.POSITIVE_INFINITY;
  const base = { operation, begin: operation.invoked_ns, end, isOptional };
  if (operation.kind === 'write') return { ...base, newValue: operation.argument };
  if (operation.kind === 'read') return isOptional ? undefined : { ...base, readValue: operation.result };
  const { expect, swap } = operation.argument;
  if (isOptional || operation.result === null)
    return { ...base, end: Number.POSITIVE_INFINITY, isOptional: true, readValue: expect, newValue: swap };
  return operation.result
    ? { ...base, readValue: expect, newValue: swap }
    : { ...base, refusedValue: expect };
}

/** Drops unanswered writes whose value nobody read. Keeps them all if a compare-and-set was refused, since any may have caused that. */
function dropUnreadWrites(effects: readonly Effect[]): readonly Effect[] {
  if (effects.some(({ refusedValue }) => refusedValue !== undefined)) return effects;
  let remaining = effects;
  for (;;) {
    const readValues = new Set(remaining.map(({ readValue }) => readValue));
    const kept = remaining.filter(({ isOptional, newValue }) => !isOptional || readValues.has(newValue));
    if (kept.length === remaining.length) return kept;
    remaining = kept;
  }
}
