import { pdflatexWarning } from '../../common/latex.js';
import type { Dataset } from '../../dataset/open.js';
import type { TableFormat } from '../../format/tables/formats.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { addFileOptions, chooseData, type DataOptions, WHERE_OPTION } from '../data-or-log.js';
import { examples } from '../examples.js';
import { choice, type DefineCommand } from '../options.js';
import { print, printAside } from '../terminal.js';

const LATEX_COMMENTS = /^%.*/gm;

export const summary: DefineCommand = (program) => {
  const command = program
    .command('summary')
    .description('print outages, throughput and latency, for the terminal or a paper')
    .option(
      '--data <dir>',
      `folder of the dataset, or a file or folder as ingest takes it; default: ${STUDY}`,
    )
    .option(...WHERE_OPTION)
    .addOption(
      choice('--format <format>', 'output format', ['table', 'latex', 'markdown', 'csv', 'json'], 'table'),
    );
  addFileOptions(command)
    .configureHelp(examples('npm run summary', 'npm run summary -- --data data/shipped/study --format latex'))
    .addHelpText(
      'after',
      `
The formats table, latex (booktabs) and markdown have the same tables: outages, and the means, ratios and confidence intervals
of “performance_summary”.

CSV and JSON have other numbers: a row for the reads, or the writes, of each whole run, from its start to its end. Their columns:
  op                “query” for reads, “exec” for writes, “request” if that is not known
  n_indeterminate   requests whose outcome is unknown, for example after a timeout
  n_censored        requests still in flight at the end of the run
  n_dropped         requests that were never sent
  throughput_per_s  successful requests per second, over the planned length of the whole run
  mean_ms, max_ms   latency of successful requests, measured from when they should have been sent
  p50_ms … p999_ms  percentiles of the latency, from 50 to 99.9 % (nearest rank)
A dataset with stated outages also has the columns outage_s and failover_s.`,
    )
    .action(async ({ format, ...options }: DataOptions & { format: TableFormat | 'csv' | 'json' }) => {
      const { withDataset } = await import('../../open/dataset.js');
      const { printChangesWarning } = await import('../../sharing/verify/checksums.js');
      const { runsWithoutOperations, summarySqlOf } = await import('../../results/derived/summary.js');
      const { spreadsheetCsv } = await import('../../common/csv.js');
      using chosen = await chooseData(options);
      const { data, database } = chosen;
      await printChangesWarning(data);
      if (format !== 'csv' && format !== 'json') {
        const text = await withDataset(data, (dataset) => tablesText(dataset, format), database);
        print(text);
        if (format === 'latex') printAside(pdflatexWarning(text.replace(LATEX_COMMENTS, ''), 'these tables'));
        return;
      }
      const [rows, columns, emptyRuns] = await withDataset(
        data,
        async (dataset) => {
          const sql = await summarySqlOf(dataset);
          return Promise.all([dataset.query(sql), dataset.columns(sql), runsWithoutOperations(dataset)]);
        },
        database,
      );
      for (const { run_id, status_reason } of emptyRuns)
        printAside(`note: ${run_id} has no requests: ${status_reason ?? 'none were recorded'}\n`);
      const names = Object.keys(columns);
      if (format === 'json') print(`${JSON.stringify(rows, null, 2)}\n`);
      else print(spreadsheetCsv(names, rows));
    });
};

async function tablesText(data: Dataset, format: TableFormat): Promise<string> {
  const { openingOf } = await import('../../format/findings/opening.js');
  const { TABLE_FORMATS } = await import('../../format/tables/formats.js');
  const { performanceText } = await import('../../format/tables/performance-text.js');
  const tables = await performanceText(data, format);
  const answer = format === 'table' && (await openingOf(data)).text;
  return answer ? `${TABLE_FORMATS.table.remark(answer)}\n${tables}` : tables;
}
