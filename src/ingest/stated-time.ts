import { UserError } from '../common/errors.js';
import { DAY_MS, offsetMs } from './time-zone.js';

/** A time as the user gave it: seconds, a time of day, or an ISO or Unix time. `place` names the option or the cell. */
export interface StatedTime {
  text: string;
  place: string;
}

/** A time for each fault. The last fault may lack its lift. */
export interface StatedTimes {
  inject?: readonly StatedTime[];
  lift?: readonly StatedTime[];
  /** The same options as the times of one fault, if they can also be read so: 10,25 may be 10.25. */
  asOneFault?: StatedTimes & { hasComma: boolean };
  /** Beside a query, the options are on the clock of its columns. */
  areOnFileClock?: boolean;
}

/** The clock of a run's files. */
export interface Clock {
  /** When the load began, as the dataset has it. */
  startNs: bigint;
  /** When the load began, as its files have it. */
  zeroNs: bigint;
  isUnix: boolean;
  /**
   * The zone of the files' dates: an offset such as `+01:00`, a name such as `Europe/Berlin`, `none` if they have no zone, or `day` if they
   * are only times of day. Undefined if the files have numbers, and no zone was told.
   */
  zone?: string;
}

const SECONDS = /^(\d+(?:\.\d+)?) ?(ms|s|min)?$/;
const UNIT_S: Readonly<Record<string, number>> = { ms: 0.001, s: 1, min: 60 };
const CLOCK_TIME =
  /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)? ?(Z|UTC|[-+]\d\d(?::?\d\d)?)?$/i;
/** A larger number is Unix time. */
const MIN_UNIX_S = 1e9;

/**
 * Reads one time or a list. Semicolons always separate times. In an option so do commas, unless the text can only be one time with a
 * decimal comma, such as 12,5. @throws UserError if a text has none of the forms of a time
 */
export function statedTimes(
  given: string | number | readonly (string | number)[],
  place: string,
): StatedTime[] {
  const text = [given].flat().join(';').trim().replaceAll(GIVEN_AGAIN, ';');
  const [, whole, rest] = /^([^,]+),(\d+(?: ?(?:ms|s|min))?)$/.exec(text) ?? [];
  const isRising = /^[1-9]/.test(rest ?? '') && Number.parseInt(rest!, 10) > Number(whole);
  const hasList =
    place.startsWith('--') && !text.includes(';') && (!whole || whole.includes('.') || isRising);
  return text.split(hasList ? ',' : ';').map((one) => statedTime(one, place));
}

/** Stands between the values of an option that was given several times. */
export const GIVEN_AGAIN = '\n';

/** Reads an option as one time: a comma is a decimal one, and of several values the last counts. Undefined if it can only be a list. */
export function asOneTime(given: unknown, place: string): StatedTime[] | undefined {
  if (Array.isArray(given)) return undefined;
  const text = withPoint(String(given).split(GIVEN_AGAIN).at(-1) ?? '');
  return isTime(text) ? [{ text, place }] : undefined;
}

const withPoint = (text: string): string => text.trim().replace(',', '.');
const isTime = (text: string): boolean => SECONDS.test(text) || CLOCK_TIME.test(text);

function statedTime(given: string, place: string): StatedTime {
  const text = withPoint(given);
  if (isTime(text)) return { text, place };
  throw new UserError(
    `${place}: expected seconds after the start of the load such as 12.5, a time of day such as 14:03:10 or 14:03:10+01:00, an ISO time, or Unix time in seconds, received ${JSON.stringify(given)}`,
  );
}

const numberIn = ({ text }: StatedTime): number => {
  const [, amount, unit = 's'] = SECONDS.exec(text) ?? [];
  return Number(amount) * UNIT_S[unit]!;
};

/**
 * Returns where the small numbers among the times count from, in seconds before the start of the load. They all count from that start,
 * unless they only fit the clock of the files, or are meant to be on it. A clock that began long before the load is not meant.
 */
