export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

export function isTimeZone(name: string): boolean {
  try {
    return Number.isFinite(offsetMs(name, 0));
  } catch {
    return false;
  }
}

/** Returns how far the clocks of a zone, such as `Europe/Berlin`, are ahead of UTC at an instant. */
export function offsetMs(timeZone: string, atMs: number): number {
  const text = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }).format(atMs);
  const [, sign = '+', hours = 0, minutes = 0] = /GMT([-+])(\d\d):(\d\d)/.exec(text) ?? [];
  return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** Finds the instant within a week of `aroundMs` at which a zone changes its clocks. Without one, both offsets are the same. */
export function clockChangeOf(zone: string, aroundMs: number) {
  const minutes = (days: number) => Math.round((aroundMs + days * DAY_MS) / 60_000);
  let [early, late] = [minutes(-8), minutes(8)];
  const [beforeMs, afterMs] = [offsetMs(zone, early * 60_000), offsetMs(zone, late * 60_000)];
  while (late - early > 1) {
    const middle = Math.floor((early + late) / 2);
    if (offsetMs(zone, middle * 60_000) === beforeMs) early = middle;
    else late = middle;
  }
  return { atMs: late * 60_000, beforeMs, afterMs };
}

/** Whether any zone changes its clocks within a day of an instant. */
export function isNearClockChange(atMs: number): boolean {
  return Intl.supportedValuesOf('timeZone').some(
    (zone) => offsetMs(zone, atMs - DAY_MS) !== offsetMs(zone, atMs + DAY_MS),
  );
}
