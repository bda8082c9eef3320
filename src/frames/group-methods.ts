import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import { contentOf, fromContent } from './cells.js';
import { createKeys } from './group-keys.js';
import { groupingBy } from './grouping.js';
import type { GroupsOf } from './groups.js';
import { type JoinType, joinFrames } from './joined.js';
import { brief, checkOptions, PIVOT_OPTIONS } from './options.js';
import { valuesAt } from './positions.js';
import { cumulative } from './statistics.js';
import { type Danfo, normalizeColumn, sortedPositions } from './values.js';
import { type RollingOptions, spansOf, type Width, windowsOf } from './windows.js';

export interface Pivot {
  readonly index: string | string[];
  readonly columns: string;
  readonly values: string;
  /** A statistic that `agg` knows, such as `median` or `p99`. Default: mean. */
  readonly aggregate?: string;
}

/** Returns the methods of DataFrame that group or join rows. */
export function groupMethods({ DataFrame }: Danfo, groupsOf: GroupsOf): ThisType<DataFrame> & object {
  const columnOf = (frame: DataFrame, name: string) => ({
    name,
    values: frame['$getColumnData'](name, false),
  });
  return {
    groupby(by: string | string[], options?: object) {
      const unwanted = options ?? (by?.constructor === Object && by);
      if (unwanted)
        throw new UserError(
          `groupby has no options, but received ${brief(unwanted)}\nIt takes only a list of columns, such as ['fault', 'node']`,
        );
      return groupsOf(this, namesIn(by, 'groupby'));
    },
    resample(width: Width, options: { on?: string } = {}) {
      checkOptions('resample', options, ['on']);
      const on = nameIn(options.on, 'resample: the option "on"');
      return groupsOf(this, [on], spansOf(columnOf(this, on), width));
    },
    rolling(width: Width, options: RollingOptions & { on?: string } = {}) {
      checkOptions('rolling', options, ['on', 'center', 'minPeriods']);
      const on =
        options.on === undefined ? undefined : columnOf(this, nameIn(options.on, 'rolling: the option "on"'));
      return groupsOf(this, [on?.name ?? 'row'], windowsOf(on, width, this.shape[0]!, options));
    },
    merge(right: DataFrame, options: { on?: string | string[]; how?: JoinType } = {}) {
      checkOptions('merge', options, ['on', 'how']);
      if (right?.ndim !== 2) throw new UserError('merge: expected a second frame');
      const on = namesIn(options.on, 'merge: the option "on"');
      return fromContent(DataFrame, joinFrames(this, right, on, options.how ?? 'inner'));
    },
    pivot(options: Partial<Pivot> = {}) {
      checkOptions('pivot', options, PIVOT_OPTIONS);
      const by = namesIn(options.index, 'pivot: the option "index"');
      const across = nameIn(options.columns, 'pivot: the option "columns"');
      const measure = nameIn(options.values, 'pivot: the option "values"');
      const { aggregate = 'mean' } = options;
      if (typeof aggregate !== 'string' || Object.hasOwn(cumulative, aggregate))
        throw new UserError(
          `pivot: expected one statistic with one result, such as median, received ${aggregate}`,
        );
      const aggregated = groupsOf(this, [...by, across]).agg({ [measure]: aggregate });
      const cells = contentOf(aggregated).cells.map((column) => column());
      const [headers, results] = cells.slice(by.length) as [unknown[], unknown[]];
      const [down, right] = [sortedGroups(cells.slice(0, by.length)), sortedGroups([headers])];
      const rowOf: number[] = new Array(results.length);
      for (const [row, positions] of down.rows.entries()) for (const i of positions) rowOf[i] = row;
      const pivoted = right.rows.map((positions) => {
        const column = new Array(down.rows.length);
        for (const i of positions) column[rowOf[i]!] = results[i];
        return normalizeColumn(column);
      });
      const columns = [...by, ...right.keys[0]!.map((key) => String(dateToJson(key)))];
      return fromContent(DataFrame, {
        columns,
        cells: [...down.keys, ...pivoted],
        keys: createKeys(by, down.keys),
      });
    },
  };
}

function sortedGroups(cells: readonly (readonly unknown[])[]) {
  const { keys, rows } = groupingBy(cells);
  // sorting is stable, so sorting by the last key first leaves the groups sorted by all keys
  const order = keys.reduceRight<number[]>(
    (positions, values) => valuesAt(positions, sortedPositions(valuesAt(values, positions))),
    [...rows.keys()],
  );
  return { keys: keys.map((values) => valuesAt(values, order)), rows: valuesAt(rows, order) };
}

function nameIn(name: unknown, where: string): string {
  if (typeof name !== 'string') throw new UserError(`${where} needs the name of a column`);
  return name;
}

function namesIn(names: unknown, where: string): string[] {
  const list = [names].flat();
  return (list.length > 0 ? list : [undefined]).map((name) => nameIn(name, where));
}
