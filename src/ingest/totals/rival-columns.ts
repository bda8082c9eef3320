// Stops the import of a table in which two columns claim to be the same result, and disagree.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { UNIT_NS } from '../logs/layout.js';
import { meaningOf } from '../series/headings.js';
import { UnclearFile } from '../unclear-file.js';
import type { Columns, MeasureColumn } from './columns.js';
import type { Grid } from './grid.js';
import { isPlainLatency, isResult, measureIn } from './headings.js';
import { RATE_TOLERANCE } from './run.js';

const WORDS: Readonly<Record<string, string>> = {
  throughput: 'throughput',
  mean: 'mean',
  p50: 'median',
  p99: 'p99',
};

/** Returns the columns without the measures that a column named by the user replaces. @throws UnclearFile */
export function withoutRivals(grid: Grid, columns: Columns): Columns {
  const results = columns.measures.filter(({ name }) => isResult(name));
  const replaced: MeasureColumn[] = [];
  for (const column of results.filter(({ isTold }) => !isTold)) {
    const rival = rivalsOf(column, grid, results).find((other) => disagree(grid, column, other));
    if (rival?.isTold) replaced.push(column);
    else if (rival && !columns.toldParameters?.includes(rival.heading))
      throw new UnclearFile(
        grid.path,
        `${grid.path}: ${column.heading} and ${rival.heading} may each be the ${WORDS[column.name]}, but they differ`,
      );
  }
  return {
    ...columns,
    measures: columns.measures.filter((column) => !replaced.includes(column)),
    unused: [...columns.unused, ...replaced.map(({ heading }) => heading)],
  };
}

function rivalsOf(
  column: MeasureColumn,
  { headings }: Grid,
  results: readonly MeasureColumn[],
): MeasureColumn[] {
  const { name, kind } = column;
  const unused = headings.filter((heading) => !results.some((result) => result.heading === heading));
  const sameRole = unused.flatMap((heading) => {
    const other = measureIn(heading);
    // a plain `latency` beside a mean is an injected delay, and a transaction has several queries
    const isOtherQuantity =
      isPlainLatency(heading) || other?.mayBeCount || /tps.*qps|qps.*tps/i.test(column.heading + heading);
    return other?.name === name && other.kind === kind && !isOtherQuantity ? { ...other, heading } : [];
  });
  // if all requests are writes, `write_p50_ms` beside another median is the time of one stage
  const isOnlyKind = results.every(
    (result) => result.kind === kind || (result.kind === ANY_REQUEST && result.name !== 'throughput'),
  );
  if (kind === ANY_REQUEST || !isOnlyKind) return sameRole;
  const stages = unused.flatMap((heading) => {
    const meaning = meaningOf(heading);
    return meaning?.measure === `${name}_ms` ? { name, kind, heading, unit: meaning.unit } : [];
  });
  return [
    ...results.filter((result) => result.name === name && result.kind !== kind),
    ...sameRole,
    ...stages,
  ];
}

function disagree({ rows }: Grid, first: MeasureColumn, second: MeasureColumn): boolean {
  return rows.some(({ fields }) => {
    const [a = 0, b = 0] = [first, second].map(
      ({ heading, factor = 1, unit = 'ms' }) =>
        Number.parseFloat(fields[heading] ?? '') * factor * (first.name === 'throughput' ? 1 : UNIT_NS[unit]),
    );
    return Math.abs(a - b) > RATE_TOLERANCE * Math.max(a, b);
  });
}
