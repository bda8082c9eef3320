import type { Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { convertInstants, toUnixMs } from '../common/instants.js';
import { type Content, contentOf, fromContent, valuesOf } from './cells.js';
import { isSeries } from './labels.js';
import { checkOptions } from './options.js';
import { type Danfo, isDigits, normalizeColumn } from './values.js';

/** Like `toUnixMs`, but also reads a text with a year in another form, such as `May 1, 2026`, as danfojs documents. */
function parseTime(value: unknown): number {
  // as a number, the last nanosecond of a second would be rounded up to the next second
  const time = toUnixMs(isDigits(value) ? (value as string).slice(0, 16) : value);
  const hasYear = typeof value === 'string' && /\D\d{4}\b|^\d{4}\//.test(value);
  return Number.isNaN(time) && hasYear
    ? Date.parse(/GMT|UTC|:\d\d ?[+-]/.test(value) ? value : `${value} UTC`)
    : time;
}

const namesOf = (options: Intl.DateTimeFormatOptions) => {
  const names: string[] = [];
  return (date: Date, i: number) =>
    (names[i] ??= date.toLocaleString('en-US', { ...options, timeZone: 'UTC' }));
};
const [monthName, dayName] = [namesOf({ month: 'long' }), namesOf({ weekday: 'long' })];

/** What `.dt` gives, in UTC. As in pandas, January is 1 and Monday is 0. */
const PARTS: Readonly<Record<string, (date: Date) => unknown>> = {
  year: (date) => date.getUTCFullYear(),
  month: (date) => date.getUTCMonth() + 1,
  monthName: (date) => monthName(date, date.getUTCMonth()),
  dayOfMonth: (date) => date.getUTCDate(),
  dayOfWeek: (date) => (date.getUTCDay() + 6) % 7,
  dayOfWeekName: (date) => dayName(date, date.getUTCDay()),
  hours: (date) => date.getUTCHours(),
  minutes: (date) => date.getUTCMinutes(),
  seconds: (date) => date.getUTCSeconds(),
  date: (date) => date.toISOString().slice(0, 10),
};

/** Returns the class of `.dt`. Unlike that of danfojs, its results keep the labels of the rows. */
export function createDt({ Series }: Danfo): Danfo['Dt'] {
  function Dt(data: Series | readonly unknown[]) {
    const times = convertInstants(isSeries(data) ? valuesOf(data) : data, parseTime);
    const { index, keys }: Partial<Content> = isSeries(data) ? contentOf(data) : {};
    const methodOf = (part: (date: Date) => unknown) => () => {
      const values = times.map((ms) => (Number.isNaN(ms) ? null : part(new Date(Math.floor(ms)))));
      return fromContent(Series, { cells: [normalizeColumn(values)], index, keys });
    };
    return Object.fromEntries(Object.entries(PARTS).map(([name, part]) => [name, methodOf(part)]));
  }
  return Dt as unknown as Danfo['Dt'];
}

const DATE_FIELDS = { Y: 'FullYear', M: 'Month', D: 'Date', H: 'Hours', m: 'Minutes', s: 'Seconds' } as const;

/** Returns evenly spaced times in UTC. danfojs returns local times, and too few if the range crosses into a new month, day or hour. */
export const dateRange: Danfo['dateRange'] = (options) => {
  checkOptions('dateRange', options, ['start', 'end', 'period', 'offset', 'freq']);
  const { start, end, period = 1, offset = 1, freq = 'D' } = options;
  const [, stepSize = offset, unit] = /^(\d+)?([YMDHms])$/.exec(freq) ?? [];
  const first = new Date(parseTime(start ?? end));
  const last = new Date(parseTime(end ?? start));
  if (!unit || !(Number(stepSize) >= 1) || Number.isNaN(first.getTime() + last.getTime()))
    throw new UserError(
      `dateRange: expected a start or an end such as 2026-05-01, and a freq of Y, M, D, H, m or s, such as 10s; received ${start ?? end} and ${freq}`,
    );
  const field = DATE_FIELDS[unit as keyof typeof DATE_FIELDS];
  const dateAt = (i: number) => {
    const date = new Date(first);
    date[`setUTC${field}`](date[`getUTC${field}`]() + i * Number(stepSize));
    // if the month is too short, takes its last day: one month after January 31 is the end of February
    if ('YM'.includes(unit) && date.getUTCDate() < first.getUTCDate()) date.setUTCDate(0);
    return date;
  };
  const dates: Date[] = [];
  if (start && end) for (let date = first; date <= last; date = dateAt(dates.length)) dates.push(date);
  else for (let i = 0; i < period; i++) dates.push(dateAt(start ? i : i + 1 - period));
  return dates.map((date) => date.toLocaleString('en-US', { timeZone: 'UTC' }));
};
