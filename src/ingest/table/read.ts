// Recognizes a table of runs or a time series, and reads it.

import { rethrowBugs } from '../../common/environment-error.js';
import { UserError } from '../../common/errors.js';
import type { Head } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import type { TableContent } from '../totals/run.js';
import { loadCells } from './load.js';
import { measureOfSeries } from './measures.js';
import { readRuns } from './runs.js';
import { readSeries } from './series.js';
import { shapeOfTable } from './shape.js';

export interface FoundTable {
  kind: 'totals' | 'series';
  /** Whether another table beside it is read in its place. */
  isSecondChoice: boolean;
  /** @throws UserError if the table can be read in several ways, or has a wrong cell */
  read(): Promise<TableContent>;
}

/** Looks only at the first rows, because a log may be large. */
export async function tableIn(head: Head, told: Told): Promise<FoundTable | undefined> {
  // the reader of logs reports a damaged file
  const sample = await loadCells(head, told, 'head').catch((error) => void rethrowBugs(error));
  const found = sample && (await shapeOfTable(sample, told));
  if (!found) return undefined;
  const read = async () => {
    const table = await loadCells(head, told, 'whole');
    if (!table) throw new UserError(`${head.path} changed while it was read: repeat the command`);
    return found.shape === 'runs' ? readRuns(table, told) : readSeries(table, found.clock, told);
  };
  // nested or long files beside a plain table are usually what it was made from
  if (found.shape === 'runs') return { kind: 'totals', isSecondChoice: sample.isReshaped === true, read };
  const hasRate = sample.columns.some((column) =>
    /^(throughput|count|cumulative)$/.test(measureOfSeries(column)?.role ?? ''),
  );
  return { kind: 'series', isSecondChoice: !hasRate, read };
}
