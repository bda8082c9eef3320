import type { DataFrame } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import { dateToJson } from '../common/instants.js';
import { fromContent } from './cells.js';
import { valuesAt } from './positions.js';
import { cumulative, percentileFraction, presentNumbers, quantile, statistics } from './statistics.js';
import { type Danfo, frequencies, groupEqualRows, isMissing } from './values.js';

const operations: typeof statistics = {
  ...statistics,
  ...cumulative,
  mode: (values) => frequencies(values)[0]?.[0] ?? Number.NaN,
};

type Cells = readonly (readonly unknown[])[];

/** How rows are grouped: by equal values (`groupby`), by intervals of time or numbers (`resample`), or by moving windows (`rolling`). */
export interface Grouping {
  /** One array per key column, with a value for each group. */
  readonly keys: Cells;
  /** The positions of the rows in each group. It is empty for moving windows, which overlap and would take too much memory. */
  readonly rows: readonly (readonly number[])[];
  /** Computes the statistic `name` of a column for each group. `source` names the column in errors. */
  readonly aggregate: (values: readonly unknown[], name: string, source: string) => unknown[];
}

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

/** Groups rows by key columns. As in pandas, rows with a missing key are left out. With one numeric key, the groups are sorted. */
export function groupingBy(cells: Cells): Grouping {
  const rows = groupEqualRows(cells).filter(([first]) => !cells.some((values) => isMissing(values[first!])));
  const firstKey = ([first]: readonly number[] = []) => cells[0]![first!];
  if (cells.length === 1 && typeof firstKey(rows[0]) === 'number')
    rows.sort((a, b) => Number(firstKey(a)) - Number(firstKey(b)));
  const keys = cells.map((values) => rows.map(([first]) => values[first!]));
  return groupingOf(keys, rows);
}

export function groupingOf(keys: Cells, rows: Grouping['rows']): Grouping {
  const aggregate: Grouping['aggregate'] = (values, name, source) => {
    const operation = groupOperation(name);
    return rows.map((positions) => operation(valuesAt(values, positions), source));
  };
  return { keys, rows, aggregate };
}

export function groupOperation(name: string): (typeof statistics)[string] {
  const fraction = percentileFraction(name);
  if (fraction !== undefined) return (...args) => quantile(presentNumbers(...args).sort(), fraction);
  const operation = operations[name];
  if (operation) return operation;
  throw unknownName('group operation', name, [...Object.keys(operations), 'p99']);
}

/** Joins a group's keys by `-`, as danfojs does. With two or more keys, escapes each key, so that (a-b, c) and (a, b-c) differ. */
const groupName = (keys: readonly unknown[]) => {
  // Dates are written as JSON, because `String` would drop their milliseconds
  const names = keys.map((key) => String(dateToJson(key)));
  return names.length === 1 ? names[0]! : names.map((name) => name.replace(/[-\\]/g, '\\$&')).join('-');
};

const groupNames = ({ keys, rows }: Grouping) =>
  rows.map((_, i) => groupName(keys.map((values) => values[i])));

/** Patches danfojs's class of groups, and returns a factory for groups. The class is not exported, so we take it from an instance. */
export function patchGroups({ concat, DataFrame }: Danfo): GroupsOf {
  const prototype = Object.getPrototypeOf(new DataFrame([[0]], { columns: ['key'] }).groupby(['key']));
  const { concatGroups } = prototype;

  /** Returns an object that maps each group's name to a value. Some methods of danfojs need such objects. */
  const byGroupName = <T>({ grouping }: Groups, valueAt: (group: number) => T) =>
    Object.fromEntries(groupNames(grouping).map((name, i) => [name, valueAt(i)]));
  const valueColumns = ({ groupColNames, columnName, keyCol }: Groups) =>
    groupColNames ?? columnName.filter((name) => !keyCol.includes(name));
  const valuesIn = (data: DataFrame, name: string): readonly unknown[] => data['$getColumnData'](name, false);

  const methods: ThisType<Groups> & object = {
    get colDict() {
      const { keys, rows } = this.grouping;
      if (rows.length < keys[0]!.length)
        throw new UserError(
          "moving windows only have statistics: use .mean(), .max() and so on, or .agg({ latency_ms: 'p99' })",
        );
      const names = this.groupColNames ?? this.columnName;
      const dict = byGroupName(this, (i) =>
        Object.fromEntries(names.map((name) => [name, valuesAt(valuesIn(this.data, name), rows[i]!)])),
      );
      Object.defineProperty(this, 'colDict', { value: dict });
      return dict;
    },
    get groups() {
      return structuredClone(this.colDict);
    },
    get keyToValue() {
      return byGroupName(this, (i) => this.grouping.keys.map((values) => values[i]));
    },
    colKeyDict: Object.keys,

    col(selected?: readonly string[]) {
      const names = selected ?? valueColumns(this);
      for (const name of names) valuesIn(this.data, name); // throws if the column does not exist
      return Object.assign(Object.create(prototype), this, { groupColNames: names.slice() });
    },
    agg(namesByColumn: Parameters<Groups['agg']>[0]) {
      const { data, keyCol, grouping } = this;
      const results = Object.entries(namesByColumn).flatMap(([column, names]) =>
        [names].flat().map((name) => {
          const values = grouping.aggregate(valuesIn(data, column), name, `column ${column}`);
          return { name: `${column}_${name}`, values };
        }),
      );
      // a cumulative statistic has a value for each row of a group, so the keys and the other statistics are repeated for each row
      const cells = [...grouping.keys, ...results.map(({ values }) => values)];
      const expand = (values: readonly unknown[]) =>
        values.flatMap((one, i) => {
          const length = cells.map((others) => others[i]).find(Array.isArray)!.length;
          return Array.isArray(one) ? one : new Array(length).fill(one);
        });
      return fromContent(DataFrame, {
        columns: [...keyCol, ...results.map(({ name }) => name)],
        cells: cells.some(([first]) => Array.isArray(first)) ? cells.map(expand) : cells,
      });
    },
    operations(...names: string[]) {
      return this.agg(Object.fromEntries(valueColumns(this).map((column) => [column, names])));
    },
    // keeps the order of the groups. An object lists integer keys first, so the group 1 would come before the group 0.5
    concatGroups(results: Readonly<Record<string, unknown>>) {
      const names = groupNames(this.grouping);
      const dfList = names.map((name) => concatGroups.call(this, { [name]: results[name] }));
      return concat({ dfList, axis: 0 });
    },
    median() {
      return this.operations('median');
    },
    quantile(fraction: number | readonly number[] = 0.5) {
      const names = [fraction].flat().map((one) => `p${Number((one * 100).toPrecision(12))}`);
      return this.operations(...names);
    },
    getGroup(keys: unknown[]) {
      const { data, grouping, keyCol } = this;
      const names = groupNames(grouping);
      const rows = grouping.rows[names.indexOf(groupName(keys))];
      if (!rows) throw unknownName('group', groupName(keys), names);
      const columns = [...new Set([...keyCol, ...(this.groupColNames ?? this.columnName)])];
      const cells = columns.map((name) => valuesAt(valuesIn(data, name), rows));
      return fromContent(DataFrame, { columns, cells });
    },
  };
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(methods));

  return (data, by, grouping = groupingBy(by.map((name) => valuesIn(data, name)))) =>
    Object.assign(Object.create(prototype), { data, keyCol: by.slice(), columnName: data.columns, grouping });
}
