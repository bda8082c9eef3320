import type { RequestArrays } from '../../dataset/request-arrays.js';
import type { Column, Row } from '../../dataset/schema.js';

/** A run with all its requests. Times are ns from the start of its load. */
export interface RunRequests
  extends Pick<Row<'runs'>, 'workload' | 'arrivals' | 'fault' | 'status' | 'duration_s'> {
  /** The start of the load, in Unix time. */
  readonly start_ns: bigint;
  readonly endNs: number;
  readonly faultNs: number | null;
  readonly liftNs: number | null;
  /** A request is late if it has not succeeded this long after it was due. */
  readonly lateAfterNs: number;
  /** Only the kinds of which the run has a request. */
  readonly kinds: readonly RequestArrays[];
  /** Has a place for each request, and may be overwritten at will. */
  readonly scratch: Float64Array;
}

/** A small table that sums up requests. The requests are read once for all digests, whereas SQL would read them for each sum. */
export interface Digest<Input = never> {
  readonly name: string;
  /** All but `run_id`, which is added. */
  readonly columns: readonly { readonly name: string; readonly type: string }[];
  /** A query with a column `run_id`. `rowsOf` gets the rows of its run. */
  readonly inputs?: string;
  rowsOf(run: RunRequests, inputs: readonly Input[]): readonly object[];
}

export function digestColumns(types: Readonly<Record<string, Column['type']>>): Digest['columns'] {
  return Object.entries(types).map(([name, type]) => ({ name, type }));
}

/** Divides as `//` does in DuckDB, so that a time shortly before 0 is in the first span. */
export function spanOf(ns: number, widthNs: number): number {
  return (ns / widthNs) | 0;
}

/** Rows that are made when they are first asked for, so that time without requests costs nothing. */
export class NumberedRows<R> {
  private readonly rows = new Map<number, R>();
  private readonly create: (number: number) => R;
  private lastNumber = 0;
  private last: R | undefined;

  constructor(create: (number: number) => R) {
    this.create = create;
  }

  get(number: number): R {
    if (number === this.lastNumber && this.last) return this.last;
    this.lastNumber = number;
    this.last = this.rows.get(number);
    if (!this.last) {
      this.last = this.create(number);
      this.rows.set(number, this.last);
    }
    return this.last;
  }

  all(): R[] {
    return [...this.rows.values()];
  }
}
