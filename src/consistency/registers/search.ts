import { addTo } from '../../common/group.js';
import type { StoredValue } from '../history.js';
import type { Effect } from './key-history.js';

type SearchResult =
  | { readonly kind: 'order' }
  /** No order explains the operations up to the end of `failedAt`. */
  | { readonly kind: 'none'; readonly failedAt: Effect }
  /** The search was given up, so an order may exist. */
  | { readonly kind: 'unknown'; readonly steps: number };

interface SearchOptions {
  readonly maxSteps: number;
  /** The value of {@link cpuSeconds} at which to give up. Default: never. */
  readonly deadlineCpuS?: number;
  /** Whether operations outside of this search may change the value at any time. */
  readonly hasOutsideWrites?: boolean;
}

/** Returns this process's user CPU time. A wall-clock limit would end searches earlier on a busy machine, and so change verdicts. */
export function cpuSeconds(): number {
  return process.cpuUsage().user / 1e6;
}

/** Stands for all values that no remaining read returns, and no remaining compare-and-set compares with. The search need not tell them apart. */
const UNNEEDED = Symbol('a value that no operation needs');
type RegisterValue = StoredValue | typeof UNNEEDED;

/** A possible value of the register, and the operations in progress that have already taken effect. Each operation has one bit. */
interface SearchState {
  readonly value: RegisterValue;
  /** The required operations that have taken effect. An operation is required if it will get an answer. */
  readonly requiredBits: bigint;
  /** The optional operations that have taken effect. An operation is optional if it gets no answer, as it may never take effect. */
  readonly optionalBits: bigint;
}

/** An operation that has started and not ended. Optional operations never end. */
interface PendingEffect {
  readonly effect: Effect;
  readonly bit: bigint;
}

/**
 * Searches for an order of a register's operations that explains their results and respects real time (Wing and Gong 1993). At the end of
 * each operation, the search keeps every state that is still possible, without duplicates (Lowe 2017). Writes take effect as late as
 * possible, and reads as early as possible. The run time can grow exponentially with the number of concurrent writes whose values are read.
 */
export function searchOrder(effects: readonly Effect[], options: SearchOptions): SearchResult {
  const pending = new Map<Effect, PendingEffect>();
  const demand = trackDemand(effects);
  let states: readonly SearchState[] = [{ value: null, requiredBits: 0n, optionalBits: 0n }];
  let steps = 0;
  let [usedRequired, usedOptional] = [0n, 0n];
  for (const { effect, isEnd } of startsAndEnds(effects)) {
    if (!isEnd) {
      const used = effect.isOptional ? usedOptional : usedRequired;
      const bit = ~used & (used + 1n); // the lowest free bit
      if (effect.isOptional) usedOptional |= bit;
      else usedRequired |= bit;
      const entry = { effect, bit };
      pending.set(effect, entry);
      if (effect.newValue === undefined) states = states.map((state) => applyReads(state, [entry]));
      continue;
    }
    const { bit } = pending.get(effect)!;
    const next = advance(states, bit, [...pending.values()], demand, options);
    steps += next.steps;
    const isOverdue = options.deadlineCpuS !== undefined && cpuSeconds() > options.deadlineCpuS;
    if (steps > options.maxSteps || isOverdue) return { kind: 'unknown', steps };
    if (next.states.length === 0) return { kind: 'none', failedAt: effect };
    states = next.states.map((state) => ({ ...state, requiredBits: state.requiredBits & ~bit }));
    pending.delete(effect);
    demand.release(effect);
    usedRequired &= ~bit;
  }
  return { kind: 'order' };
}

