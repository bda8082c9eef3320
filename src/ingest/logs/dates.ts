import { clockChangeOf, DAY_MS } from '../time-zone.js';
import type { Layout, Shift, Unit } from './layout.js';

export const ISO_TIME = /^\d{4}[-/]\d\d?[-/]\d\d?[T ]\d\d?:\d\d/;
export const TIME_OF_DAY = /^\d\d?:\d\d:\d\d([.,]\d+)?$/;

/** A row may have a time that is this much before that of the first row, because rows are written when their requests end. */
const EARLIER_MS = 60_000;

export function zoneOf(time: string | undefined): string | undefined {
  if (time === undefined) return undefined;
  const [, zone = 'none'] = /:\d\d(?:[.,]\d+)? ?(Z|UTC|[-+]\d\d(?::?\d\d)?)(?: [A-Z]+)?$/i.exec(time) ?? [];
  return /^(Z|UTC)$/i.test(zone) ? 'Z' : zone;
}

/** Describes the clock of a file by the time in its first row. */
export function clockOf(first: string | undefined, timeZone?: string): Pick<Layout, 'zone' | 'shifts'> {
  if (first !== undefined && TIME_OF_DAY.test(first)) {
    // times that are much earlier than the first are after midnight
    const fromMs = localMs(`1970-01-01 ${first}`) - DAY_MS / 2;
    return {
      zone: 'day',
      shifts: [
        { fromMs: 0, byMs: DAY_MS },
        { fromMs, byMs: 0 },
      ],
    };
  }
  if (first === undefined || !ISO_TIME.test(first)) return {};
  const zone = zoneOf(first);
  if (zone !== 'none' || !timeZone) return { zone };
  return { zone: timeZone, shifts: shiftsToUtc(timeZone, localMs(first)) };
}

function localMs(time: string): number {
  const [year, month, day, hours, minutes, seconds = 0] = time.split(/\D/).map(Number);
  return Date.UTC(year!, month! - 1, day, hours, minutes, seconds) || 0;
}

/** When clocks are put back, an hour comes twice. Its times are of the second one if they are before the file's first time. */
function shiftsToUtc(zone: string, firstMs: number): Shift[] {
  const { atMs, beforeMs, afterMs } = clockChangeOf(zone, firstMs);
  const [before, after] = [{ byMs: -beforeMs }, { byMs: -afterMs }];
  if (afterMs >= beforeMs)
    return [
      { fromMs: 0, ...before },
      { fromMs: atMs + beforeMs, ...after },
    ];
  return [
    { fromMs: 0, ...before },
    { fromMs: atMs + afterMs, ...after },
    { fromMs: firstMs - EARLIER_MS, ...before },
    { fromMs: atMs + beforeMs, ...after },
  ];
}

/** The unit of a Unix time, by the digits before its point. */
export function unitOfUnixTime(time: string): Unit | undefined {
  const units: Readonly<Record<number, Unit>> = { 10: 's', 13: 'ms', 16: 'us', 19: 'ns' };
  return units[/^(\d+)(\.\d+)?$/.exec(time)?.[1]?.length ?? 0];
}

/** Earlier times, before the year 2001, are on a clock that began with the tool or with its machine. */
export const MIN_UNIX_NS = 10n ** 18n;
