import type { Model } from '../vocabulary/models.js';
import { ANOMALIES, type AnomalyName } from './anomalies.js';
import type { Key, Operation } from './history.js';

/** Chosen to keep a witness readable. If you change it, also change “ten” in the comments and in the data dictionary. */
export const MAX_WITNESS_SIZE = 10;

/** A contradiction in a history, with the operations that show it. */
export interface Conflict<O extends Operation = Operation> {
  readonly name: AnomalyName;
  /** The register or list that has the contradiction; null if it involves several lists. */
  readonly key: Key | null;
  /** The strongest consistency model that allows it. Default: the model that {@link ANOMALIES} gives for its name. */
  readonly allowedBy?: Model;
  readonly explanation: string;
  readonly operations: readonly O[];
}

export type Reporter<O = Operation> = (name: AnomalyName, explanation: string, operations: O[]) => void;

/** Returns a function that adds a conflict of the register or list `key` to `conflicts`. */
export function reporterFor<O extends Operation>(key: Key, conflicts: Conflict<O>[]): Reporter<O> {
  return (name, explanation, operations) => conflicts.push({ name, key, explanation, operations });
}

/** A conflict as a verdict reports it: with a model, and with a limited number of operations. */
export interface Anomaly extends Omit<Conflict, 'operations'> {
  readonly allowedBy: Model;
  /** The smallest set of operations found to prove the anomaly, at most ten, in the order in which they were sent. */
  readonly witness: readonly Operation[];
  /** False if more than ten operations are needed. The witness then has only ten of them. */
  readonly isComplete: boolean;
}

/** Whether a history is strictly serializable, whatever its database promises. `model` is the strongest consistency model that holds. */
export type Verdict =
  | { readonly verdict: 'valid'; readonly model: Model }
  | {
      readonly verdict: 'invalid';
      readonly model: Model;
      /** One anomaly of each name, sorted by `allowedBy`. The weakest model comes first. */
      readonly anomalies: readonly Anomaly[];
    }
  | { readonly verdict: 'unknown'; readonly reason: string };

/** Returns one conflict for each anomaly name: the one with the fewest operations, or the first of several that are equally short. */
export function shortestOfEachName<C extends Conflict>(conflicts: readonly C[]): Iterable<C> {
  const byName = new Map<AnomalyName, C>();
  for (const conflict of conflicts) {
    const other = byName.get(conflict.name);
    if (!other || conflict.operations.length < other.operations.length) byName.set(conflict.name, conflict);
  }
  return byName.values();
}

export function toAnomaly({ operations, ...conflict }: Conflict): Anomaly {
  const witness = operations.toSorted((a, b) => a.invoked_ns - b.invoked_ns);
  return {
    allowedBy: ANOMALIES[conflict.name],
    ...conflict,
    witness: witness.slice(0, MAX_WITNESS_SIZE),
    isComplete: witness.length <= MAX_WITNESS_SIZE,
  };
}
