import type { DataFrame, Series } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import { assignColumn } from './assignment.js';
import { type ContentInit, contentOf, fromContent } from './cells.js';
import { asType, fillMissing } from './conversions.js';
import { withKeysOf } from './group-keys.js';
import { linkToFrame } from './in-place.js';
import { checkInstantArithmetic } from './instant-arithmetic.js';
import { valuesForRows } from './labels.js';
import { checkChoice, checkInteger } from './options.js';
import {
  alignMask,
  isMask,
  positionsOf,
  positionsOfLabels,
  type Selector,
  selectColumns,
  selectRows,
} from './positions.js';
import { cumulative, type Statistic, statistics } from './statistics.js';
import { type Danfo, frequencies, isMissing, modesOf, normalizeColumn, sortedPositions } from './values.js';
import { warnOnce } from './warnings.js';

/** Returns patched methods of DataFrame. */
export function frameMethods({ DataFrame, NDframe, Series }: Danfo): ThisType<DataFrame> & object {
  const frameOf = (init: ContentInit) => fromContent(DataFrame, init);
  const { applyMap } = Object.getPrototypeOf(DataFrame.prototype);
  const seriesAlong = (frame: DataFrame, axis: number, results: unknown[]): Series =>
    axis === 1
      ? withKeysOf(frame, new Series(results, { index: frame['$index'] }))
      : new Series(results, { index: frame.columns });
  const statisticMethods = Object.entries(statistics).map(([name, statistic]) => {
    const method = function (this: DataFrame, { axis = defaultAxis(name) } = {}) {
      return seriesAlong(this, axis, mapAlongAxis(this, axis, statistic));
    };
    return [name, method];
  });

  // keeps missing values. The original methods drop them, which shifts later values to the wrong rows
  const cumulativeMethod = (name: string) =>
    function (this: DataFrame, { axis }: { axis?: 0 | 1 } = {}) {
      if (axis === undefined)
        warnOnce(
          'default axis',
          `cum${name} goes along each row, but in pandas down each column\nAdd { axis: 0 } for columns, or { axis: 1 } for rows`,
        );
      const results = mapAlongAxis(this, axis ?? 1, cumulative[`cum${name.toLowerCase()}`]!);
      const cells = axis === 0 ? results : this.columns.map((_, i) => results.map((row) => row[i]));
      return frameOf({ ...contentOf(this), cells });
    };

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

    ...Object.fromEntries(
      ['Sum', 'Prod', 'Min', 'Max'].map((name) => [`cum${name}`, cumulativeMethod(name)]),
    ),
    mode({ axis = defaultAxis('mode'), keep = 0 } = {}) {
      checkInteger('mode: keep', keep);
      const results = mapAlongAxis(this, axis, modesOf).map((modes) => modes[modes.length === 1 ? 0 : keep]);
      return seriesAlong(this, axis, results);
    },
    nUnique(axis = defaultAxis('nUnique', String)) {
      checkChoice('nUnique: the axis', axis, [0, 1]);
      const counts = mapAlongAxis(this, axis, (values) => frequencies(values).length);
      return seriesAlong(this, axis, counts);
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
      return frameOf(
        rows ? selectRows(subset, positionsOf(alignMask(this, rows, 'iloc'), this.shape[0]!)) : subset,
      );
    },
    loc({ rows, columns }: { rows?: Selector; columns?: Selector }) {
      const content = contentOf(this);
      const positions = columns && positionsOfLabels(columns, content.columns, 'column');
      const subset = positions ? selectColumns(content, positions) : content;
      if (!rows) return frameOf(subset);
      return frameOf(
        selectRows(subset, positionsOfLabels(alignMask(this, rows, 'loc'), this['$index'], 'label')),
      );
    },
    query(condition: Series | boolean[]) {
      const mask = alignMask(this, condition, 'query');
      const isEmpty = this.shape[0] === 0;
      if (!isEmpty && !(Array.isArray(mask) && isMask(mask)))
        throw new UserError("query: expected a boolean for each row, such as frame.node.eq('leader')");
      const positions = isEmpty ? [] : positionsOf(mask, this.shape[0]!);
      return frameOf(selectRows(contentOf(this), positions));
    },
    sortValues(by: string, { ascending = true } = {}) {
      const positions = sortedPositions(this['$getColumnData'](by, false), ascending);
      return frameOf(selectRows(contentOf(this), positions));
    },
    // axis 1 drops rows and axis 0 drops columns, as in danfojs and unlike pandas
    dropNa({ axis = 1 } = {}) {
      const content = contentOf(this);
      const cells = content.cells.map((column) => column());
      const isFullRow = (row: number) => !cells.some((values) => isMissing(values[row]));
      const isFullColumn = (i: number) => !cells[i]!.some(isMissing);
      const fullColumns = () => selectColumns(content, [...cells.keys()].filter(isFullColumn));
      const fullRows = () => selectRows(content, [...new Array(content.rowCount).keys()].filter(isFullRow));
      return frameOf(axis === 0 ? fullColumns() : fullRows());
    },

    // passes missing values to `callable`. The original method drops them, which shifts later values to the wrong positions
    apply(callable: (values: unknown[]) => unknown, { axis = defaultAxis('apply') } = {}) {
      const results = mapAlongAxis(this, axis, (values) => callable([...values]));
      checkInstantArithmetic('apply', arraysAlong(this, axis), results, (values) =>
        callable(values as unknown[]),
      );
      if (!Array.isArray(results[0])) return seriesAlong(this, axis, results);
      // as in pandas, the row labels are dropped if the number of rows changes
      const index = axis === 1 || results[0].length === this.shape[0] ? { index: this['$index'] } : {};
      // the constructor reads an array as rows, and an object as columns
      const frame = new DataFrame(axis === 1 ? results : { ...results }, { ...index, columns: this.columns });
      return index.index ? withKeysOf(this, frame) : frame;
    },
    applyMap(callable: (value: unknown) => unknown) {
      const result: DataFrame = applyMap.call(this, callable);
      const { cells } = contentOf(result);
      for (const [i, column] of contentOf(this).cells.entries())
        checkInstantArithmetic('applyMap', column(), cells[i]!(), (value) => callable(value));
      return withKeysOf(this, result);
    },

    fillNa(filler: unknown, { columns }: { columns?: string[] } = {}) {
      if (Array.isArray(filler) && filler.length !== columns?.length)
        throw new UserError(`fillNa: expected a value for each name in columns, received ${filler.length}`);
      const fill = (values: readonly unknown[], i: number) =>
        fillMissing(values, Array.isArray(filler) ? filler[i] : filler);
      return mapColumns(this, columns ?? this.columns, fill);
    },
    asType(column: string, type: string) {
      const result = mapColumns(this, [column], (values) => asType(values, type));
      Object.assign(result, { $dtypes: this.columns.map((name) => (name === column ? type : undefined)) });
      return result;
    },
    addColumn(name: string, data: Series | unknown[], { atIndex }: { atIndex?: number | string } = {}) {
      const { columns, cells, index, keys } = contentOf(this);
      if (columns.length === 0)
        return Array.isArray(data)
          ? new DataFrame({ [name]: data })
          : frameOf({ ...contentOf(data), columns: [name] });
      const values = normalizeColumn(valuesForRows(this, data, 'addColumn'));
      const position = typeof atIndex === 'string' ? columnIndex(this, atIndex) : (atIndex ?? columns.length);
      checkInteger('addColumn: atIndex', position);
      const column = () => values;
      if (columns.includes(name)) return mapColumns(this, [name], column);
      const names = columns.toSpliced(position, 0, name);
      const newCells = cells.toSpliced(position, 0, column);
      return frameOf({ columns: names, cells: newCells, index, keys });
    },
    $setColumnData(name: string, value: unknown) {
      assignColumn(this, name, value);
    },

    $getColumnData(name: string, asSeries = true) {
      const content = contentOf(this);
      const column = content.cells[columnIndex(this, name)]!;
      if (!asSeries) return column();
      return linkToFrame(fromContent(Series, { ...content, columns: [name], cells: [column] }), this);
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

/** Returns the axis that danfojs takes if none is given, and warns that pandas takes the other. `spell` writes an axis as an argument. */
function defaultAxis(method: string, spell = (axis: number): string => `{ axis: ${axis} }`): number {
  warnOnce(
    'result for each row',
    `${method} of a frame gives a result for each row, but in pandas for each column\nPass ${spell(0)} for columns, or ${spell(1)} for rows`,
  );
  return 1;
}

const arraysAlong = (frame: DataFrame, axis: number): unknown[][] =>
  frame[axis === 1 ? '$data' : '$dataIncolumnFormat'] as unknown[][];

/** Calls `compute` with each row (axis 1) or each column (axis 0). */
function mapAlongAxis<T>(frame: DataFrame, axis: number, compute: Statistic<T>): T[] {
  const [labels, noun] = axis === 1 ? [frame['$index'], 'row'] : [frame.columns, 'column'];
  return arraysAlong(frame, axis).map((values, i) => compute(values, `${noun} ${labels[i]}`));
}
