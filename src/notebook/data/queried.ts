import type { DataRow } from './rows.js';

/** What the queries of a dataset have read. */
export interface QueriedTrials {
  trials: readonly DataRow[];
  /** The names of the columns in their results. */
  columns: Set<string>;
  isClosed?: true;
}

/** The newest first. They outlive their dataset, as the results of its queries do. */
export const allQueried: QueriedTrials[] = [];
