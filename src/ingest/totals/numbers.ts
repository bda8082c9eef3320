// The rates and latencies in a row of a table of totals.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { numberIn } from '../../common/read-table.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { eachPercentile, stemOf, USUAL_LATENCIES } from '../../vocabulary/percentiles.js';
import { plainName, unitIn } from '../logs/column-names.js';
import { UNIT_NS } from '../logs/layout.js';
import { isMissingNumber } from '../missing-values.js';
import { UnclearFile } from '../unclear-file.js';
import type { MeasureColumn } from './columns.js';
import type { Grid, GridRow } from './grid.js';
import { OUTAGE_HEADINGS } from './headings.js';
import { type StatedOutage, statedOutage, type Total, type TotalKind } from './run.js';
import { INFINITE, meansFailed } from './status.js';

/** Reads a number of at least 0. `text` is the part of the cell that has it. */
export type NumberReader = (row: GridRow, heading: string, text?: string) => number | null;

/** 1,234 alone may mean thousands or decimals. The other cells of its table usually tell. */
export function numberReader({ rows }: Grid): NumberReader {
  const cells = rows.flatMap(({ fields }) => Object.values(fields));
  const marks = new Set(
    cells.flatMap((cell) => {
      const isAmbiguous = /^[1-9]\d{0,2}([.,])\d{3}(\1\d{3})*$/.test(cell);
      return isAmbiguous ? [] : (/^\d+(?:[., '’]\d{3})*([.,])\d+$/.exec(cell)?.[1] ?? []);
    }),
  );
  const [mark] = marks.size === 1 ? marks : [];
  const grouped = new RegExp(`^\\d+([${mark === ',' ? '.' : ','} '’]\\d{3})*([${mark}]\\d+)?$`);
  return (row, heading, text = row.fields[heading] ?? '') => {
    if (mark && grouped.test(text)) return Number(text.replace(/\D/g, (one) => (one === mark ? '.' : '')));
    const number = numberIn({ ...row, fields: { [heading]: text } }, heading);
    if (number === null || number >= 0) return number;
    throw new UserError(
      `${row.place(heading)}: expected a number of at least 0, received ${text}. Leave it empty if it was not measured`,
    );
  };
}

const RATE_SUFFIX = / ?((ops?|req|tx)?\/s(ec)?|[tqr]ps)$/i;

const hasNoNumber = (cell = ''): boolean => isMissingNumber(cell) || meansFailed(cell);

/** Returns a total for each kind of request that has a rate or a latency. `rowKind` is for the columns that name none. */
export function totalsIn(
  row: GridRow,
  measures: readonly MeasureColumn[],
  rowKind: TotalKind,
  read: NumberReader,
): Total[] {
  const cellOf = (column?: MeasureColumn): number | null => {
    if (!column) return null;
    const { heading, name, factor = 1 } = column;
    const cell = column.constant ?? row.fields[heading] ?? '';
    if (hasNoNumber(cell)) return null;
    if (name === 'throughput' || name === 'failed')
      return scale(read(row, heading, cell.replace(RATE_SUFFIX, '')), factor);
    // a column such as `error` may have a message in place of a number
    if (name === 'count' || name === 'errors')
      return /^\d[\d.,'’ e+]*$/i.test(cell) ? numberIn(row, heading, true) : null;
    const [, amount, suffix] = /^(.*\d) ?(\p{L}+)$/u.exec(cell) ?? [];
    const ownUnit = suffix ? unitIn(`a_${suffix}`) : undefined;
    const value = read(row, heading, ownUnit ? amount : cell);
    const unit = ownUnit ?? column.unit ?? (name === 'seconds' ? 's' : undefined);
    if (value === null) return null;
    if (!unit) throw new UnclearFile(row.path, `${row.place(heading)}: the unit of ${cell} is not known`);
    return scale(value, Number(UNIT_NS[unit]) / (name === 'seconds' ? 1e9 : 1e6));
  };
  const seconds = cellOf(measures.find(({ name }) => name === 'seconds')) || null;
  const byKind = groupBy(measures, ({ kind }) => (kind === ANY_REQUEST ? rowKind : kind));
  return [...byKind].flatMap(([kind, own]) => {
    const value = (name: MeasureColumn['name']) =>
      cellOf(own.find((column) => column.name === name && row.fields[column.heading]));
    const rateOf = (name: 'count' | 'errors') => (seconds ? scale(value(name), 1 / seconds) : null);
    const throughput_per_s = value('throughput') ?? rateOf('count');
    // scripts write a latency of 0 where nothing was answered
    const latency = (name: MeasureColumn['name']) =>
      throughput_per_s === 0 ? value(name) || null : value(name);
    const latencies = { mean_ms: latency('mean'), ...eachPercentile(({ name }) => latency(stemOf(name))) };
    if (throughput_per_s === null && USUAL_LATENCIES.every((name) => latencies[name] === null)) return [];
    const failed_per_s = value('failed') ?? (value('errors') === 0 ? 0 : rateOf('errors'));
    const note = failed_per_s === null && value('errors') ? 'some requests failed' : null;
    return { kind, seconds, throughput_per_s, failed_per_s, ...latencies, note };
  });
}

/** Undefined if the row has neither an outage nor a failover time. */
export function outageIn(
  row: GridRow,
  headings: readonly string[],
  read: NumberReader,
): StatedOutage | undefined {
  const secondsIn = (names: readonly string[]) => {
    const heading = headings.find((name) => names.includes(plainName(name)));
    if (heading && INFINITE.test(row.fields[heading] ?? '')) return Infinity;
    return heading && !hasNoNumber(row.fields[heading]) ? read(row, heading) : null;
  };
  return statedOutage(secondsIn(OUTAGE_HEADINGS.outage_s), secondsIn(OUTAGE_HEADINGS.failover_s));
}

/** Without the rounding, 719 µs would be 0.7190000000000001 ms. */
export function scale(value: number | null, factor: number): number | null {
  return value === null || factor === 1 ? value : Number((value * factor).toPrecision(14));
}

/** The word for a column in `--columns`. */
export const roleOf = ({ kind, name }: MeasureColumn): string =>
  kind === ANY_REQUEST ? name : `${kind}_${name}`;
