import type { DataFrame } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import { type ContentInit, contentOf, fromContent } from './cells.js';
import { createKeys } from './group-keys.js';
import { partOf, RESULT, spreadOverRows } from './group-results.js';
import { type Grouping, groupingBy } from './grouping.js';
import { stack } from './joined.js';
import { selectRows, valuesAt } from './positions.js';
import { checkFraction, cumulative } from './statistics.js';
import { type Danfo, isMissing, normalizeColumn } from './values.js';

const STATISTICS = 'count sum mean median min max std var cumSum cumProd cumMin cumMax'.split(' ');

/** What danfojs's `groupby` returns. Most members are private in its types. `groupColNames` holds the columns that `col` selected. */
export interface Groups {
  readonly data: DataFrame;
  readonly keyCol: readonly string[];
  readonly columnName: readonly string[];
  readonly groupColNames?: readonly string[];
  readonly grouping: Grouping;
  readonly colDict: object;
  agg(namesByColumn: Readonly<Record<string, string | readonly string[]>>): DataFrame;
  operations(...names: string[]): DataFrame;
}

/** Groups the rows of a frame. Without `grouping`, rows with the same values in the columns `by` form a group. */
export type GroupsOf = (frame: DataFrame, by: readonly string[], grouping?: Grouping) => Groups;

/** Joins a group's keys by `-`, as danfojs does. With two or more keys, escapes each key, so that (a-b, c) and (a, b-c) differ. */
const groupName = (keys: readonly unknown[]) => {
  // Dates are written as JSON, because `String` would drop their milliseconds
  const names = keys.map((key) => String(dateToJson(key)));
  return names.length === 1 ? names[0]! : names.map((name) => name.replace(/[-\\]/g, '\\$&')).join('-');
};

const valuesIn = (data: DataFrame, name: string): readonly unknown[] => data['$getColumnData'](name, false);

const valueColumns = ({ groupColNames, columnName, keyCol }: Groups) =>
  groupColNames ?? columnName.filter((name) => !keyCol.includes(name));

function rowsIn({ grouping }: Groups): NonNullable<Grouping['rows']> {
  if (grouping.rows) return grouping.rows;
  throw new UserError(
    "moving windows only have statistics: use .mean(), .max() and so on, or .agg({ latency_ms: 'p99' })",
  );
}

const groupsByName = new WeakMap<Grouping, Map<string, number>>();

/** Maps the name of each group to its number. The map is kept, because `getGroup` is often called for each group. */
function numbersByName(groups: Groups): Map<string, number> {
  const { grouping } = groups;
  const nameOf = (i: number) => groupName(grouping.keys.map((values) => values[i]));
  const numbers = groupsByName.get(grouping) ?? new Map(rowsIn(groups).map((_, i) => [nameOf(i), i]));
  groupsByName.set(grouping, numbers);
  return numbers;
}

