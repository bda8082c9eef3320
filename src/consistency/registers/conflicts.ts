import type { AnomalyName } from '../anomalies.js';
import type { RegisterOperation, StoredValue } from '../history.js';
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
    const swaps = readers.filter(({ newValue }) => newValue !== undefined);
    if (swaps.length < 2) continue;
    const explanation = `${JSON.stringify(value)} was there once, and replaced by compare-and-set more than once`;
    report('lost update', explanation, operationsOf([writer, ...swaps.slice(0, 2)]));
  }
  for (const effect of effects) {
    const zone = effect.absentValue === undefined ? undefined : zones.get(effect.absentValue);
    if (!zone || zone.start >= effect.begin || effect.end >= zone.end) continue;
    const explanation = `a compare-and-set that expected ${JSON.stringify(zone.value)} was refused while the register held it`;
    report('stale read', explanation, operationsOf([zone.writer, zone.firstToEnd, effect, zone.lastToBegin]));
  }
  for (const overlap of findOverlaps(zones.values())) conflicts.push(explainOverlap(history, zones, overlap));
  return conflicts;
}

/** Explains an overlap of two zones: an operation found the older value after the newer one had replaced it. */
function explainOverlap(
  { key }: KeyHistory,
  zones: ReadonlyMap<StoredValue, Zone>,
  { outer, inner }: Overlap,
): Conflict<RegisterOperation> {
  // if `inner` is a backward zone, its value counts as the newer one, because the register held the value of `outer` before and after
  const [older, newer] = inner.start >= inner.end || isOlder(outer, inner) ? [outer, inner] : [inner, outer];
  const staleRead = older.lastToBegin!;
  const operations = [older, newer].flatMap((zone) => [zone.writer, zone.firstToEnd, zone.lastToBegin]);
  const conflict = (name: AnomalyName, suffix: string, ...extra: (Effect | undefined)[]) => {
    const explanation = `${JSON.stringify(older.value)} was met after ${JSON.stringify(newer.value)}${suffix}`;
    return { name, key, explanation, operations: operationsOf([...operations, ...extra]) };
  };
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

/** Finds a value newer than that of `older`, whose write began before `staleRead`, and that was read after `staleRead` had ended. */
function findLaterZone(zones: Iterable<Zone>, older: Zone, staleRead: Effect): Zone | undefined {
  for (const zone of zones) {
    if (zone === older || !zone.writer || zone.writer.begin >= staleRead.begin) continue;
    if (isOlder(zone, older)) continue;
    const last = zone.readers.at(-1);
    if (last && last.begin > staleRead.end) return zone;
  }
  return undefined;
}

/**
 * Whether `a` has the older value. If the writes overlap, the value found first counts as older. If neither value was found, the write that
 * was answered first counts as older.
 */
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
