import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { dateToJson, toUnixMs } from '../common/instants.js';
import { createRandom, shuffled } from '../common/random.js';
import { contentOf, type FrameOrSeries, fromContent, lazyColumn } from './cells.js';
import { toCSV } from './csv.js';
import { selectRows } from './positions.js';
import { type Danfo, isMissing } from './values.js';

/** Methods that replace or add to those of danfojs, in both DataFrame and Series. */
export const sharedMethods: ThisType<FrameOrSeries> & object = {
  /** In notebooks, TypeScript checks the column names of a frame. `frame.danfo` is the same frame, with a type that accepts any name. */
  get danfo() {
    return this;
  },
  copy() {
    return fromContent(this.constructor as typeof DataFrame, contentOf(this));
  },
  /** Returns `count` random rows, or all rows in random order for -1. The same seed gives the same rows. */
  async sample(count = 5, { seed = 1 } = {}) {
    const content = contentOf(this);
    if (count > content.rowCount || count < -1)
      throw new UserError(`cannot sample ${count} rows: expected 0 to ${content.rowCount}, or -1 for all`);
    const positions = shuffled([...new Array(content.rowCount).keys()], createRandom(seed));
    const selected = count === -1 ? positions : positions.slice(0, count);
    return fromContent(this.constructor as typeof DataFrame, selectRows(content, selected));
  },
  toCSV(options?: Parameters<typeof toCSV>[1]) {
    return toCSV(this, options);
  },
  toExcel: refuseExcel,
  plot() {
    throw new UserError("danfojs only draws in browsers\nUse plot(frame, { mark: 'bar', x: …, y: … })");
  },
};

/** Replaces `readExcel` and `toExcel`, which need a package that is not in the npm registry. */
export function refuseExcel(): never {
  throw new UserError(
    "Excel's own format cannot be read or written here\nExcel opens and saves CSV, too: write it with frame.toCSV({ filePath: 'runs.csv' }), and read it with dfd.readCSV('runs.csv')",
  );
}

/** A Date whose getters, such as `getHours`, use UTC, as datasets do. Those of a plain Date use local time. */
class UtcDate extends Date {
  /** Uses the format of danfojs's documentation, regardless of the machine's locale. */
  override toLocaleString(): string {
    return super.toLocaleString('en-US', { timeZone: 'UTC' });
  }
}
for (const part of ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds'] as const)
  UtcDate.prototype[`get${part}`] = Date.prototype[`getUTC${part}`];

/** Parses a time, such as `2026-05-01` or `May 1, 2026`. A time without a zone is in UTC. */
function parseDate(value: unknown): UtcDate {
  const time = isMissing(value) ? Number.NaN : toUnixMs(value);
  return new UtcDate(Number.isNaN(time) ? `${value} UTC` : time);
}

/** Makes `series.dt` work in UTC. */
export const timeMethods = { processData: (values: readonly unknown[]) => values.map(parseDate) };

/** Returns a `toString` that prints Dates in UTC. The original `toString` prints them in local time. */
export function printMethods({ toString: original }: FrameOrSeries): ThisType<FrameOrSeries> & object {
  return {
    toString() {
      const { cells, ...content } = contentOf(this);
      const printed = cells.map((column) => lazyColumn(() => column().map(dateToJson)));
      return original.call(fromContent(this.constructor as typeof DataFrame, { ...content, cells: printed }));
    },
  };
}

const DATE_FIELDS = { Y: 'FullYear', M: 'Month', D: 'Date', H: 'Hours', m: 'Minutes', s: 'Seconds' } as const;

/** Returns evenly spaced times in UTC. danfojs returns local times, and too few if the range crosses into a new month, day or hour. */
export const dateRange: Danfo['dateRange'] = ({ start, end, period = 1, offset = 1, freq = 'D' }) => {
  const [, stepSize = offset, unit] = /^(\d+)?([YMDHms])$/.exec(freq) ?? [];
  const first = parseDate(start ?? end);
  const last = parseDate(end ?? start);
  if (!unit || !(Number(stepSize) >= 1) || Number.isNaN(first.getTime() + last.getTime()))
    throw new UserError(
      `dateRange: expected a start or an end such as 2026-05-01, and a freq of Y, M, D, H, m or s, such as 10s; received ${start ?? end} and ${freq}`,
    );
  const field = DATE_FIELDS[unit as keyof typeof DATE_FIELDS];
  const dateAt = (i: number) => {
    const date = new UtcDate(first);
    date[`setUTC${field}`](date[`getUTC${field}`]() + i * Number(stepSize));
    // if the month is too short, takes its last day: one month after January 31 is the end of February
    if ('YM'.includes(unit) && date.getUTCDate() < first.getUTCDate()) date.setUTCDate(0);
    return date;
  };
  const dates: UtcDate[] = [];
  if (start && end) for (let date = first; date <= last; date = dateAt(dates.length)) dates.push(date);
  else for (let i = 0; i < period; i++) dates.push(dateAt(start ? i : i + 1 - period));
  return dates.map((date) => date.toLocaleString());
};
