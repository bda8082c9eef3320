import type { AnomalyName } from '../anomalies.js';
import type { Key, RegisterOperation, StoredValue } from '../history.js';
import { type Conflict, reporterFor } from '../verdict.js';
import type { Effect, KeyHistory } from './key-history.js';
import { findOverlaps, type Overlap, type Zone, zonesOf } from './zones.js';

/** Returns the contradictions of a register that can be found without a search. */
export function findConflicts(history: KeyHistory): Conflict<RegisterOperation>[] {
  const { key, effects, writers, failedWrites, droppedWrites } = history;
  const conflicts: Conflict<RegisterOperation>[] = [];
  const report = reporterFor(key, conflicts);

  for (const { operation, readValue = null, isOptional } of effects) {
    if (readValue === null || isOptional || writers.has(readValue)) continue;
    const [failed, dropped] = [failedWrites.get(readValue), droppedWrites.get(readValue)];
    const read = `${JSON.stringify(readValue)} was read, but`;
    if (failed) report('aborted read', `${read} its write had failed`, [failed, operation]);
    else if (dropped) report('unwritten value', `${read} its write was never sent`, [dropped, operation]);
    else report('unwritten value', `${read} nobody wrote it`, [operation]);
  }
  if (!history.hasUniqueValues) return conflicts;

  const zones = zonesOf(history);
  for (const { operation, readValue, isOptional, end } of effects) {
    const writer = readValue === undefined ? undefined : writers.get(readValue);
    if (!writer || isOptional || end >= writer.begin) continue;
    const explanation = `${JSON.stringify(readValue!)} was read before its write was sent`;
    report('read before write', explanation, [operation, writer.operation]);
  }
  for (const { value, writer, readers } of zones.values()) {
    // the value was written only once, so at most one compare-and-set can have replaced it
    const swaps = readers.filter(({ newValue }) => newValue !== undefined);
    if (swaps.length < 2) continue;
    const explanation = `${JSON.stringify(value)} was there once, and replaced by compare-and-set more than once`;
    report('lost update', explanation, operationsOf([writer, ...swaps.slice(0, 2)]));
  }
  for (const effect of effects) {
    const zone = effect.refusedValue === undefined ? undefined : zones.get(effect.refusedValue);
    if (!zone || zone.start >= effect.begin || effect.end >= zone.end) continue;
    const explanation = `a compare-and-set that expected ${JSON.stringify(zone.value)} was refused while the register held it`;
    report('stale read', explanation, operationsOf([zone.writer, zone.firstToEnd, effect, zone.lastToBegin]));
  }
  for (const overlap of findOverlaps(zones.values())) conflicts.push(explainOverlap(key, zones, overlap));
  return conflicts;
}

/**
 * Describes the anomaly behind two overlapping zones. A zone is the time in which the register must have held a value, so an overlap means
 * that an operation saw the older value after the newer one had replaced it. The explanations say “met” for “seen by a read or a
 * compare-and-set”. Datasets store the explanations, so their wording must not change.
 */
function explainOverlap(key: Key, zones: ReadonlyMap<StoredValue, Zone>, { outer, inner }: Overlap) {
  // A zone with `start >= end` means that the register need only have held the value for one moment. If the inner zone is of this kind,
  // the register held the outer value both before and after that moment, so the outer value counts as the older one.
  const [older, newer] = inner.start >= inner.end || isOlder(outer, inner) ? [outer, inner] : [inner, outer];
  const staleRead = older.lastToBegin!;
  const operations = [older, newer].flatMap((zone) => [zone.writer, zone.firstToEnd, zone.lastToBegin]);
  const conflict = (name: AnomalyName, suffix: string, ...extra: (Effect | undefined)[]) => {
    const explanation = `${JSON.stringify(older.value)} was met after ${JSON.stringify(newer.value)}${suffix}`;
    return { name, key, explanation, operations: operationsOf([...operations, ...extra]) };
  };
  // the compare-and-set replaced the older value
  if (staleRead.newValue !== undefined)
    return conflict('lost update', ', the newer value, and was replaced by compare-and-set');
  const laterZone = findLaterZone(zones.values(), older, staleRead);
  if (laterZone) {
    const writer = laterZone.value === newer.value ? undefined : laterZone.writer;
    return conflict('stale read', ', and then a newer value again', writer, laterZone.readers.at(-1));
  }
  if (newer.readers.length > 0)
    return conflict('resurrected write', ', the newer value, which was not met again');
  return conflict('lost write', ' had been confirmed, and no read ever returned the newer value');
}

/** Finds a value newer than that of `older`, whose write began before `staleRead` began, and which was read after `staleRead` ended. */
function findLaterZone(zones: Iterable<Zone>, older: Zone, staleRead: Effect): Zone | undefined {
  for (const zone of zones) {
    if (zone === older || !zone.writer || zone.writer.begin >= staleRead.begin) continue;
    if (isOlder(zone, older)) continue;
    const last = zone.readers.at(-1);
    if (last && last.begin > staleRead.end) return zone;
  }
  return undefined;
}

/** Whether `a` has the older value. If the writes overlap, the value that was read first is older, or else the one acknowledged first. */
function isOlder(a: Zone, b: Zone): boolean {
  if (!a.writer || !b.writer) return !a.writer;
  if (a.writer.end < b.writer.begin) return true;
  if (b.writer.end < a.writer.begin) return false;
  const [endA, endB] = [firstReadEnd(a), firstReadEnd(b)];
  return endA === endB ? a.start < b.start : endA < endB;
}

function firstReadEnd({ readers }: Zone): number {
  return readers.reduce((min, { end }) => Math.min(min, end), Number.POSITIVE_INFINITY);
}

function operationsOf(effects: readonly (Effect | undefined)[]): RegisterOperation[] {
  return [...new Set(effects.flatMap((effect) => effect?.operation ?? []))];
}
