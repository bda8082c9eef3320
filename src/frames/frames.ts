import type { DataFrame, Series } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import { type ContentInit, contentOf, fromContent, returnOrUpdate, valuesOf } from './cells.js';
import { positionsOf, positionsOfLabels, type Selector, selectColumns, selectRows } from './positions.js';
import { cumulative, type Statistic, statistics } from './statistics.js';
import { type Danfo, isMissing, normalizeColumn, sortedPositions } from './values.js';

export interface InPlace {
  readonly inplace?: boolean;
}

/** Returns patched methods of DataFrame, and new ones such as `pivot`. A method changes its frame only if `inplace` is set. */
export function frameMethods({ DataFrame, NDframe, Series }: Danfo): ThisType<DataFrame> & object {
  const { drop } = Object.getPrototypeOf(DataFrame.prototype);
  const frameOf = (init: ContentInit) => fromContent(DataFrame, init);
  const statisticMethods = Object.entries(statistics).map(([name, statistic]) => {
    const method = function (this: DataFrame, { axis = 1 } = {}) {
      const { results, labels } = mapAlongAxis(this, axis, statistic);
      return new Series(results, { index: labels });
    };
    return [name, method];
  });

  const columnIndex = ({ columns }: DataFrame, name: string) => {
    if (!columns.includes(name)) throw unknownName('column', name, columns);
    return columns.indexOf(name);
  };
  const mapColumns = (
    frame: DataFrame,
    names: readonly string[],
    transform: (values: readonly unknown[], i: number) => readonly unknown[],
  ) => {
    const content = contentOf(frame);
    const cells = [...content.cells];
    for (const [i, name] of names.entries()) {
      const values = normalizeColumn(transform(cells[columnIndex(frame, name)]!(), i));
      cells[columnIndex(frame, name)] = () => values;
    }
    return frameOf({ ...content, cells });
  };

  return {
    ...Object.fromEntries(statisticMethods),

    // keeps missing values. The original method drops them, which shifts later values to the wrong rows
    cumOps(operation: string, axis: 0 | 1, inplace: boolean) {
      const { results } = mapAlongAxis(this, axis, cumulative[`cum${operation}`]!);
      const cells = axis === 1 ? this.columns.map((_, i) => results.map((row) => row[i])) : results;
      return returnOrUpdate(this, frameOf({ ...contentOf(this), cells }), inplace);
    },

    describe() {
      const columns = this.columns.filter((_, i) => !/string|boolean|datetime/.test(this.dtypes[i]!));
      if (columns.length === 0)
        throw new UserError(
          'the frame has no column of numbers\nTo count texts, use .column(…).valueCounts()',
        );
      const summaries = columns.map((name) => this['$getColumnData'](name).describe());
      return frameOf({ columns, cells: summaries.map(({ values }) => values), index: summaries[0]!.index });
    },

    iloc({ rows, columns }: { rows?: Selector; columns?: Selector }) {
      const content = contentOf(this);
      const subset = columns ? selectColumns(content, positionsOf(columns, content.columns.length)) : content;
      return frameOf(rows ? selectRows(subset, positionsOf(rows, this.shape[0]!)) : subset);
    },
    loc({ rows, columns }: { rows?: Selector; columns?: Selector }) {
      const content = contentOf(this);
      const positions = columns && positionsOfLabels(columns, content.columns, 'column');
      const subset = positions ? selectColumns(content, positions) : content;
      return frameOf(rows ? selectRows(subset, positionsOfLabels(rows, this['$index'], 'label')) : subset);
    },
    query(condition: Series | boolean[], { inplace = false }: InPlace = {}) {
      const positions = positionsOf(condition, this.shape[0]!);
      return returnOrUpdate(this, frameOf(selectRows(contentOf(this), positions)), inplace);
    },
    sortValues(by: string, { ascending = true, inplace = false }: InPlace & { ascending?: boolean } = {}) {
      const positions = sortedPositions(this['$getColumnData'](by, false), ascending);
      return returnOrUpdate(this, frameOf(selectRows(contentOf(this), positions)), inplace);
    },
    // wraps a single name in an array. The original method would match substrings: `fault_confirmed` would also drop `fault`
    drop({ columns, ...options }: Parameters<DataFrame['drop']>[0] = {}) {
      return drop.call(this, { ...options, columns: columns === undefined ? undefined : [columns].flat() });
    },
    // axis 1 drops rows and axis 0 drops columns, as in danfojs and unlike pandas
    dropNa({ axis = 1, inplace = false }: InPlace & { axis?: 0 | 1 } = {}) {
      const content = contentOf(this);
      const cells = content.cells.map((column) => column());
      const isFullRow = (row: number) => !cells.some((values) => isMissing(values[row]));
      const isFullColumn = (i: number) => !cells[i]!.some(isMissing);
      const fullColumns = () => selectColumns(content, [...cells.keys()].filter(isFullColumn));
      const fullRows = () => selectRows(content, [...new Array(content.rowCount).keys()].filter(isFullRow));
      return returnOrUpdate(this, frameOf(axis === 0 ? fullColumns() : fullRows()), inplace);
    },

    // passes missing values to `callable`. The original method drops them, which shifts later values to the wrong positions
    apply(callable: (values: unknown[]) => unknown, { axis = 1 } = {}) {
      const { results, labels } = mapAlongAxis(this, axis, (values) => callable([...values]));
      if (!Array.isArray(results[0])) return new Series(results, { index: labels });
      // as in pandas, the row labels are dropped if the number of rows changes
      const index = axis === 1 || results[0].length === this.shape[0] ? { index: this['$index'] } : {};
      // the constructor reads an array as rows, and an object as columns
      return new DataFrame(axis === 1 ? results : { ...results }, { ...index, columns: [...this.columns] });
    },

    fillNa(filler: unknown, { columns, inplace = false }: InPlace & { columns?: string[] } = {}) {
      if (isMissing(filler)) throw new UserError('fillNa: expected a value that replaces missing values');
      if (Array.isArray(filler) && filler.length !== columns?.length)
        throw new UserError(`fillNa: expected a value for each name in columns, received ${filler.length}`);
      const fill = (values: readonly unknown[], i: number) =>
        values.map((value) => (isMissing(value) ? (Array.isArray(filler) ? filler[i] : filler) : value));
      return returnOrUpdate(this, mapColumns(this, columns ?? this.columns, fill), inplace);
    },
    asType(column: string, type: string, { inplace = false }: InPlace = {}) {
      const result = mapColumns(this, [column], (values) => asType(values, type));
      Object.assign(result, { $dtypes: this.columns.map((name) => (name === column ? type : undefined)) });
      return returnOrUpdate(this, result, inplace);
    },
    addColumn(
      name: string,
      data: Series | unknown[],
      { inplace = false, atIndex }: InPlace & { atIndex?: number | string } = {},
    ) {
      const { columns, cells, index } = contentOf(this);
      const values = normalizeColumn(Array.isArray(data) ? data : valuesOf(data));
      if (columns.length > 0 && values.length !== this.shape[0])
        throw new UserError(`addColumn: expected ${this.shape[0]} values, received ${values.length}`);
      const position = typeof atIndex === 'string' ? columnIndex(this, atIndex) : (atIndex ?? columns.length);
      const column = () => values;
      if (columns.includes(name)) return returnOrUpdate(this, mapColumns(this, [name], column), inplace);
      const names = columns.toSpliced(position, 0, name);
      const newCells = cells.toSpliced(position, 0, column);
      return returnOrUpdate(this, frameOf({ columns: names, cells: newCells, index }), inplace);
    },
    $setColumnData(name: string, values: Series | unknown[]) {
      this.addColumn(name, values as Series, { inplace: true });
    },

    $getColumnData(name: string, asSeries = true) {
      const content = contentOf(this);
      const column = content.cells[columnIndex(this, name)]!;
      return asSeries ? fromContent(Series, { ...content, columns: [name], cells: [column] }) : column();
    },
    // makes each column a property of the frame, unless its name would hide a getter that danfojs needs, such as `index` or `values`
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

/** Calls `compute` with each row (axis 1) or each column (axis 0). Returns the results, and the labels of these rows or columns. */
function mapAlongAxis<T>(frame: DataFrame, axis: number, compute: Statistic<T>) {
  const [arrays, labels, noun] =
    axis === 1
      ? [frame['$data'], frame['$index'], 'row']
      : [frame['$dataIncolumnFormat'], frame.columns, 'column'];
  const results = (arrays as unknown[][]).map((values, i) => compute(values, `${noun} ${labels[i]}`));
  return { results, labels: [...labels] };
}

const CONVERTERS: Readonly<Record<string, (value: unknown) => unknown>> = {
  float32: Number,
  int32: (value) => Math.trunc(Number(value)),
  string: String,
  boolean: Boolean,
};

export function asType(values: readonly unknown[], type: string): unknown[] {
  const convert = CONVERTERS[type];
  if (!convert) throw unknownName('type', type, Object.keys(CONVERTERS));
  return values.map((value) => (isMissing(value) ? value : convert(value)));
}
