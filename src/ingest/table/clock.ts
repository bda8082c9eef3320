// Finds and reads the clock of a time series.

import { plainName, unitIn } from '../logs/column-names.js';
import { clockOf, ISO_TIME, unitOfUnixTime } from '../logs/dates.js';
import { UNIT_NS, type Unit } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { meaningOf } from '../series/headings.js';
import { DAY_MS } from '../time-zone.js';
import { headingNamed } from '../totals/headings.js';
import { instantSql, shiftedSql } from '../values-sql.js';
import type { Cells, Column } from './cells.js';
import { measureOfSeries, unitOfCells } from './measures.js';
import { Selection, UNIT_LETTERS } from './select.js';

export interface Clock {
  column: Column;
  /** In seconds if the unit is known. NaN for a row without a time. */
  times: number[];
  hasUnit: boolean;
  /** Whether it has dates, times of day or Unix times. */
  isAbsolute: boolean;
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

const NUMERIC_DATE = String.raw`\d\d?[./-]\d\d?[./-]\d{2,4},? `;
const NAMED_DATE = String.raw`[\w ./-]{0,9}(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[\w ,./-]*[ :]`;
const ZONE_AND_YEAR = String.raw`(?: [A-Z]{3,4}| [-+]\d{4})?(?: \d{4})?`;
/** 01/02/2027 may be in January or February, so only the time of day is read of a date that does not begin with its year. */
const LOCAL_TIME = new RegExp(
  String.raw`^(?:${NUMERIC_DATE}|${NAMED_DATE})?(\d\d?:\d\d:\d\d(?:[.,]\d+)?(?:\s?[AaPp][Mm])?)${ZONE_AND_YEAR}$`,
);

const firstTime = ({ cells }: Column): string =>
  cells.find((cell) => /^[-+]?\d/.test(cell) || LOCAL_TIME.test(cell)) ?? '';
const unixUnitOf = (cell: string) =>
  /^[12]/.test(cell) ? unitOfUnixTime(Number(cell.replace(',', '.')).toFixed(0)) : undefined;

/** Whether a column has dates, times of day or Unix times, whatever its heading. */
export function hasInstants(column: Column): boolean {
  const first = firstTime(column);
  const isSize = /size|bytes|count|keys|records|seed/i.test(column.heading) || meaningOf(column.heading);
  return ISO_TIME.test(first) || LOCAL_TIME.test(first) || (!isSize && unixUnitOf(first) !== undefined);
}

/** Returns the columns that may be the clock. A relative one comes first, because times of faults count from its zero. */
export function clocksAmong({ columns }: Cells, told: Told): Column[] {
  const headings = columns.map(({ heading }) => heading);
  const toldName = toldClock(told)?.name;
  if (toldName !== undefined)
    return columns.filter(({ heading }) => heading === headingNamed(headings, toldName));
  const taken = Object.values({ ...told.columns, ...told.totalsColumns })
    .flatMap(({ name }) => name.split('+'))
    .map((name) => headingNamed(headings, name));
  const free = columns.filter(({ heading }) => !taken.includes(heading));
  const isRelative = (column: Column) =>
    clockName(column.heading) === 'clear' && !hasInstants(column) && !meaningOf(column.heading);
  return [...free.filter(isRelative), ...free.filter(hasInstants)];
}

export async function readClock(table: Cells, column: Column, told: Told): Promise<Clock> {
  const selection = new Selection(table, [column, ...table.columns.filter(measureOfSeries)]);
  const cell = selection.clock(column);
  const timesOf = async (sql: string) =>
    (await selection.run(`SELECT (${sql})::DOUBLE FROM cells`, Number.NaN)).columns[0] as number[];
  const first = firstTime(column);
  const ofDates = { column, hasUnit: true, isAbsolute: true };
  if (ISO_TIME.test(first)) {
    const { zone, shifts } = clockOf(first, told.timeZone);
    return {
      ...ofDates,
      zone,
      times: await timesOf(`(${shiftedSql(instantSql(cell), shifts)}) // 1000 / 1e6`),
    };
  }
  if (LOCAL_TIME.test(first)) {
    const date = `'1970-01-01 ' || nullif(regexp_extract(${cell}, '${LOCAL_TIME.source}', 1), '')`;
    return { ...ofDates, zone: 'day', times: acrossMidnight(await timesOf(`${instantSql(date)} / 1e9`)) };
  }
  const unit = toldClock(told)?.unit ?? unixUnitOf(first);
  const unitS = unit ? UNIT_NS[unit] / 1e9 : unitOfHeading(column.heading);
  // a stopwatch writes 1m30s as 01:30
  const duration = `regexp_replace(${cell}, '^(\\d+):(\\d\\d(\\.\\d+)?)$', '\\1m\\2s')`;
  const part = (pattern: string) =>
    `coalesce(TRY_CAST(regexp_extract(${duration}, '${pattern}', 1) AS DOUBLE), 0)`;
  const rest = `${part(`([\\d.]+) ?${UNIT_LETTERS}$`)} * unit_ns(${duration}) / 1e9`;
  const seconds = `3600 * ${part('^(\\d+)h')} + 60 * ${part('(\\d+)m\\d')} + ${rest}`;
  return {
    column,
    times: await timesOf(
      `coalesce(${selection.number(`nullif(${cell}, 'inf')`)} * ${unitS ?? 1}, ${seconds})`,
    ),
    hasUnit: unitS !== undefined || unitOfCells(column) !== undefined || first.includes(':'),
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

/** Each time is on the day that brings it nearest to the row before. */
function acrossMidnight(times: readonly number[]): number[] {
  const dayS = DAY_MS / 1000;
  let previous: number | undefined;
  return times.map((time) => {
    if (Number.isNaN(time)) return time;
    previous = time + Math.round(((previous ?? time) - time) / dayS) * dayS;
    return previous;
  });
}
