// Displays a dataset: its setup, and the tables with which to start.

import { basename } from 'node:path';
import { escapeHtml } from '../../common/html.js';
import { textTable } from '../../common/table.js';
import type { Dataset } from '../../dataset/open.js';
import { NOT_RECORDED } from '../../format/setup/values.js';
import { setupTable } from '../../format/tables/setup.js';
import type { MimeBundle } from './display.js';
import { formatValue } from './table.js';

/** Of the rows that `dataset info` prints. Workloads are numbered if there are several. */
const MAIN_SETUP = /^(Runs|Database|Nodes|Workload( \d+)?|Trials|Host|Source)$/;

const MAIN_TABLES = {
  performance: 'throughput and latency of each trial',
  performance_summary: 'their means and ratios to the baseline, with 95% confidence intervals',
  impact: 'outage and lost writes of each run',
  series: 'throughput over time',
  runs: 'configuration of each run',
};

/** The datasets that a notebook opened. */
export const notebookDatasets = new WeakSet<object>();

export function isDataset(value: unknown): value is Dataset {
  return notebookDatasets.has(Object(value));
}

export async function datasetBundle(data: Dataset): Promise<MimeBundle> {
  const setup = (await setupTable.rows(data))
    .filter(({ item, value }) => MAIN_SETUP.test(String(item)) && value !== NOT_RECORDED)
    .map(({ item, value }) => ({ setup: item, value: formatValue(value) }));
  const tables = [];
  for (const [table, content] of Object.entries(MAIN_TABLES)) {
    const [count] = await data.query<{ n: number }>(`SELECT count(*) AS n FROM ${table}`);
    if (count?.n) tables.push({ table, rows: formatValue(count.n), content });
  }
  const title = `Dataset ${basename(data.folder)}`;
  const advice =
    "data.sql('show tables') lists all tables, and data.sql('describe runs') the columns of one.";
  const texts = [textTable(['setup', 'value'], setup), textTable(['table', 'rows', 'content'], tables)];
  return {
    'text/html': `<p><b>${escapeHtml(title)}</b></p>${wrappingTable(setup)}${wrappingTable(tables)}<p>${advice}</p>`,
    'text/plain': [title, ...texts, advice].join('\n'),
  };
}

function wrappingTable(rows: readonly object[]): string {
  const line = (tag: string, cells: unknown[]) =>
    `<tr>${cells.map((cell) => `<${tag} style="text-align:left">${escapeHtml(String(cell))}</${tag}>`).join('')}</tr>`;
  const body = rows.map((row) => line('td', Object.values(row)));
  return `<table>\n<thead>${line('th', Object.keys(rows[0] ?? {}))}</thead>\n<tbody>\n${body.join('\n')}\n</tbody>\n</table>`;
}
