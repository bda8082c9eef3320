import { UserError } from '../common/errors.js';

/** What a row is: a run, an interval of a time series, or a request. */
export type Shape = 'runs' | 'series' | 'requests';

/** What a reader has found out about a file. */
interface LikelyReading {
  shape?: Shape;
  parameters?: readonly string[];
  /** A folder in which files with similar names have other runs. */
  folder?: string;
  /** A column that has words for failure, and its commonest values in lower case. */
  failure?: { heading: string; words: readonly string[] };
}

/** A file that no reader understands, or that can be read in several ways. `ingest` adds its columns and a query. */
export class UnclearFile extends UserError {
  constructor(
    readonly path: string,
    message: string,
    readonly likely: LikelyReading = {},
  ) {
    super(message);
  }
}