/** Returns the states in which the operation with `bit` has taken effect, trying all useful orders of the pending writes to get there. */
function advance(
  from: readonly SearchState[],
  bit: bigint,
  pending: readonly PendingEffect[],
  demand: ReturnType<typeof trackDemand>,
  { hasOutsideWrites, maxSteps }: SearchOptions,
): { states: SearchState[]; steps: number } {
  if (from.every(({ requiredBits }) => requiredBits & bit)) return { states: [...from], steps: from.length };
  const reads = pending.filter(({ effect }) => effect.newValue === undefined);
  // an optional write only matters if its value is needed, or if it can explain why a compare-and-set was refused
  const writes = pending.filter(
    ({ effect: { newValue: value, isOptional } }) =>
      value !== undefined && (!isOptional || demand.hasRefusedCas || demand.isNeeded(value)),
  );
  const bitsOf = (entries: readonly PendingEffect[]) => entries.reduce((bits, one) => bits | one.bit, 0n);
  // An unconditional write of a value that nobody needs can take effect right before the next unconditional write, which hides it. If a
  // compare-and-set was refused, no write counts as unneeded, because any write may be the reason for the refusal.
  const unneededWrites = writes.filter(({ effect: { isOptional, readValue, newValue: value } }) => {
    const isUnconditional = readValue === undefined;
    return !isOptional && isUnconditional && !demand.hasRefusedCas && !demand.isNeeded(value!);
  });
  const unneededBits = bitsOf(unneededWrites);
  const usefulOptionalBits = bitsOf(writes.filter(({ effect }) => effect.isOptional));
  const isNew = newStateFilter();
  const results: SearchState[] = [];
  // forget optional writes that no longer make a difference
  const queue = from
    .map((state) => ({ ...state, optionalBits: state.optionalBits & usefulOptionalBits }))
    .filter(isNew);
  let steps = 0;
  for (let i = 0; i < queue.length && steps <= maxSteps; i++) {
    const { value, requiredBits, optionalBits } = queue[i]!;
    if (requiredBits & bit) {
      results.push(queue[i]!);
      continue;
    }
    const visit = (next: SearchState) => {
      steps++;
      const after = applyReads(next, reads);
      if (isNew(after)) queue.push(after);
    };
    // Optional writes of unneeded values all lead to the same state, so try only one such write for each `readValue`. That field is the
    // value that a compare-and-set compares with. It is undefined for an unconditional write.
    const triedExpectations = new Set<StoredValue | undefined>();
    for (const { effect, bit: ownBit } of writes) {
      if ((effect.isOptional ? optionalBits : requiredBits) & ownBit || !canApply(effect, value)) continue;
      const nextValue = demand.isNeeded(effect.newValue!) ? effect.newValue! : UNNEEDED;
      if (effect.isOptional && nextValue === UNNEEDED) {
        if (value === UNNEEDED || triedExpectations.has(effect.readValue)) continue;
        triedExpectations.add(effect.readValue);
      }
      const doneBits = effect.readValue === undefined ? requiredBits | unneededBits : requiredBits;
      visit({
        value: nextValue,
        requiredBits: effect.isOptional ? doneBits : doneBits | ownBit,
        optionalBits: effect.isOptional ? optionalBits | ownBit : optionalBits,
      });
    }
    if (hasOutsideWrites && value !== UNNEEDED) visit({ value: UNNEEDED, requiredBits, optionalBits });
  }
  return { states: results, steps: steps + from.length };
}

/** Tracks which values are still needed: those that an operation that has not ended yet reads or expects. */
function trackDemand(effects: readonly Effect[]) {
  const counts = new Map<StoredValue, number>();
  const change = ({ readValue, refusedValue }: Effect, delta: number) => {
    const value = readValue === undefined ? refusedValue : readValue;
    if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + delta);
  };
  for (const effect of effects) change(effect, 1);
  return {
    hasRefusedCas: effects.some(({ refusedValue }) => refusedValue !== undefined),
    isNeeded: (value: StoredValue) => (counts.get(value) ?? 0) > 0,
    release: (effect: Effect) => change(effect, -1),
  };
}

/**
 * Returns a filter that accepts each state once. It also rejects a state that differs from an earlier one only by having used up additional
 * optional writes, because the earlier state can still do everything that such a state can.
 */
function newStateFilter() {
  const byValue = new Map<RegisterValue, Map<bigint, bigint[]>>();
  return ({ value, requiredBits, optionalBits }: SearchState): boolean => {
    const byRequired = byValue.get(value) ?? new Map<bigint, bigint[]>();
    byValue.set(value, byRequired);
    if (byRequired.get(requiredBits)?.some((earlier) => (earlier & ~optionalBits) === 0n)) return false;
    addTo(byRequired, requiredBits, optionalBits);
    return true;
  };
}

function applyReads(state: SearchState, reads: readonly PendingEffect[]): SearchState {
  let { value, requiredBits, optionalBits } = state;
  for (const { effect, bit } of reads) if (canApply(effect, value)) requiredBits |= bit;
  return { value, requiredBits, optionalBits };
}

function canApply({ readValue, refusedValue }: Effect, value: RegisterValue): boolean {
  return (readValue === undefined || readValue === value) && refusedValue !== value;
}

/** Returns the starts and ends of operations, by time. At equal times, starts come first, so that the operations count as concurrent. */
function startsAndEnds(effects: readonly Effect[]): { effect: Effect; isEnd: boolean }[] {
  const begins = effects.map((effect) => ({ effect, isEnd: false, at: effect.begin }));
  const ends = effects
    .filter(({ isOptional }) => !isOptional)
    .map((effect) => ({ effect, isEnd: true, at: effect.end }));
  return [...begins, ...ends].sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd));
}
