import type { DataFrame, Series } from 'danfojs-node';
import { UserError, unknownName } from '../errors.js';
import { answered, type Given, made, type Parts, partsOf } from './cells.js';
import { type GroupsOf, groupingBy } from './groups.js';
import { type How, joined } from './joined.js';
import { type Chosen, placesOf, placesOfLabels, withColumns, withRows } from './places.js';
import { running, statistics } from './statistics.js';
import { type Danfo, isMissing, settled, sortedPlaces } from './values.js';
import { spansOf, type Width, windowsOf } from './windows.js';

export interface InPlace {
  readonly inplace?: boolean;
}

/** Returns corrected methods of frames, and new methods such as `pivot`. A method only changes its own frame if `inplace` is set. */
export function frameMethods(
  { DataFrame, NDframe, Series }: Danfo,
  groupsOf: GroupsOf,
): ThisType<DataFrame> & object {
  const { drop } = Object.getPrototypeOf(DataFrame.prototype);
  const frameOf = (parts: Given) => made(DataFrame, parts);
  const statisticMethods = Object.entries(statistics).map(([name, calculate]) => {
    const method = function (this: DataFrame, { axis = 1 } = {}) {
      const [lines, index, word] =
        axis === 1 ? [this.values, this.index, 'row'] : [this.getColumnData, this.columns, 'column'];
      const said = (lines as unknown[][]).map((values, i) => calculate(values, `${word} ${index[i]}`));
      return new Series(said, { index: [...index] });
    };
    return [name, method];
  });

  const placeOf = ({ columns }: Parts, name: string) => {
    if (!columns.includes(name)) throw unknownName('column', name, columns);
    return columns.indexOf(name);
  };
  const changed = (
    frame: DataFrame,
    names: readonly string[],
    change: (values: readonly unknown[], i: number) => readonly unknown[],
  ) => {
    const parts = partsOf(frame);
    const cells = [...parts.cells];
    for (const [i, name] of names.entries()) {
      const values = settled(change(cells[placeOf(parts, name)]!(), i));
      cells[placeOf(parts, name)] = () => values;
    }
    return frameOf({ ...parts, cells });
  };

  return {
    ...Object.fromEntries(statisticMethods),

    // danfojs's own method leaves out missing values, so that later values move to wrong rows
    cumOps(operation: string, axis: 0 | 1, inplace: boolean) {
      const [lines, index, word] =
        axis === 1 ? [this.values, this.index, 'row'] : [this.getColumnData, this.columns, 'column'];
      const said = (lines as unknown[][]).map((values, i) =>
        running[`cum${operation}`]!(values, `${word} ${index[i]}`),
      );
      const cells = axis === 1 ? this.columns.map((_, i) => said.map((row) => row[i])) : said;
      return answered(this, frameOf({ ...partsOf(this), cells }), inplace);
    },

    describe() {
      const columns = this.columns.filter((_, i) => !/string|boolean|datetime/.test(this.dtypes[i]!));
      if (columns.length === 0)
        throw new UserError(
          'the frame has no column of numbers\nTo count texts, use .column(…).valueCounts()',
        );
      const described = columns.map((name) => this['$getColumnData'](name).describe());
      return frameOf({ columns, cells: described.map(({ values }) => values), index: described[0]!.index });
    },

    iloc({ rows, columns }: { rows?: Chosen; columns?: Chosen }) {
      const parts = partsOf(this);
      const some = columns ? withColumns(parts, placesOf(columns, parts.columns.length)) : parts;
      return frameOf(rows ? withRows(some, placesOf(rows, this.shape[0]!)) : some);
    },
    loc({ rows, columns }: { rows?: Chosen; columns?: Chosen }) {
      const parts = partsOf(this);
      const some = columns ? withColumns(parts, placesOfLabels(columns, parts.columns, 'column')) : parts;
      return frameOf(rows ? withRows(some, placesOfLabels(rows, this.index, 'label')) : some);
    },
    query(condition: Series | boolean[], { inplace = false }: InPlace = {}) {
      const places = placesOf(condition, this.shape[0]!);
      return answered(this, frameOf(withRows(partsOf(this), places)), inplace);
    },
    sortValues(by: string, { ascending = true, inplace = false }: InPlace & { ascending?: boolean } = {}) {
      const places = sortedPlaces(this['$getColumnData'](by, false), ascending);
      return answered(this, frameOf(withRows(partsOf(this), places)), inplace);
    },
    // if `columns` is a text such as `fault_confirmed`, danfojs's own method also drops `fault`, which is a part of that text
    drop({ columns, ...how }: Parameters<DataFrame['drop']>[0] = {}) {
      return drop.call(this, { ...how, columns: columns === undefined ? undefined : [columns].flat() });
    },
    dropNa({ axis = 1, inplace = false }: InPlace & { axis?: 0 | 1 } = {}) {
      const parts = partsOf(this);
      const cells = parts.cells.map((column) => column());
      const isWholeRow = (row: number) => !cells.some((values) => isMissing(values[row]));
      const isWholeColumn = (place: number) => !cells[place]!.some(isMissing);
      const columns = () => withColumns(parts, [...cells.keys()].filter(isWholeColumn));
      const rows = () => withRows(parts, [...new Array(parts.rows).keys()].filter(isWholeRow));
      return answered(this, frameOf(axis === 0 ? columns() : rows()), inplace);
    },

    // danfojs's own method leaves out missing values, so that later values move to wrong places
    apply(callable: (values: unknown[]) => unknown, { axis = 1 } = {}) {
      const [lines, index] = axis === 1 ? [this.values, this.index] : [this.getColumnData, this.columns];
      const said = (lines as unknown[][]).map((values) => callable([...values]));
      if (!Array.isArray(said[0])) return new Series(said, { index: [...index] });
      // as in pandas, columns of another length lose the labels of the rows
      const labels = axis === 1 || said[0].length === this.shape[0] ? { index: [...this.index] } : {};
      // the constructor reads an array as rows, and an object as columns
      return new DataFrame(axis === 1 ? said : { ...said }, { ...labels, columns: [...this.columns] });
    },
    groupby(by: string[]) {
      return groupsOf(this, by);
    },
    resample(width: Width, { on }: { on: string }) {
      return groupsOf(this, [on], spansOf(this['$getColumnData'](on, false), width));
    },
    rolling(width: Width, { on }: { on?: string } = {}) {
      const values = on === undefined ? undefined : this['$getColumnData'](on, false);
      return groupsOf(this, [on ?? 'row'], windowsOf(values, width, this.shape[0]!));
    },
    pivot({ index, columns, values, aggregate = 'mean' }: Pivot) {
      const by = [index].flat();
      const said = groupsOf(this, [...by, columns]).agg({ [values]: aggregate });
      const cells = partsOf(said).cells.map((column) => column());
      const { keys, rows } = groupingBy(cells.slice(0, by.length));
      const [given, answers] = cells.slice(by.length) as [unknown[], unknown[]];
      // `===` is false for two Date objects of the same time
      const heads = given.map((head) => (head instanceof Date ? head.toJSON() : head));
      const different = [...new Set(heads)];
      const sorted = sortedPlaces(different).map((place) => different[place]);
      const spread = sorted.map((head) =>
        rows.map((places) => answers[places.find((place) => heads[place] === head) ?? -1] ?? Number.NaN),
      );
      return frameOf({ columns: [...by, ...sorted.map(String)], cells: [...keys, ...spread] });
    },
    merge(right: DataFrame, { on, how = 'inner' }: { on: string | string[]; how?: How }) {
      return frameOf(joined(this, right, [on].flat(), how));
    },

    fillNa(filling: unknown, { columns, inplace = false }: InPlace & { columns?: string[] } = {}) {
      if (isMissing(filling)) throw new UserError('fillNa: expected a value that replaces missing values');
      if (Array.isArray(filling) && filling.length !== columns?.length)
        throw new UserError(`fillNa: expected a value for each name in columns, received ${filling.length}`);
      const fill = (values: readonly unknown[], i: number) =>
        values.map((value) => (isMissing(value) ? (Array.isArray(filling) ? filling[i] : filling) : value));
      return answered(this, changed(this, columns ?? this.columns, fill), inplace);
    },
    asType(column: string, type: string, { inplace = false }: InPlace = {}) {
      const answer = changed(this, [column], (values) => asType(values, type));
      Object.assign(answer, { $dtypes: this.columns.map((name) => (name === column ? type : undefined)) });
      return answered(this, answer, inplace);
    },
    addColumn(
      name: string,
      given: Series | unknown[],
      { inplace = false, atIndex }: InPlace & { atIndex?: number | string } = {},
    ) {
      const parts = partsOf(this);
      const { columns, cells, index } = parts;
      const values = settled(Array.isArray(given) ? given : (given.values as unknown[]));
      if (columns.length > 0 && values.length !== this.shape[0])
        throw new UserError(`addColumn: expected ${this.shape[0]} values, received ${values.length}`);
      const place = typeof atIndex === 'string' ? placeOf(parts, atIndex) : (atIndex ?? columns.length);
      const column = () => values;
      if (columns.includes(name)) return answered(this, changed(this, [name], column), inplace);
      const names = columns.toSpliced(place, 0, name);
      const all = cells.toSpliced(place, 0, column);
      return answered(this, frameOf({ columns: names, cells: all, index }), inplace);
    },
    $setColumnData(name: string, values: Series | unknown[]) {
      this.addColumn(name, values as Series, { inplace: true });
    },

    $getColumnData(name: string, asSeries = true) {
      const parts = partsOf(this);
      const column = parts.cells[placeOf(parts, name)]!;
      return asSeries ? made(Series, { ...parts, columns: [name], cells: [column] }) : column();
    },
    // a column named `index` or `values` must not hide the property of the frame, which danfojs itself uses
    $setInternalColumnDataProperty() {
      for (const name of this.columns)
        if (!Object.getOwnPropertyDescriptor(NDframe.prototype, name)?.get)
          Object.defineProperty(this, name, {
            configurable: true,
            get: () => this['$getColumnData'](name),
            set: (values) => this['$setColumnData'](name, values),
          });
    },
  };
}

export interface Pivot {
  readonly index: string | string[];
  readonly columns: string;
  readonly values: string;
  /** A statistic that `agg` knows, such as `median` or `p99`. Default: mean. */
  readonly aggregate?: string;
}

const TYPES: Readonly<Record<string, (value: unknown) => unknown>> = {
  float32: Number,
  int32: (value) => Math.trunc(Number(value)),
  string: String,
  boolean: Boolean,
};

export function asType(values: readonly unknown[], type: string): unknown[] {
  const as = TYPES[type];
  if (!as) throw unknownName('type', type, Object.keys(TYPES));
  return values.map((value) => (isMissing(value) ? value : as(value)));
}
