import { groupBy } from '../../common/group.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import { UnclearFile } from '../unclear-file.js';
import type { Grid } from './grid.js';
import type { Observation } from './parameters.js';

/**
 * Whether the blocks of a table for gnuplot are configurations that no column tells apart.
 * @throws UserError if they may as well be trials
 */
export function areBlocksConfigurations(
  { path, isForGnuplot }: Grid,
  rows: readonly Observation[],
  parameters: readonly string[],
): boolean {
  if (!isForGnuplot) return false;
  const blockOf = ({ values }: Observation) => values[DATA_BLOCK] ?? '';
  const differWithin = (keyOf: (row: Observation) => string) =>
    [
      ...groupBy(rows, (row) =>
        [keyOf(row), row.trial, ...parameters.map((name) => row.values[name])].join('\n'),
      ).values(),
    ].some((group) => new Set(group.map(blockOf)).size > 1);
  const areNamed = rows.every((row) => /\p{L}/u.test(blockOf(row)));
  if (areNamed) return differWithin(({ curve }) => curve);
  if (!differWithin(({ curve, load }) => `${curve}\n${load}`)) return false;
  throw new UnclearFile(
    path,
    `${path} has several blocks of rows, which may be configurations (--columns parameters=${DATA_BLOCK}) or trials (--columns trial=${DATA_BLOCK})`,
  );
}
