import type { Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { mapColumns } from './arithmetic.js';
import { type ContentInit, contentOf, fromContent, type Label, valuesOf } from './cells.js';
import { asType, fillMissing } from './conversions.js';
import { withKeysOf } from './group-keys.js';
import { checkInstantArithmetic } from './instant-arithmetic.js';
import { isSeries, valuesForRows } from './labels.js';
import { brief, checkChoice, checkInteger } from './options.js';
import {
  alignMask,
  positionOfLabel,
  positionsOf,
  positionsOfLabels,
  type Selector,
  selectRows,
} from './positions.js';
import { cumulative, presentNumbers, quantile, statistics } from './statistics.js';
import {
  type Danfo,
  frequencies,
  groupEqualRows,
  isMissing,
  modesOf,
  normalizeColumn,
  sortedPositions,
  toComparable,
} from './values.js';

export function seriesMethods({ Series, Dt, Str }: Danfo): ThisType<Series> & object {
  const seriesOf = (init: ContentInit) => fromContent(Series, init);
  const rowsAt = (series: Series, rows: readonly number[]) => seriesOf(selectRows(contentOf(series), rows));
  return {
    ...Object.fromEntries(Object.entries(statistics).map(([name, statistic]) => [name, asMethod(statistic)])),
    quantile(fraction = 0.5) {
      if (!(typeof fraction === 'number' && fraction >= 0 && fraction <= 1))
        throw new UserError(
          `quantile: expected one number from 0 to 1, such as 0.99, received ${brief(fraction)}`,
        );
      return quantile(presentNumbers(valuesOf(this), `column ${this.columns[0]}`).sort(), fraction);
    },

    mode() {
      return modesOf(valuesOf(this));
    },
    cumOps(operation: string) {
      return mapColumns(this, (values, name) => cumulative[`cum${operation}`]!(values, `column ${name}`));
    },
    argMax() {
      return positionOfExtreme(this, (a, b) => a > b);
    },
    argMin() {
      return positionOfExtreme(this, (a, b) => a < b);
    },
    // the original method returns labels, not positions
    argSort({ ascending = true } = {}) {
      return mapColumns(this, (values) => sortedPositions(values, ascending));
    },
    sortValues({ ascending = true } = {}) {
      return rowsAt(this, sortedPositions(valuesOf(this), ascending));
    },

    iloc(rows: Selector) {
      return rowsAt(this, positionsOf(alignMask(this, rows, 'iloc'), this.shape[0]!));
    },
    loc(rows: Selector) {
      return rowsAt(this, positionsOfLabels(alignMask(this, rows, 'loc'), this['$index'], 'label'));
    },
    iat(row: number) {
      checkInteger('iat', row);
      return valuesOf(this)[positionsOf([row], this.shape[0]!)[0]!];
    },
    at(label: Label) {
      return valuesOf(this)[positionOfLabel(contentOf(this), label)];
    },

    asType(type: string) {
      const cells = [normalizeColumn(asType(valuesOf(this), type))];
      return seriesOf({ ...contentOf(this), cells, dtypes: [type] });
    },
    fillNa(filler: unknown) {
      if (!isSeries(filler)) return mapColumns(this, (values) => fillMissing(values, filler));
      const fillers = valuesForRows(this, filler, 'fillNa');
      return mapColumns(this, (values) =>
        normalizeColumn(values.map((one, i) => (isMissing(one) ? fillers[i] : one))),
      );
    },
    // as in danfojs, and unlike in pandas, a value that the object does not name stays as it is
    map(mapper: ((value: unknown, i: number) => unknown) | Record<string, unknown>) {
      if (typeof mapper !== 'function' && mapper?.constructor?.name !== 'Object')
        throw new UserError(
          `map: expected a function or an object such as { leader: 1 }, received ${brief(mapper)}`,
        );
      const convert = (value: unknown, i: number) => {
        if (typeof mapper === 'function') return mapper(value, i);
        return Object.hasOwn(mapper, String(value)) ? mapper[String(value)] : value;
      };
      return mapValues(this, convert, 'map');
    },
    apply(callable: (value: unknown) => unknown) {
      if (typeof callable !== 'function')
        throw new UserError(`apply: expected a function, received ${brief(callable)}`);
      return mapValues(this, (value) => callable(value), 'apply');
    },
    // the original method loses the keys of groups
    dropNa() {
      const values = valuesOf(this);
      return rowsAt(
        this,
        [...values.keys()].filter((row) => !isMissing(values[row])),
      );
    },
    append(added: unknown, labels: Label | Label[]) {
      const values = isSeries(added) ? valuesOf(added) : [added].flat();
      const index = [labels ?? []].flat();
      if (index.length !== values.length)
        throw new UserError(
          `append: expected ${values.length} labels as the second argument, received ${index.length}`,
        );
      const result = new Series(valuesOf(this).concat(values), {
        index: this.index.concat(index),
        columns: this.columns,
      });
      return withKeysOf(this, result, index);
    },
    get dt() {
      return new Dt(this);
    },
    // the original getter refuses a column in which all text is missing
    get str() {
      if (this.dtype === 'string' || valuesOf(this).every(isMissing)) return new Str(this);
      throw new UserError(`.str needs text, and ${this.columns[0]} has none: call .asType('string') first`);
    },

    // the original method can reverse the Series that it is called on, and takes quadratic time
    dropDuplicates({ keep = 'first' } = {}) {
      checkChoice('dropDuplicates: keep', keep, ['first', 'last']);
      const positions = groupEqualRows([valuesOf(this)]).map((rows) => rows.at(keep === 'last' ? -1 : 0)!);
      positions.sort((a, b) => a - b);
      return rowsAt(this, positions);
    },
    unique() {
      const values = valuesOf(this.dtype === 'datetime' ? this.dropDuplicates() : this);
      return seriesOf({ cells: [[...new Set(values)]] });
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

const mapValues = (series: Series, convert: (value: unknown, row: number) => unknown, method: string) =>
  mapColumns(series, (values) => {
    const results = values.map(convert);
    checkInstantArithmetic(method, values, results, convert);
    return normalizeColumn(results);
  });

const asMethod = (statistic: (typeof statistics)[string]) =>
  function (this: Series) {
    return statistic(valuesOf(this), `column ${this.columns[0]}`);
  };

function positionOfExtreme(series: Series, isBetter: (a: number, b: number) => boolean): number {
  const keys = toComparable(valuesOf(series)) as readonly number[];
  let best = -1;
  for (let i = 0; i < keys.length; i++)
    if (!isMissing(keys[i]) && (best < 0 || isBetter(keys[i]!, keys[best]!))) best = i;
  if (best < 0)
    throw new UserError(`${series.columns[0]} has no value, so it has no largest or smallest one`);
  return best;
}

/** Returns the methods of `.str` in which danfojs gives other text than pandas. */
export function textMethods({ Str }: Danfo): ThisType<{ series: Series }> & object {
  const { slice, substring } = Str.prototype;
  const mapTexts = (series: Series, convert: (text: string, row: number) => unknown) =>
    mapColumns(series, (values) =>
      normalizeColumn(values.map((one, row) => (isMissing(one) ? null : convert(String(one), row)))),
    );
  return {
    // the original method only replaces the first match
    replace(search: string | RegExp = '', replacement = '') {
      if (typeof search === 'string')
        return mapTexts(this.series, (text) => text.replaceAll(search, () => replacement));
      const pattern = new RegExp(search, `${search.flags.replace('g', '')}g`);
      return mapTexts(this.series, (text) => text.replace(pattern, replacement));
    },
    concat(other: string | string[] | Series, position = 1) {
      checkChoice('concat: the position', position, [0, 1]);
      const others = typeof other === 'object' ? valuesForRows(this.series, other, 'concat') : undefined;
      return mapTexts(this.series, (text, row) => {
        const added = others ? others[row] : other;
        if (isMissing(added)) return null;
        return position === 1 ? `${text}${added}` : `${added}${text}`;
      });
    },
    // without an end, the original methods end after the first character
    slice(start = 0, end = Infinity) {
      return slice.call(this, start, end);
    },
    substring(start = 0, end = Infinity) {
      return substring.call(this, start, end);
    },
  };
}
