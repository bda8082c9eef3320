import type { DataFrame, Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { type Content, contentOf, type Label } from './cells.js';
import type { Grouping } from './grouping.js';
import { normalizeColumn } from './values.js';

/** The name that danfojs gives to a result without a name of its own. */
export const RESULT = 'applyOps';

/** Takes a value or a list of values for each group, and returns a value for each row. Rows outside of all groups get a missing one. */
export function spreadOverRows(
  values: readonly unknown[],
  groups: NonNullable<Grouping['rows']>,
  rowCount: number,
) {
  const result = new Array(rowCount).fill(null);
  for (const [i, rows] of groups.entries()) {
    const value = values[i];
    for (let n = 0; n < rows.length; n++) result[rows[n]!] = Array.isArray(value) ? value[n] : value;
  }
  return normalizeColumn(result);
}

/** Turns what a function of `apply` returns into rows. They have labels only if they are the rows of the group, which has `labels`. */
export function partOf(result: unknown, labels: readonly Label[]): Content {
  const table = result as DataFrame | Series | undefined;
  if (!table?.ndim) {
    if (Object(result) === result && !(result instanceof Date))
      throw new UserError('apply: expected a function that returns a frame, a Series or a single value');
    return { columns: [RESULT], cells: [() => [result]], rowCount: 1 };
  }
  const [content, own]: [Content, readonly Label[]] = [contentOf(table), table['$index']];
  const ofGroup = new Set(labels);
  const index = own.length === labels.length && own.every((label) => ofGroup.has(label)) ? own : undefined;
  if (table.ndim === 2) return { ...content, index };
  if (index || own.length <= 1) return { ...content, columns: [RESULT], index };
  // a Series with other labels, such as the sum of each column, becomes one row
  return { columns: own.map(String), cells: content.cells[0]!().map((value) => () => [value]), rowCount: 1 };
}