/** Patches danfojs's class of groups, and returns a factory for groups. The class is not exported, so we take it from an instance. */
export function patchGroups({ DataFrame }: Danfo): GroupsOf {
  const prototype = Object.getPrototypeOf(new DataFrame([[0]], { columns: ['key'] }).groupby(['key']));

  const frameAt = (data: DataFrame, columns: readonly string[], rows: readonly number[]) => {
    const cells = columns.map((name) => () => valuesIn(data, name));
    return fromContent(DataFrame, selectRows({ ...contentOf(data), columns, cells }, rows));
  };
  /** Puts the keys before a result. As in danfojs, the key `node` is named `node_Group` unless `col` has selected columns. */
  const withKeys = (
    groups: Groups,
    keys: Grouping['keys'],
    result: ContentInit & { columns: readonly string[] },
  ) => {
    const names = groups.keyCol.map((name) => (groups.groupColNames ? name : `${name}_Group`));
    const isNew = (_: unknown, i: number) => !result.columns.includes(names[i]!);
    const columns = [...names.filter(isNew), ...result.columns];
    const cells = [...keys.filter(isNew), ...result.cells];
    return fromContent(DataFrame, {
      ...result,
      columns,
      cells,
      keys: result.index ? undefined : createKeys(groups.keyCol, keys),
    });
  };
  /** As in pandas, `first` and `last` take the first or last value of each column that is not missing. */
  const presentAt = (groups: Groups, find: 'find' | 'findLast') => {
    const columns = groups.groupColNames ?? groups.columnName;
    const cells = columns.map((name) => {
      const values = valuesIn(groups.data, name);
      return normalizeColumn(
        rowsIn(groups).map((rows) => values[rows[find]((row) => !isMissing(values[row])) ?? -1]),
      );
    });
    return withKeys(groups, groups.grouping.keys, { columns, cells });
  };

  const methods: ThisType<Groups> & object = {
    get colDict() {
      const names = this.groupColNames ?? this.columnName;
      const columnsAt = (rows: readonly number[]) =>
        Object.fromEntries(names.map((name) => [name, valuesAt(valuesIn(this.data, name), rows)]));
      return Object.fromEntries(
        [...numbersByName(this)].map(([name, i]) => [name, columnsAt(rowsIn(this)[i]!)]),
      );
    },
    get groups() {
      return this.colDict;
    },
    get keyToValue() {
      const { keys } = this.grouping;
      return Object.fromEntries(
        [...numbersByName(this)].map(([name, i]) => [name, keys.map((values) => values[i])]),
      );
    },
    get ngroups() {
      return rowsIn(this).length;
    },

    col(selected?: string | readonly string[]) {
      const names = [selected ?? valueColumns(this)].flat();
      for (const name of names) valuesIn(this.data, name); // throws if the column does not exist
      return Object.assign(Object.create(prototype), this, { groupColNames: names });
    },
    agg(namesByColumn: Parameters<Groups['agg']>[0]) {
      if (!namesByColumn || typeof namesByColumn !== 'object' || Array.isArray(namesByColumn))
        throw new UserError("agg: expected statistics by column, such as { latency_ms: ['mean', 'p99'] }");
      const { data, keyCol, grouping } = this;
      const asked = Object.entries(namesByColumn).flatMap(([column, names]) =>
        [names].flat().map((name) => ({ column, name: String(name) })),
      );
      const results = asked.map(({ column, name }) =>
        grouping.aggregate(valuesIn(data, column), name, `column ${column}`),
      );
      const columns = [...keyCol, ...asked.map(({ column, name }) => `${column}_${name}`)];
      const cells = [...grouping.keys, ...results];
      const { index, keys, rowCount } = contentOf(data);
      // a result with a value for each row keeps the labels of the rows, as in pandas, so that it can be added to the frame
      if (!grouping.rows) return fromContent(DataFrame, { columns, cells, index, keys });
      if (!asked.some(({ name }) => Object.hasOwn(cumulative, name)))
        return fromContent(DataFrame, { columns, cells, keys: createKeys(keyCol, grouping.keys) });
      const byRow = cells.map((values) => spreadOverRows(values, rowsIn(this), rowCount));
      return fromContent(DataFrame, { columns, cells: byRow, index, keys });
    },
    operations(...names: string[]) {
      return this.agg(Object.fromEntries(valueColumns(this).map((column) => [column, names])));
    },
    ...Object.fromEntries(
      STATISTICS.map((name) => [
        name,
        function (this: Groups, ...args: unknown[]) {
          if (args.length > 0)
            throw new UserError(`${name} of groups has no options: choose columns with .col([…])`);
          return this.operations(name.toLowerCase());
        },
      ]),
    ),
    quantile(fraction: number | readonly number[] = 0.5) {
      const names = [fraction].flat().map((one) => `p${Number((checkFraction(one) * 100).toPrecision(12))}`);
      return this.operations(...names);
    },
    size() {
      return withKeys(this, this.grouping.keys, {
        columns: [RESULT],
        cells: [rowsIn(this).map(({ length }) => length)],
      });
    },
    first() {
      return presentAt(this, 'find');
    },
    last() {
      return presentAt(this, 'findLast');
    },
    apply(callable: (group: DataFrame) => unknown) {
      const columns = this.groupColNames ?? this.columnName;
      const parts = rowsIn(this).map((rows) => {
        const group = frameAt(this.data, columns, rows);
        return partOf(callable(group), group['$index']);
      });
      const keys = this.grouping.keys.map((values) =>
        parts.flatMap(({ rowCount }, i) => new Array(rowCount).fill(values[i])),
      );
      if (parts.length === 0) return withKeys(this, keys, { columns: [RESULT], cells: [[]] });
      const keepsRows = parts.every(({ index }) => index);
      return withKeys(this, keys, {
        ...stack(parts),
        index: keepsRows ? parts.flatMap(({ index }) => index!) : undefined,
      });
    },
    getGroup(keys: unknown) {
      const [name, numbers] = [groupName([keys].flat()), numbersByName(this)];
      if (!numbers.has(name)) throw unknownName('group', name, [...numbers.keys()]);
      const columns = [...new Set([...this.keyCol, ...(this.groupColNames ?? this.columnName)])];
      return frameAt(this.data, columns, rowsIn(this)[numbers.get(name)!]!);
    },
  };
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(methods));

  return (data, by, grouping = groupingBy(by.map((name) => valuesIn(data, name)))) =>
    // the copy keeps the groups right if the frame later changes in place
    Object.assign(Object.create(prototype), {
      data: data.copy(),
      keyCol: by.slice(),
      columnName: data.columns,
      grouping,
    });
}
