import { UserError } from '../common/errors.js';

/** A time as the user gave it: seconds, a time of day, or an ISO or Unix time. `place` names the option or the cell. */
export interface StatedTime {
  text: string;
  place: string;
}

export interface StatedTimes {
  inject?: StatedTime;
  lift?: StatedTime;
}

/** The clock of a run's files. */
export interface Clock {
  /** When the load began, as the dataset has it. */
  startNs: bigint;
  /** When the load began, as its files have it. */
  zeroNs: bigint;
  isUnix: boolean;
  /** The offset from UTC of the files' dates, or `none` if they have no zone. Undefined if the files have numbers. */
  zone?: string;
}

const SECONDS = /^(\d+(?:\.\d+)?) ?(ms|s|min)?$/;
const UNIT_S: Readonly<Record<string, number>> = { ms: 0.001, s: 1, min: 60 };
const CLOCK_TIME =
  /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)? ?(Z|UTC|[-+]\d\d(?::?\d\d)?)?$/i;
const DAY_MS = 86_400_000;

/** @throws UserError if the text has none of the forms of a time */
export function statedTime(given: string | number, place: string): StatedTime {
  const text = String(given).trim().replace(',', '.');
  if (SECONDS.test(text) || CLOCK_TIME.test(text)) return { text, place };
  throw new UserError(
    `${place}: expected seconds after the start of the load such as 12.5, a time of day such as 14:03:10 or 14:03:10+01:00, an ISO time, or Unix time in seconds, received ${JSON.stringify(given)}`,
  );
}

/** Returns a time in seconds after the start of the load. @throws UserError if it is before the load, or more than `graceS` after it */
export function secondsOf(
  time: StatedTime,
  { row, folder }: { row: { duration_s: number }; folder: string },
  clock: Clock,
  graceS: number,
): number {
  const readings = SECONDS.test(time.text) ? numberReadings(time, clock) : clockReadings(time, clock);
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

/** A number is a time on the clock of the files, such as Unix time. If that is outside the load, it counts from the load's start. */
function numberReadings({ text }: StatedTime, { zeroNs }: Clock): number[] {
  const [, amount, unit = 's'] = SECONDS.exec(text)!;
  const seconds = Number(amount) * UNIT_S[unit]!;
  return [seconds - Number(zeroNs / 1000n) / 1e6, seconds];
}

/** A time without a zone is in the zone of the files' dates, or else in that of this machine. */
function clockReadings({ text, place }: StatedTime, { zeroNs, isUnix, zone: fileZone }: Clock): number[] {
  const [, date, hours, minutes, seconds = ':00', toldZone] = CLOCK_TIME.exec(text)!;
  if (!isUnix)
    throw new UserError(`${place}: the log has no time of day, so expected seconds, received ${text}`);
  if (toldZone && fileZone === 'none')
    throw new UserError(
      `${place}: the times of the log have no zone, so expected a time on the same clock, without a zone, received ${text}`,
    );
  const zone = (toldZone ?? fileZone ?? '')
    .replace(/^(none|utc|z)$/i, 'Z')
    .replace(/^([-+]\d\d):?(\d\d)?$/, (_, h, m = '00') => `${h}:${m}`);
  const zeroMs = Number(zeroNs / 1000n) / 1000;
  const dates = date
    ? [date]
    : [-1, 0, 1].map((days) => new Date(zeroMs + days * DAY_MS).toISOString().slice(0, 10));
  return dates.map(
    (day) => (Date.parse(`${day}T${hours!.padStart(2, '0')}:${minutes}${seconds}${zone}`) - zeroMs) / 1000,
  );
}
