import type { Catalog } from './catalog.js';
import { literal } from './duck.js';

/** About this many rows are worked on at once, so that memory does not grow with the dataset. */
const BATCH_ROWS = 2_000_000;

export interface Batch {
  /** The number of rows of each run. */
  readonly rows: ReadonlyMap<string, number>;
  /** An SQL condition for these runs. */
  readonly filter: string;
}

/** Divides the runs in a table into batches. A batch ends with the run that fills it. */
export async function batchesOf(catalog: Catalog, from: string, batchRows = BATCH_ROWS): Promise<Batch[]> {
  const runs = await catalog.query<{ run_id: string; n: number }>(
    `SELECT run_id, count(*)::DOUBLE AS n FROM ${from} GROUP BY run_id ORDER BY run_id`,
  );
  const batches: Map<string, number>[] = [];
  let size = batchRows;
  for (const { run_id, n } of runs) {
    if (size >= batchRows) {
      batches.push(new Map());
      size = 0;
    }
    batches.at(-1)!.set(run_id, n);
    size += n;
  }
  return batches.map((rows) => {
    const names = [...rows.keys()].map(literal);
    // a range lets DuckDB skip parts of a Parquet file; a list of names would be compared with every row
    return { rows, filter: `run_id BETWEEN ${names[0]} AND ${names.at(-1)}` };
  });
}
