// Reads a column as the clock of a time series.

import { plainName, unitIn } from '../logs/column-names.js';
import { clockOf, ISO_TIME, unitOfUnixTime } from '../logs/dates.js';
import { UNIT_NS, type Unit } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { DAY_MS } from '../time-zone.js';
import type { Column } from './cells.js';
import { at, examplesIn, unitOfCell } from './numbers.js';

export interface ClockColumn extends Column {
  /** In seconds if the unit is known. NaN for a row without a time. */
  times: Float64Array;
  hasUnit: boolean;
  /** Whether it has dates, times of day or Unix times. */
  isAbsolute: boolean;
  /** As in `Clock`. */
  zone?: string;
}

export const toldClock = ({ columns, totalsColumns }: Told): { name: string; unit?: Unit } | undefined =>
  totalsColumns?.['time'] ?? columns.start ?? columns.end;

const TIME_WORD =
  /^(t|ts|time|times?tamp|date|datetime|secs?|seconds?|minutes?|elapsed|unix|unixtime|clock|uptime)$/;
const VAGUE_WORD = /^(interval|window|bucket|bin|tick|epoch|offset|start|end|s|ms|millis|milliseconds)$/;
const QUALIFIER = /^(rel|relative|wall|since|from|in|at|utc|stamp|min|[mun]s(ec)?|micros|nanos)$/;
const NO_CLOCK = /(^|_)(per|latency|response|think|delay|timeout|duration|run_time|total)(_|$)/;

/** Whether a heading names a clock. A vague one, such as `interval_ms`, may also be a parameter. */
export function clockName(heading: string): 'clear' | 'vague' | undefined {
  const name = plainName(heading);
  if (NO_CLOCK.test(name)) return undefined;
  const words = name.split('_');
  const isAllKnown = words.every((word) =>
    [TIME_WORD, VAGUE_WORD, QUALIFIER].some((list) => list.test(word)),
  );
  const stem = unitIn(heading) && !/^secs?$/.test(name) ? words.slice(0, -1) : words;
  const has = (pattern: RegExp) => stem.some((word) => pattern.test(word));
  if (isAllKnown && has(/^(start|end)$/)) return 'clear';
  if (has(TIME_WORD) && has(/^(since|rel|relative)$/)) return 'clear';
  if (has(TIME_WORD)) return isAllKnown && !has(/^(interval|window|offset)$/) ? 'clear' : 'vague';
  return isAllKnown && words.some((word) => VAGUE_WORD.test(word)) ? 'vague' : undefined;
}

/** 01/02/2027 may be in January or February, so only the time of day is read of such a date. */
const LOCAL_TIME = /^(?:\d\d?[./-]\d\d?[./-]\d{2,4},? )?(\d\d?:\d\d:\d\d(?:[.,]\d+)?\s?(?:[AP]M)?)$/i;
const isDate = (cell: string): boolean => ISO_TIME.test(cell) || LOCAL_TIME.test(cell);
const numberOf = (cell: string): number => Number(cell.replace(',', '.') || Number.NaN);

function unixUnitOf(cell: string): Unit | undefined {
  return /^[12]/.test(cell) ? unitOfUnixTime(numberOf(cell).toFixed(0)) : undefined;
}

export const isInstant = (cell = ''): boolean => isDate(cell) || unixUnitOf(cell) !== undefined;

export function readClock(column: Column, told: Told): ClockColumn {
  const first = examplesIn(column).find((cell) => /^[-+]?\d/.test(cell)) ?? '';
  if (isDate(first))
    return { ...column, ...datesIn(column.cells, first, told.timeZone), hasUnit: true, isAbsolute: true };
  const unit = toldClock(told)?.unit ?? unixUnitOf(first);
  const unitS = unit ? UNIT_NS[unit] / 1e9 : unitOfHeading(column.heading);
  const isStopwatch = /^0?0:\d\d/.test(first);
  const times = Float64Array.from(column.cells, (cell) => {
    if (isStopwatch) return durationIn(`${cell.replace(':', 'm')}s`);
    const number = numberOf(cell);
    return Number.isFinite(number) ? number * (unitS ?? 1) : durationIn(cell);
  });
  return {
    ...column,
    times,
    hasUnit: unitS !== undefined || unitOfCell(first) !== undefined,
    isAbsolute: unit !== undefined && unit === unixUnitOf(first),
    zone: told.timeZone,
  };
}

/** In seconds. */
function unitOfHeading(heading: string): number | undefined {
  const words = plainName(heading).split('_');
  if (words.some((word) => /^min(ute)?s?$/.test(word))) return 60;
  const unit = words.map((word) => unitIn(`a_${word}`)).findLast(Boolean);
  return unit && UNIT_NS[unit] / 1e9;
}

/** Reads `500ms`, `12 s` or `1m30s` as seconds. */
function durationIn(cell: string): number {
  const [, hours = 0, minutes = 0, rest] = /^(?:(\d+)h)?(?:(\d+)m)?([\d.]+) ?\p{L}+$/u.exec(cell) ?? [];
  const unit = unitOfCell(cell);
  return unit
    ? Number(hours) * 3600 + Number(minutes) * 60 + (Number(rest) * UNIT_NS[unit]) / 1e9
    : Number.NaN;
}

function datesIn(
  cells: readonly string[],
  first: string,
  timeZone?: string,
): Pick<ClockColumn, 'times' | 'zone'> {
  if (!ISO_TIME.test(first)) return { zone: 'day', times: timesOfDayIn(cells) };
  const { zone, shifts = [] } = clockOf(first, timeZone);
  let ms = Number.NaN;
  const times = Float64Array.from(cells, (cell, row) => {
    if (cell !== cells[row - 1]) ms = millisecondsOf(cell);
    return (ms + (shifts.findLast(({ fromMs }) => ms >= fromMs)?.byMs ?? 0)) / 1000;
  });
  return { zone, times };
}

/** Each time is on the day that brings it nearest to the row before. */
function timesOfDayIn(cells: readonly string[]): Float64Array {
  let previous: number | undefined;
  return Float64Array.from(cells, (cell) => {
    const ms = millisecondsOf(`1970-01-01 ${LOCAL_TIME.exec(cell)?.[1]}`);
    if (Number.isNaN(ms)) return ms;
    previous = ms + Math.round(((previous ?? ms) - ms) / DAY_MS) * DAY_MS;
    return previous / 1000;
  });
}

const DATE = /^(\d{4})\D(\d+)\D(\d+)\D(\d+):(\d+)(?::(\d+(?:[.,]\d+)?))? ?(?:([-+]\d\d):?(\d\d)?)?/;

/** A date without a zone is read as UTC. */
function millisecondsOf(cell: string): number {
  const match = DATE.exec(cell);
  if (!match) return Number.NaN;
  const parts = match.slice(1).map((part = '0') => numberOf(part));
  const offsetMinutes = at(parts, 6) * 60 + Math.sign(at(parts, 6)) * at(parts, 7);
  const [, half] = /\d\s?([AP])\.?M\b/i.exec(cell) ?? [];
  const hours = half ? (at(parts, 3) % 12) + (/p/i.test(half) ? 12 : 0) : parts[3];
  const minuteMs = Date.UTC(at(parts, 0), at(parts, 1) - 1, parts[2], hours, at(parts, 4) - offsetMinutes);
  return minuteMs + at(parts, 5) * 1000;
}
