import type { DataFrame, Series } from 'danfojs-node';
import { danfojs } from '../../frames/danfo.js';
import type { Pivot } from '../../frames/group-methods.js';
import type { JoinType } from '../../frames/joined.js';
import type { RollingOptions, Width } from '../../frames/windows.js';

/** A danfojs DataFrame whose column names TypeScript checks. Each column is also a property, such as `runs.fault`. */
export type Frame<R extends object = Record<string, unknown>> = TypedFrame<R> & {
  [name in keyof R & string]: Series;
};

type ColumnName<R> = (keyof R & string) | (string & {});

type Groups = ReturnType<DataFrame['groupby']>;

interface TypedFrame<R extends object> extends DataFrame {
  readonly columns: (keyof R & string)[];
  // biome-ignore lint/suspicious/noExplicitAny: danfojs's own type does not allow missing values
  readonly values: any[][];
  column(name: keyof R & string): Series;
  head(rows?: number): Frame<R>;
  tail(rows?: number): Frame<R>;
  /** Moves all values down by this number of rows. Default: 1. */
  shift(periods?: number): Frame<R>;
  loc(labels: { rows?: (string | number | boolean)[] | Series; columns?: (keyof R & string)[] }): DataFrame;
  query(condition: Series | boolean[], options?: { inplace?: boolean }): Frame<R>;
  /** Takes a column or a list of columns. Anything else compiles too, because `groupby` explains it better than the compiler does. */
  groupby(names: ColumnName<R> | ColumnName<R>[] | object, options?: object): Groups;
  /** Groups rows by spans of time, such as `10s`, or by ranges of numbers. Spans without rows are included. */
  resample(width: Width, options: { on: keyof R & string }): Groups;
  /** For each row, makes the window that ends there. `width` is a number of rows, or a span of the column `on`: `10s`, or a number in its unit. */
  rolling(width: Width, options?: RollingOptions & { on?: keyof R & string }): Groups;
  /**
   * `{ index: 'fault', columns: 'workers', values: 'outage_s' }` makes a row for each fault, and a column for each number of workers. The
   * cells have the mean of `outage_s`, or another `aggregate`.
   */
  pivot(options: Pivot & { values: keyof R & string }): DataFrame;
  /** Joins the rows of two frames that have the same keys. */
  merge<S extends object>(
    other: Frame<S>,
    options: { on: (keyof R & keyof S & string) | (keyof R & keyof S & string)[]; how?: JoinType },
  ): Frame<R & S>;
  sortValues(by: keyof R & string, options?: { ascending?: boolean; inplace?: boolean }): Frame<R>;
  /** Returns a new frame in which this column is added or replaced. */
  addColumn<N extends string>(
    name: N,
    values: unknown[] | Series,
    options?: { inplace?: boolean; atIndex?: number | string },
  ): Frame<R & { [name in N]: unknown }>;
  /** This frame as a plain danfojs DataFrame. Use it for column names that TypeScript cannot check, such as those computed at run time. */
  readonly danfo: DataFrame;
}

/** Makes a danfojs DataFrame from rows. Missing numbers become NaN. Bigints become numbers if they fit, and otherwise digits. */
export function frame<R extends object>(rows: readonly R[]): Frame<R> {
  return new (danfojs().DataFrame)(rows) as unknown as Frame<R>;
}
