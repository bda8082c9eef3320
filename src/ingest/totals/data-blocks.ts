import { groupBy } from '../../common/group.js';
import { AmbiguousColumns, optionName } from '../ambiguous-columns.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Grid } from './grid.js';
import type { Observation } from './parameters.js';

/**
 * Whether the blocks of a table for gnuplot are configurations that no column tells apart.
 * @param otherPairs what each suggested `--columns` needs besides
 * @throws UserError if they may as well be trials
 */
export function areBlocksConfigurations(
  { path, isForGnuplot }: Grid,
  rows: readonly Observation[],
  parameters: readonly string[],
  otherPairs: readonly string[],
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
  const unitHint = otherPairs.length > 0 ? '. Replace ms below if its latencies are in s, us or ns' : '';
  throw new AmbiguousColumns(
    `${path} has several blocks of rows, and no column or comment tells them apart${unitHint}`,
    [
      {
        when: 'If each block is a configuration',
        pairs: [`parameters=${[...parameters, DATA_BLOCK].map(optionName).join('+')}`, ...otherPairs],
      },
      { when: 'If the blocks are trials', pairs: [`trial=${DATA_BLOCK}`, ...otherPairs] },
    ],
  );
}