export function originOf(
  times: readonly StatedTime[],
  durationS: number,
  { zeroNs, isUnix }: Clock,
  areOnFileClock = false,
): number {
  const numbers = times.map(numberIn).filter((s) => s < MIN_UNIX_S);
  const fitsFrom = (zeroS: number) => numbers.every((s) => s >= zeroS && s < zeroS + durationS + 1);
  const zeroS = isUnix ? 0 : zeroSOf(zeroNs);
  if (areOnFileClock && (zeroS < durationS || fitsFrom(zeroS))) return zeroS;
  return !fitsFrom(0) && fitsFrom(zeroS) ? zeroS : 0;
}

const zeroSOf = (zeroNs: bigint): number => Number(zeroNs / 1000n) / 1e6;

/** Returns a time in seconds after the start of the load. @throws UserError if it is before the load, or more than `graceS` after it */
export function secondsOf(
  time: StatedTime,
  { row, folder }: { row: { duration_s: number }; folder: string },
  clock: Clock & { originS: number },
  graceS: number,
): number {
  const number = numberIn(time);
  const readings = Number.isNaN(number)
    ? clockReadings(time, clock)
    : [number - (number < MIN_UNIX_S ? clock.originS : zeroSOf(clock.zeroNs))];
  const seconds = readings
    .map((s) => Math.round(s * 1e6) / 1e6)
    .find((s) => s >= 0 && s < row.duration_s + graceS);
  if (seconds !== undefined) return seconds;
  const zeroMs = Number(clock.zeroNs / 1000n) / 1000;
  const show = (ms: number) =>
    clock.isUnix
      ? new Date(ms).toISOString().replace('Z', clock.zone === 'none' ? '' : 'Z')
      : `${ms / 1000} s`;
  const zoneHint = SECONDS.test(time.text)
    ? ''
    : ' Add its zone to a time of day, as in 14:03:10Z or 14:03:10+01:00.';
  const otherHint =
    graceS > 0
      ? 'Leave this time out if the fault outlasted the load'
      : 'If the log ends early, give the planned duration';
  throw new UserError(
    `${time.place}: ${time.text} is outside the load of ${folder}, which lasted ${row.duration_s} s, from ${show(zeroMs)} to ${show(zeroMs + row.duration_s * 1000)}.${zoneHint} ${otherHint}`,
  );
}

/** A time without a zone is in the zone of the files' dates, or else in that of this machine. */
function clockReadings({ text, place }: StatedTime, { zeroNs, isUnix, zone: fileZone }: Clock): number[] {
  const [, date, hours, minutes, seconds = ':00', toldZone] = CLOCK_TIME.exec(text)!;
  const time = `${hours!.padStart(2, '0')}:${minutes}${seconds}`;
  const zeroMs = zeroSOf(zeroNs) * 1000;
  if (fileZone === 'day' && !date && !toldZone)
    return [0, DAY_MS].map((dayMs) => (Date.parse(`1970-01-01T${time}Z`) + dayMs - zeroMs) / 1000);
  if (!isUnix)
    throw new UserError(
      `${place}: the log has no ${fileZone === 'day' ? 'dates, so expected seconds or a time of day without a zone' : 'time of day, so expected seconds'}, received ${text}`,
    );
  if (toldZone && fileZone === 'none')
    throw new UserError(
      `${place}: the times of the log have no zone, so expected a time on the same clock, without a zone, received ${text}`,
    );
  const zone = (toldZone ?? fileZone ?? '')
    .replace(/^(none|utc|z)$/i, 'Z')
    .replace(/^([-+]\d\d):?(\d\d)?$/, (_, h, m = '00') => `${h}:${m}`);
  const dates = date
    ? [date]
    : [-1, 0, 1].map((days) => new Date(zeroMs + days * DAY_MS).toISOString().slice(0, 10));
  const instantsOf = (local: string): number[] => {
    if (/^(Z?$|[-+])/.test(zone)) return [Date.parse(`${local}${zone}`)];
    // around a change of summer time, a zone has two offsets
    const localMs = Date.parse(`${local}Z`);
    const candidates = [-DAY_MS, DAY_MS].map((ms) => localMs - offsetMs(zone, localMs + ms));
    return candidates.filter((ms) => ms + offsetMs(zone, ms) === localMs);
  };
  return dates.flatMap((day) => instantsOf(`${day}T${time}`)).map((ms) => (ms - zeroMs) / 1000);
}
