// A percentile such as p95 is an extra beside a table's other results. If it is unclear, the import goes on,
// and reports the column as not used.

import { UserError } from '../../common/errors.js';
import { isFurtherPercentile } from '../../vocabulary/percentiles.js';
import type { Columns, MeasureColumn } from './columns.js';
import type { Grid } from './grid.js';
import { isResult, measureIn } from './headings.js';
import { numberReader, totalsIn } from './numbers.js';

export function withoutUnclearPercentiles(grid: Grid, columns: Columns): Columns {
  const { measures, unused } = columns;
  const isClear = ({ name, kind }: MeasureColumn) => {
    const hasRival = unused.map(measureIn).some((other) => other?.name === name && other.kind === kind);
    const hasResult = measures.some((other) => other.kind === kind && isResult(other.name));
    return hasResult && !hasRival;
  };
  const unclear = measures
    .filter(({ name, isTold }) => isFurtherPercentile(`${name}_ms`) && !isTold)
    .filter((column) => !isClear(column) || !isReadable(grid, column));
  return {
    ...columns,
    measures: measures.filter((column) => !unclear.includes(column)),
    unused: [...unused, ...unclear.map(({ heading }) => heading)],
  };
}

function isReadable(grid: Grid, column: MeasureColumn): boolean {
  const read = numberReader(grid);
  try {
    for (const row of grid.rows) totalsIn(row, [column], column.kind, read);
    return true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
