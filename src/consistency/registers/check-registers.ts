import { groupBy } from '../../common/group.js';
import { ANOMALIES } from '../anomalies.js';
import type { RegisterOperation, StoredValue } from '../history.js';
import { shrink } from '../shrink.js';
import { type Anomaly, type Conflict, MAX_WITNESS_SIZE, shortestOfEachName, toAnomaly } from '../verdict.js';
import { findConflicts } from './conflicts.js';
import { type Effect, type KeyHistory, keyHistory } from './key-history.js';
import { cpuSeconds, searchOrder } from './search.js';

/** The limit for all searches of a history together. */
const MAX_SEARCH_CPU_S = 60;

/** The limit for each search while a witness is being shrunk. It is low, because shrinking tries many sets of operations. */
const MAX_SHRINK_STEPS = 20_000;

/** Checks that each register is linearizable. Only a register with a compare-and-set or a value written twice needs the slow search. */
export function checkRegisters(operations: readonly RegisterOperation[], maxSteps: number) {
  const allConflicts: Conflict<RegisterOperation>[] = [];
  let orderAnomaly: Anomaly | undefined;
  const undecided: string[] = [];
  const deadlineCpuS = cpuSeconds() + MAX_SEARCH_CPU_S;
  for (const [key, keyOperations] of groupBy(operations, (operation) => operation.key)) {
    const history = keyHistory(key, keyOperations);
    const conflicts = findConflicts(history);
    allConflicts.push(...conflicts);
    if (conflicts.length > 0 || !needsSearch(history)) continue;
    // check the deadline here too, because a search may take all of its steps before it first looks at the clock
    if (cpuSeconds() > deadlineCpuS) {
      undecided.push(`register ${key}: no time was left for its search`);
      continue;
    }
    const search = searchOrder(history.effects, { maxSteps, deadlineCpuS });
    if (search.kind === 'none') orderAnomaly ??= anomalyWithoutOrder(history, search.failedAt);
    if (search.kind === 'unknown')
      undecided.push(`register ${key}: its search was given up after ${search.steps} steps`);
  }
  const anomalies = [...shortestOfEachName(allConflicts)].map((conflict) => {
    const { name, key } = conflict;
    const operations = shrink(conflict.operations, (subset) => {
      const names = findConflicts(keyHistory(key!, subset)).map((other) => other.name);
      // a witness must keep the write of each value that it reads, or it would seem to show an unwritten value
      return names.includes(name) && (name === 'unwritten value' || !names.includes('unwritten value'));
    });
    return toAnomaly({ ...conflict, operations });
  });
  return { anomalies: orderAnomaly ? [...anomalies, orderAnomaly] : anomalies, undecided };
}

function needsSearch(history: KeyHistory): boolean {
  const hasCas = history.effects.some(
    ({ readValue, refusedValue, newValue }) =>
      refusedValue !== undefined || (readValue !== undefined && newValue !== undefined),
  );
  return hasCas || !history.hasUniqueValues;
}

/** Finds a small witness for a failed search: takes more and more of the latest operations until they have no order, then shrinks them. */
function anomalyWithoutOrder({ key, effects }: KeyHistory, failedAt: Effect): Anomaly {
  const latestFirst = effects.filter(({ begin }) => begin <= failedAt.end).sort((a, b) => b.end - a.end);
  const isProof = (subset: readonly Effect[]) => haveNoOrder(subset, effects);
  let size = MAX_WITNESS_SIZE;
  while (size < latestFirst.length && !isProof(latestFirst.slice(0, size))) size *= 2;
  const latest = latestFirst.slice(0, size);
  const proof = isProof(latest) ? shrink(latest, isProof) : latestFirst;
  const operations = proof.slice(0, MAX_WITNESS_SIZE).map(({ operation }) => operation);
  const witness = operations.sort((a, b) => a.invoked_ns - b.invoked_ns);
  // if no small proof was found, the witness can have unrelated operations, so the failed operation alone names the anomaly
  const { name, explanation } = describeWitness(proof === latestFirst ? [failedAt.operation] : witness);
  // Serializability ignores real time, so it allows any such anomaly of plain reads and writes: each write can go right before the reads
  // of its value. With compare-and-set, the strongest model that allows the anomaly depends on its name.
  const hasCas = effects.some(({ operation }) => operation.kind === 'cas');
  const allowedBy = hasCas ? ANOMALIES[name] : 'serializability';
  return { name, explanation, key, allowedBy, witness, isComplete: witness.length === proof.length };
}

/** Whether the operations in `subset` have no valid order, no matter when the rest of `allEffects` write their values. */
function haveNoOrder(subset: readonly Effect[], allEffects: readonly Effect[]): boolean {
  const members = new Set(subset);
  const outsideValues = new Set<StoredValue>();
  for (const effect of allEffects) {
    if (effect.newValue !== undefined && !members.has(effect)) outsideValues.add(effect.newValue);
  }
  const relaxed = subset.flatMap((effect): Effect[] => {
    const value = effect.readValue ?? effect.refusedValue;
    if (!outsideValues.has(value!)) return [effect];
    return effect.newValue === undefined ? [] : [{ ...effect, readValue: undefined }];
  });
  const hasOutsideWrites = outsideValues.size > 0;
  return searchOrder(relaxed, { maxSteps: MAX_SHRINK_STEPS, hasOutsideWrites }).kind === 'none';
}

function describeWitness(witness: readonly RegisterOperation[]): Pick<Anomaly, 'name' | 'explanation'> {
  const swaps = witness.filter(({ kind }) => kind === 'cas');
  if (swaps.some(({ result }) => result === false)) {
    const explanation = 'a compare-and-set was refused although the value that it expected was there';
    return { name: 'stale read', explanation };
  }
  if (swaps.length > 0) {
    const explanation = 'a compare-and-set replaced a value that was no longer there';
    return { name: 'lost update', explanation };
  }
  return { name: 'no order', explanation: 'no order of these operations explains what was read' };
}
