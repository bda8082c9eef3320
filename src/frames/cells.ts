import type { DataFrame, Series } from 'danfojs-node';
import { UserError } from '../common/errors.js';
import { type Danfo, dtypeOf, normalizeColumn } from './values.js';

export type FrameOrSeries = DataFrame | Series;
export type Label = string | number;

/** Returns the values of a column. Computing them can wait until the first call, because most columns of a wide frame are never used. */
export type LazyColumn = () => readonly unknown[];

/** The group of each row in a result of `groupby`, `resample` or `pivot`. Its labels only number the groups, so they fit no other result. */
export interface GroupKeys {
  readonly names: readonly string[];
  /** The values of each key, in the order of `names`. */
  readonly cells: readonly LazyColumn[];
  /** Tables that were derived from the same result share this, and their labels fit each other. */
  readonly origin: symbol;
  /** Whether `resetIndex` was called, which asks to match the rows by position. */
  readonly isReset?: boolean;
}

/** The content of a DataFrame or Series. Its arrays are never changed, so several frames can share them. */
export interface Content {
  readonly columns: readonly string[];
  /** The values of each column, in the order of `columns`. */
  readonly cells: readonly LazyColumn[];
  readonly rowCount: number;
  /** The labels of the rows. Default: 0, 1, 2 and so on. */
  readonly index?: readonly Label[] | undefined;
  readonly keys?: GroupKeys | undefined;
}

/** The content for a new DataFrame or Series. `rowCount` defaults to the length of the first column. */
export interface ContentInit extends Omit<Content, 'cells' | 'rowCount' | 'columns'> {
  readonly columns?: readonly string[] | undefined;
  readonly cells: readonly (LazyColumn | readonly unknown[])[];
  readonly rowCount?: number;
  /** The types of the columns, such as `int32`. Default: the types of their values. */
  readonly dtypes?: readonly (string | undefined)[] | undefined;
}

/** Returns a column that is computed at its first use. The values then replace the function, so its closure can be freed. */
export function lazyColumn(source: LazyColumn | readonly unknown[]): LazyColumn {
  return () => {
    if (typeof source === 'function') source = source();
    return source;
  };
}

/** Under this key, `fromContent` passes the content of a new frame through danfojs's constructor, without copying it. */
const INIT = Symbol('init');
const CONTENT = Symbol('content');
const ROWS = Symbol('rows');
const LABELS = Symbol('labels');
const DTYPES = Symbol('dtypes');

/** The private members of a DataFrame or Series. */
interface Internals {
  readonly $isSeries: boolean;
  $columns: readonly string[];
  [CONTENT]: Pick<Content, 'cells' | 'rowCount' | 'keys'>;
  /** The values row by row, as danfojs expects them. They are built when they are first needed. */
  [ROWS]: readonly unknown[] | undefined;
  [LABELS]: readonly Label[] | undefined;
  [DTYPES]: readonly (string | undefined)[];
  $setIndex(index?: readonly Label[]): void;
  $setContent(init: ContentInit): void;
}

/** Original methods of danfojs. They are called only with invalid input, so that they throw their usual errors. */
type Originals = Record<'$setIndex' | '$setValues', (this: Internals, values: readonly unknown[]) => void>;

export function contentOf(table: FrameOrSeries): Content {
  const { $columns: columns, [CONTENT]: content, [LABELS]: index } = table as unknown as Internals;
  return { columns, ...content, index };
}

export function rowsOf({ cells, rowCount }: Pick<Content, 'cells' | 'rowCount'>): unknown[][] {
  const columns = cells.map((column) => column());
  return Array.from({ length: rowCount }, (_, row) => columns.map((values) => values[row]));
}

/** Returns a Series's own array, which must not be changed. The getter `values` returns a copy. */
export const valuesOf = (series: Series): readonly unknown[] => contentOf(series).cells[0]!();

export function fromContent<T extends FrameOrSeries>(Class: new (data: never) => T, init: ContentInit): T {
  return new Class({ [INIT]: init } as never);
}

/** Gives `target` the content of `result`, and the types of `typed`. */
export function takeOver(target: FrameOrSeries, result: FrameOrSeries, typed: FrameOrSeries = result): void {
  const dtypes = (typed as unknown as Internals)[DTYPES];
  (target as unknown as Internals).$setContent({ ...contentOf(result), dtypes });
  if (target.ndim === 2) (target as DataFrame)['$setInternalColumnDataProperty']();
}

