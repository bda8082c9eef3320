// Turns the share of requests that failed in each interval into their rate or number.

import { UserError } from '../../common/errors.js';
import { at } from '../series/numbers.js';
import { placeOf } from './cells.js';
import { measureOfSeries } from './measures.js';
import { option, question } from './questions.js';
import type { ReadColumn, SeriesTable } from './series-doubts.js';

/** The result is a rate or a count, as the throughput is. Where every request failed, their number is not known. */
export function failuresOf(table: SeriesTable, throughput: ReadColumn, share: ReadColumn): ReadColumn {
  const { heading } = share.column;
  const isConstant = table.series.every((rows) => new Set(rows.map((row) => share.values[row])).size === 1);
  if (isConstant && !share.isTold && share.values.some(Boolean))
    throw question(table.path, `${heading} is constant, and may be a result or a parameter`, {
      'it was measured': option(share.role, heading),
      'it was chosen': option('parameters', heading),
    });
  if (throughput.role === 'cumulative')
    throw new UserError(
      `${table.path}: ${heading} may be of each interval, or of all so far. Compute failed_per_s in a query, or add ${option('ignore', heading)}`,
    );
  const isOfAll = throughput.role === 'attempted';
  const values = share.values.map((value, row) => {
    const fraction = share.role === 'failed_percent' ? value / 100 : value;
    const requests = at(throughput.values, row);
    if (fraction > 1 || (fraction === 1 && requests > 0 && !isOfAll))
      throw new UserError(
        `${placeOf(table, row, heading)}: with ${share.column.cells[row]}, no request succeeded. If ${throughput.column.heading} has all requests, add ${option('attempted', throughput.column.heading)}`,
      );
    return isOfAll ? requests * fraction : (requests * fraction) / (1 - fraction);
  });
  const isRate = (isOfAll ? measureOfSeries(throughput.column) : throughput)?.role === 'throughput';
  return { ...share, values, role: isRate ? 'failed' : 'errors' };
}
