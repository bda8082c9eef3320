// Adds the columns of `performance` that a mean depends on, if the user's query left them out.

import type { Columns, DataRow } from '../data/rows.js';
import {
  CONFIGURATION_COLUMNS,
  differences,
  differIn,
  findTrials,
  type Matches,
} from '../data/trial-lookup.js';
import { AXES, channelOptions, type PlotOptions } from './options.js';

/** The rates and `seconds` show whether a percentile falls on failed requests, and how many requests it has. */
const HIDDEN_COLUMNS = [
  ...CONFIGURATION_COLUMNS,
  'block_id',
  'seconds',
  'throughput_per_s',
  'failed_per_s',
  'note',
];

export interface CompletedTable {
  columns: Columns;
  /** The columns that the table lacks, and that its rows do not determine. */
  unknown: string[];
  origins: Matches['origins'];
}

export function withHiddenColumns(table: Columns, options: PlotOptions<DataRow>): CompletedTable {
  const fields = AXES.flatMap((axis) => channelOptions(options[axis]).field ?? []);
  const missing = HIDDEN_COLUMNS.filter((name) => !table.has(name));
  const numberFields = fields.filter((field) => table.get(field)?.some((value) => typeof value === 'number'));
  const matches = missing.length > 0 ? findTrials(table, numberFields) : undefined;
  if (!matches) return { columns: table, unknown: [], origins: new Map() };

  const { trialsOfRows, origins } = matches;
  const distinct = [...new Set(trialsOfRows)];
  const unknown = missing.filter((name) =>
    distinct.some((trials) => trials.length === 0 || differIn(trials, name)),
  );
  const found = missing.filter((name) => !unknown.includes(name));
  const hidden = found.map((name) => [name, trialsOfRows.map(([trial]) => trial?.[name])] as const);
  return { columns: new Map([...table, ...hidden]), unknown, origins };
}

/** Says what the query should select, so that means can be checked and paired. */
export function unknownColumnNotes(
  { columns, unknown }: CompletedTable,
  options: PlotOptions<DataRow>,
): string[] {
  const mayMix = differences((name) => unknown.includes(name));
  const needed = mayMix.some((name) => name !== 'kind') && !columns.has('setting') ? ['setting'] : [];
  if (mayMix.includes('kind')) needed.push('kind');
  const isUnpaired = options.baseline !== undefined && unknown.includes('block_id') && !columns.has('block');
  return [
    ...(needed.length > 0 ? [`Means may mix configurations: select ${needed.join(' and ')}.`] : []),
    ...(isUnpaired ? ['Trials are not paired with the baseline: select block_id.'] : []),
  ];
}
