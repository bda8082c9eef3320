import { addTo } from '../../common/group.js';
import type { StoredValue } from '../history.js';
import type { Effect, KeyHistory } from './key-history.js';

/**
 * The time in which a register must have held a value (Gibbons and Korach 1997). Take all operations that wrote or read the value.
 * - Forward zone: if the first of them to end (at `start`) ended before the last one began (at `end`), the register held the value from
 *   `start` to `end`.
 * - Backward zone: otherwise, `end` comes before `start`. The register need only have held the value at one instant between the two.
 */
export interface Zone {
  readonly value: StoredValue;
  /** Undefined for the register's initial value, which nobody wrote. */
  readonly writer: Effect | undefined;
  /** The reads and successful compare-and-sets that found the value, in the order in which they began. */
  readonly readers: readonly Effect[];
  readonly start: number;
  readonly end: number;
  /** The operations that `start` and `end` come from. */
  readonly firstToEnd: Effect | undefined;
  readonly lastToBegin: Effect | undefined;
}

/** Two values that the register must have held at the same time. */
export interface Overlap {
  /** A forward zone: the register held its value from start to end. */
  readonly outer: Zone;
  /** The zone of another value, which the register must have held at some time during `outer`. */
  readonly inner: Zone;
}

/** Returns the zone of each value. Skips reads that ended before their value was written, because `findConflicts` reports them. */
export function zonesOf(history: KeyHistory): Map<StoredValue, Zone> {
  const writers = new Map<StoredValue, Effect | undefined>([[null, undefined], ...history.writers]);
  const readersByValue = new Map<StoredValue, Effect[]>();
  for (const effect of history.effects) {
    const { readValue, isOptional } = effect;
    if (readValue === undefined || isOptional || !writers.has(readValue)) continue;
    const writer = writers.get(readValue);
    if (writer && effect.end < writer.begin) continue;
    addTo(readersByValue, readValue, effect);
  }
  const zones = new Map<StoredValue, Zone>();
  for (const [value, writer] of writers) {
    const readers = (readersByValue.get(value) ?? []).sort((a, b) => a.begin - b.begin);
    if (writer?.isOptional && readers.length === 0) continue;
    let start = writer?.end ?? Number.NEGATIVE_INFINITY;
    let end = writer?.begin ?? Number.NEGATIVE_INFINITY;
    let [first, last] = [writer, writer];
    for (const effect of readers) {
      if (effect.end < start) [start, first] = [effect.end, effect];
      if (effect.begin >= end) [end, last] = [effect.begin, effect];
    }
    zones.set(value, { value, writer, readers, start, end, firstToEnd: first, lastToBegin: last });
  }
  return zones;
}

/** Finds pairs of zones that contradict each other. If there are none, some order explains all reads and writes. */
export function findOverlaps(zones: Iterable<Zone>): Overlap[] {
  const isForward = ({ start, end }: Zone) => Number(start < end);
  const begin = ({ start, end }: Zone) => Math.min(start, end);
  const pairs: Overlap[] = [];
  let outer: Zone | undefined;
  for (const zone of [...zones].sort((a, b) => begin(a) - begin(b) || isForward(a) - isForward(b))) {
    if (outer && zone.start < outer.end) pairs.push({ outer, inner: zone });
    if (isForward(zone) && (!outer || zone.end > outer.end)) outer = zone;
  }
  // The caller prefers earlier pairs for its report. Pairs of two forward zones come first, because they make the clearest proof.
  return pairs.sort((a, b) => isForward(b.inner) - isForward(a.inner));
}