/** Returns methods that store a frame's values by column, and build its rows only when asked. Unpatched, danfojs always stores both. */
export function storageMethods({ NDframe }: Danfo): ThisType<Internals> & object {
  const { $setIndex, $setValues } = NDframe.prototype as unknown as Originals;
  return {
    get $dataIncolumnFormat() {
      const { cells } = this[CONTENT];
      return this.$isSeries ? cells[0]!() : cells.map((column) => column());
    },
    // ignores the empty array that danfojs's constructor assigns
    set $dataIncolumnFormat(_) {},
    get $data() {
      if (this.$isSeries) return this[CONTENT].cells[0]!();
      this[ROWS] ??= rowsOf(this[CONTENT]);
      return this[ROWS];
    },
    get shape() {
      return [this[CONTENT].rowCount, this.$isSeries ? 1 : this.$columns.length];
    },
    get $index() {
      this[LABELS] ??= Array.from({ length: this[CONTENT].rowCount }, (_, row) => row);
      return this[LABELS];
    },
    set $index(labels: readonly Label[]) {
      this[LABELS] = labels;
    },
    get $dtypes() {
      const { cells } = this[CONTENT];
      this[DTYPES] = cells.map((column, i) => this[DTYPES][i] ?? dtypeOf(column()));
      return this[DTYPES];
    },
    set $dtypes(dtypes: readonly (string | undefined)[]) {
      this[DTYPES] = dtypes;
    },

    $setContent(init: ContentInit) {
      const { cells, columns = cells.map((_, i) => String(i)), index, keys, dtypes = [], rowCount } = init;
      if (!this.$isSeries && columns.length !== cells.length)
        throw new UserError(`expected ${cells.length} column names, received ${columns.length}`);
      if (!this.$isSeries && new Set(columns).size < columns.length)
        throw new UserError(`two columns have the same name: ${columns.join(', ')}`);
      const lazyCells = cells.map((column) => (typeof column === 'function' ? column : () => column));
      this[CONTENT] = { cells: lazyCells, rowCount: rowCount ?? lazyCells[0]?.().length ?? 0, keys };
      this.$columns = columns.slice();
      this[ROWS] = undefined;
      this[DTYPES] = dtypes.slice();
      this[LABELS] = index;
    },
    $setIndex(index?: readonly Label[]) {
      // if labels are repeated or their number is wrong, the original method throws
      if (index && (index.length !== this[CONTENT].rowCount || !areUnique(index)))
        $setIndex.call(this, index);
      this[LABELS] = index?.slice();
      this[CONTENT] = { ...this[CONTENT], keys: undefined };
    },
    $resetIndex() {
      const { keys } = this[CONTENT];
      this[LABELS] = undefined;
      this[CONTENT] = { ...this[CONTENT], keys: keys && { ...keys, isReset: true } };
    },
    $setValues(values: unknown[], checkLength = true) {
      const { rowCount, keys } = this[CONTENT];
      if (checkLength && values.length !== rowCount) $setValues.call(this, values);
      const cells = this.$isSeries ? [normalizeColumn(values)] : rowsToColumns(values, this.$columns);
      const columns = this.$isSeries || cells.length === this.$columns.length ? this.$columns : undefined;
      this.$setContent({ cells, columns, ...(values.length === rowCount && { index: this[LABELS], keys }) });
    },

    loadArrayIntoNdframe({ data, ...init }: ContentInit & { data: unknown[] }) {
      const cells = this.$isSeries ? [normalizeColumn(data)] : rowsToColumns(data, init.columns);
      this.$setContent({ ...init, cells });
      this.$setIndex(init.index);
    },
    loadObjectIntoNdframe({ data, columns, ...init }: ContentInit & { data: object }) {
      const wrapper = data as { [INIT]?: ContentInit };
      if (wrapper[INIT]) return this.$setContent(wrapper[INIT]);
      let byName = Array.isArray(data) ? objectsToColumns(data) : Object.entries(data);
      if (
        this.$isSeries ||
        !byName.every(([, values]) => Array.isArray(values) || ArrayBuffer.isView(values))
      )
        throw new UserError('expected an array of values for each column: for a Series, pass its .values');
      // as in pandas, names that the data has select its columns. Other names rename them, as in danfojs
      const selected = columns?.map((name) => byName.find(([own]) => own === name));
      if (selected?.length && selected.every(Boolean)) byName = selected as typeof byName;
      const cells = byName.map(([, values]) => normalizeColumn(values));
      const lengths = cells.map((values) => values.length);
      if (new Set(lengths).size > 1) throw new UserError(`columns of different lengths: ${lengths}`);
      this.$setContent({ ...init, columns: columns ?? byName.map(([name]) => name), cells });
      this.$setIndex(init.index);
    },
  };
}

/** Converts rows to named columns. Rows may list their keys in different orders, so values are looked up by name (unlike in danfojs). */
function objectsToColumns(rows: readonly Record<string, unknown>[]): [string, unknown[]][] {
  const names = new Set<string>();
  for (const row of rows) for (const name of Object.keys(row)) names.add(name);
  return [...names].map((name) => [name, rows.map((row) => row[name])]);
}

function rowsToColumns(rows: readonly unknown[], names: readonly string[] = []): unknown[][] {
  if (rows.length === 0) return names.map(() => []);
  if (!Array.isArray(rows[0])) return [normalizeColumn(rows)];
  const { length } = rows[0];
  const other = rows.findIndex((row) => (row as unknown[])?.length !== length);
  if (other >= 0) throw new UserError(`expected ${length} values in row ${other}, as in the first row`);
  return rows[0].map((_, i) => normalizeColumn((rows as unknown[][]).map((row) => row[i])));
}

function areUnique(index: readonly Label[]): boolean {
  // labels usually ascend, which is much faster to check than building a set
  let end = 1;
  while (end < index.length && index[end]! > index[end - 1]!) end++;
  return end >= index.length || new Set(index).size === index.length;
}
