import { unknownName } from '../common/errors.js';
import { valuesAt } from './positions.js';
import {
  cumulative,
  percentileFraction,
  presentNumbers,
  quantile,
  type Statistic,
  statistics,
} from './statistics.js';
import { frequencies, groupEqualRows, isMissing } from './values.js';

const operations = new Map<string, Statistic<unknown>>([
  ...Object.entries({ ...statistics, ...cumulative }),
  ['mode', (values) => frequencies(values)[0]?.[0] ?? Number.NaN],
]);

type Cells = readonly (readonly unknown[])[];

/** How rows are grouped: by equal values (`groupby`), by intervals of time or numbers (`resample`), or by moving windows (`rolling`). */
export interface Grouping {
  /** One array per key column, with a value for each group. */
  readonly keys: Cells;
  /** The positions of the rows in each group. Moving windows have none, since they overlap and would take too much memory. */
  readonly rows?: readonly (readonly number[])[];
  /** Computes the statistic `name` of a column for each group. `source` names the column in errors. */
  readonly aggregate: (values: readonly unknown[], name: string, source: string) => unknown[];
}

/** Groups rows by key columns. As in pandas, rows with a missing key are left out. With one numeric key, the groups are sorted. */
export function groupingBy(cells: Cells): Required<Grouping> {
  const rows = groupEqualRows(cells).filter(([first]) => !cells.some((values) => isMissing(values[first!])));
  const firstKey = ([first]: readonly number[] = []) => cells[0]![first!];
  if (cells.length === 1 && typeof firstKey(rows[0]) === 'number')
    rows.sort((a, b) => Number(firstKey(a)) - Number(firstKey(b)));
  const keys = cells.map((values) => rows.map(([first]) => values[first!]));
  return groupingOf(keys, rows);
}

export function groupingOf(keys: Cells, rows: readonly (readonly number[])[]): Required<Grouping> {
  const aggregate: Grouping['aggregate'] = (values, name, source) => {
    const operation = groupOperation(name);
    return rows.map((positions) => operation(valuesAt(values, positions), source));
  };
  return { keys, rows, aggregate };
}

export function groupOperation(name: string): Statistic<unknown> {
  const fraction = percentileFraction(name);
  if (fraction !== undefined) return (...args) => quantile(presentNumbers(...args).sort(), fraction);
  const operation = operations.get(name);
  if (operation) return operation;
  throw unknownName('group operation', name, [...operations.keys(), 'p99']);
}
