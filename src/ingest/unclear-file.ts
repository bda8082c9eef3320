import { UserError } from '../common/errors.js';

/** What a row is: a run, an interval of a time series, or a request. */
export type Shape = 'runs' | 'series' | 'requests';

/** A file that no reader understands, or that can be read in several ways. `ingest` adds its columns and a query. */
export class UnclearFile extends UserError {
  constructor(
    readonly path: string,
    message: string,
  ) {
    super(message);
  }
}
