import type { Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { type ContentInit, contentOf, fromContent, returnOrUpdate, valuesOf } from './cells.js';
import { asType, type InPlace } from './frames.js';
import { positionsOf, positionsOfLabels, type Selector, selectRows } from './positions.js';
import { cumulative, presentNumbers, quantile, statistics } from './statistics.js';
import {
  type Danfo,
  frequencies,
  groupEqualRows,
  isMissing,
  normalizeColumn,
  sortedPositions,
  toComparable,
} from './values.js';

export function seriesMethods({ Series }: Danfo): ThisType<Series> & object {
  const { sub, boolOps } = Object.getPrototypeOf(Series.prototype); // the unpatched methods
  const seriesOf = (init: ContentInit) => fromContent(Series, init);
  const rowsAt = (series: Series, rows: readonly number[]) => seriesOf(selectRows(contentOf(series), rows));
  return {
    ...Object.fromEntries(Object.entries(statistics).map(([name, statistic]) => [name, asMethod(statistic)])),
    quantile(fraction = 0.5) {
      return quantile(presentNumbers(valuesOf(this), `column ${this.columns[0]}`).sort(), fraction);
    },

    cumOps(operation: string, { inplace = false }) {
      const values = cumulative[`cum${operation}`]!(valuesOf(this), `column ${this.columns[0]}`);
      return returnOrUpdate(
        this,
        new Series(values, { index: this['$index'], columns: this.columns }),
        inplace,
      );
    },

    sub(other: Series | number, { inplace = false }: InPlace = {}) {
      // nanosecond times are strings, because numbers would lose digits. They are subtracted as bigints, and the difference fits a number
      const hasIntegers = (series: Series) =>
        valuesOf(series).every((value) => isMissing(value) || /^-?\d+$/.test(value as string));
      if (typeof other !== 'object' || this.dtypes[0] !== 'string' || ![this, other].every(hasIntegers))
        return sub.call(this, other, { inplace });
      if (other.shape[0] !== this.shape[0])
        throw new UserError(`sub: expected ${this.shape[0]} values, received ${other.shape[0]}`);
      const subtrahends = valuesOf(other);
      const differences = valuesOf(this).map((value, i) => {
        const subtrahend = subtrahends[i];
        if (isMissing(value) || isMissing(subtrahend)) return null;
        return Number(BigInt(value as string) - BigInt(subtrahend as string));
      });
      const cells = [normalizeColumn(differences)];
      return returnOrUpdate(this, seriesOf({ ...contentOf(this), cells }), inplace);
    },

    boolOps(other: Series | unknown[] | number | string, operation: string) {
      if (typeof other !== 'object' || Array.isArray(other)) return boolOps.call(this, other, operation);
      // nanosecond times are strings, so they are compared as bigints: as strings, '10' < '9'
      const all = toComparable([...valuesOf(this), ...valuesOf(other)]);
      const { length } = valuesOf(this);
      const left = { $data: all.slice(0, length), $index: this['$index'], config: this.config };
      return boolOps.call(left, all.slice(length), operation);
    },

    sortValues({ ascending = true, inplace = false } = {}) {
      return returnOrUpdate(this, rowsAt(this, sortedPositions(valuesOf(this), ascending)), inplace);
    },
    iloc(rows: Selector) {
      return rowsAt(this, positionsOf(rows, this.shape[0]!));
    },
    loc(rows: Selector) {
      return rowsAt(this, positionsOfLabels(rows, this['$index'], 'label'));
    },
    asType(type: string, { inplace = false }: InPlace = {}) {
      const cells = [normalizeColumn(asType(valuesOf(this), type))];
      return returnOrUpdate(this, seriesOf({ ...contentOf(this), cells, dtypes: [type] }), inplace);
    },
    // the original method can reverse the Series that it is called on, and takes quadratic time
    dropDuplicates({ keep = 'first', inplace = false }: InPlace & { keep?: 'first' | 'last' } = {}) {
      const positions = groupEqualRows([valuesOf(this)]).map((rows) => rows.at(keep === 'last' ? -1 : 0)!);
      positions.sort((a, b) => a - b);
      return returnOrUpdate(this, rowsAt(this, positions), inplace);
    },

    nUnique() {
      return frequencies(valuesOf(this)).length;
    },
    // the original method truncates numbers, so it counts both 3.2 and 3.5 as 3
    valueCounts() {
      const counts = frequencies(valuesOf(this));
      const index = counts.map(([value]) => value as string);
      return seriesOf({ cells: [counts.map(([, count]) => count)], index });
    },
  };
}

const asMethod = (statistic: (typeof statistics)[string]) =>
  function (this: Series) {
    return statistic(valuesOf(this), `column ${this.columns[0]}`);
  };
