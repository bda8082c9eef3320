import { datasetToRead } from '../../dataset/places.js';
import type { SummaryRow } from '../../results/derived/summary.js';
import { choice, type DefineCommand } from '../options.js';
import { print, printAside } from '../terminal.js';

export const summary: DefineCommand = (program) => {
  program
    .command('summary')
    .description(
      'print the disruption and lost writes of each configuration, and the throughput and latency of each run',
    )
    .requiredOption('--data <dir>', 'folder of the dataset')
    .addOption(choice('--format <format>', 'output format', ['table', 'csv', 'json'], 'table'))
    .addHelpText(
      'after',
      `
The first table has the answers: the mean of the trials that came back, with their range. CSV and JSON have only the second.

Columns of the second table:
  op                “query” for reads, “exec” for writes, “request” if that is not known
  n_indeterminate   requests whose outcome is unknown, for example after a timeout
  n_censored        requests still in flight at the end of the run
  n_dropped         requests that were never sent
  throughput_per_s  successful requests per second, over the planned length of the load
  mean_ms, max_ms   latency of successful requests, measured from when they should have been sent
  p50_ms … p999_ms  percentiles of the latency, from 50 to 99.9 % (nearest rank)

Example:
  npm run summary -- --data data/reference --format csv
`,
    )
    .action(async ({ data: dir, format }: { data: string; format: 'table' | 'csv' | 'json' }) => {
      const { withDataset } = await import('../../compat/open.js');
      const { printChangesWarning } = await import('../../sharing/verify/checksums.js');
      const { runsWithoutOperations, SUMMARY_SQL, summary } = await import(
        '../../results/derived/summary.js'
      );
      const { spreadsheetCsv } = await import('../../common/csv.js');
      const { textTable } = await import('../../common/table.js');
      const { answersOfConfigurations } = await import('../../answers/answers-of-configurations.js');
      const data = datasetToRead(dir);
      await printChangesWarning(data);
      const [rows, columns, emptyRuns, answers] = await withDataset(data, (dataset) =>
        Promise.all([
          summary(dataset),
          dataset.columns(SUMMARY_SQL),
          runsWithoutOperations(dataset),
          format === 'table' ? answersOfConfigurations(dataset) : '',
        ]),
      );
      for (const { run_id, status_reason } of emptyRuns)
        printAside(`note: ${run_id} has no requests: ${status_reason ?? 'none were recorded'}\n`);
      const names = Object.keys(columns) as (keyof SummaryRow)[];
      if (answers) print(`${answers}\n`);
      if (format === 'json') print(`${JSON.stringify(rows, null, 2)}\n`);
      else print((format === 'csv' ? spreadsheetCsv : textTable)(names, rows));
    });
};
