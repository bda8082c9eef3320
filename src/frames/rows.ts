import type { DataFrame } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { contentOf, fromContent, type Label, valuesOf } from './cells.js';
import { withKeysOf } from './group-keys.js';
import { isSeries, isTable, labelKey, labelsDiffer, matchLabels } from './labels.js';
import { brief, checkInteger } from './options.js';
import {
  positionOfLabel,
  positionsOf,
  positionsOfLabels,
  selectColumns,
  selectRows,
  valuesAt,
} from './positions.js';
import { type Danfo, normalizeColumn, sortedPositions } from './values.js';

/** Returns the methods of DataFrame that find, add, drop or rename rows and columns by their labels. */
export function rowMethods({ DataFrame }: Danfo): ThisType<DataFrame> & object {
  const { rename } = Object.getPrototypeOf(DataFrame.prototype);
  return {
    at(label: Label, column: string) {
      return this['$getColumnData'](column, false)[positionOfLabel(contentOf(this), label)];
    },
    iat(row: number, column: number) {
      for (const position of [row, column]) checkInteger('iat', position);
      const { cells, rowCount } = contentOf(this);
      return cells[positionsOf([column], cells.length)[0]!]!()[positionsOf([row], rowCount)[0]!];
    },
    // the original method takes quadratic time, and matches substrings: `fault_confirmed` would also drop `fault`
    drop({ columns, index }: { columns?: string | string[]; index?: Label | Label[] } = {}) {
      if (columns === undefined && index === undefined)
        throw new UserError('drop: expected { columns: […] } or { index: […] }');
      const remaining = (labels: readonly Label[], dropped: Label | Label[], noun: string) => {
        const found = new Set(valuesAt(labels, positionsOfLabels([dropped].flat(), labels, noun)));
        return [...labels.keys()].filter((i) => !found.has(labels[i]!));
      };
      let content = contentOf(this);
      if (columns !== undefined)
        content = selectColumns(content, remaining(content.columns, columns, 'column'));
      if (index !== undefined) content = selectRows(content, remaining(this['$index'], index, 'label'));
      return fromContent(DataFrame, content);
    },
    sortIndex({ ascending = true } = {}) {
      return fromContent(DataFrame, selectRows(contentOf(this), sortedPositions(this['$index'], ascending)));
    },
    // the original method loses the columns of a frame without rows
    transpose() {
      const cells = (this['$data'] as unknown[][]).map(normalizeColumn);
      const columns = this.index.map((label) => String(labelKey(label)));
      return fromContent(DataFrame, { columns, cells, rowCount: this.shape[1]!, index: this.columns });
    },
    get T() {
      return this.transpose();
    },
    resetIndex() {
      const result = fromContent(DataFrame, contentOf(this));
      result['$resetIndex']();
      return result;
    },
    rename(mapper: Record<string, Label>, options?: { axis?: number }) {
      if (
        Object(mapper) !== mapper ||
        typeof mapper === 'function' ||
        Object.values(mapper).some((name) => Object(name) === name)
      )
        throw new UserError(`rename: expected the form { old_name: 'new_name' }, received ${brief(mapper)}`);
      const renamed: DataFrame = rename.call(this, mapper, options);
      return options?.axis === 0 ? renamed : withKeysOf(this, renamed);
    },
    // the original method takes the columns of another frame by position
    append(added: unknown, labels: Label | Label[]) {
      const { columns } = this;
      let rows = (Array.isArray(added) && Array.isArray(added[0]) ? added : [added]) as unknown[][];
      if (isTable(added)) {
        const names = isSeries(added) ? added.index : added.columns;
        if (names.length > columns.length) throw labelsDiffer('append', 'has more columns');
        // a Series without labels of its own is a plain row, as danfojs documents
        const isPlain = isSeries(added) && names.every((name, i) => name === i);
        const positions = isPlain ? undefined : matchLabels(columns, names, 'append');
        rows = (isSeries(added) ? [valuesOf(added)] : added['$data']) as unknown[][];
        if (positions) rows = rows.map((row) => valuesAt(row, positions));
      }
      const index = [labels ?? []].flat();
      if (index.length !== rows.length)
        throw new UserError(
          `append: expected ${rows.length} labels as the second argument, received ${index.length}`,
        );
      const result = new DataFrame(this['$data'].concat(rows), { columns, index: this.index.concat(index) });
      return withKeysOf(this, result, index);
    },
  };
}
