import type { IngestOptions } from '../../ingest/ingest.js';
import { examples } from '../examples.js';
import { addLogOptions } from '../log-options.js';
import { type DefineCommand, KEEP_REQUESTS_OPTION, LICENSE_OPTION, seconds } from '../options.js';
import { print } from '../terminal.js';

export const ingest: DefineCommand = (program) => {
  const command = program
    .command('ingest')
    .description(
      'make a dataset from runs that were recorded with collect, or from the logs or totals of your own load',
    )
    .argument(
      '[paths...]',
      'folders written by collect (such as data/campaign); logs with a row for each request (a table in CSV, JSON Lines or Parquet, or from a load tool that docs/measurements.md lists), or folders of them; tables with a row for each run; summaries of YCSB, go-ycsb, memtier, pgbench, sysbench and etcd’s benchmark; Jepsen histories; folders with output files of dqlite-benchmark. Subfolders are included',
    )
    .requiredOption(
      '--out <dir>',
      'folder for the dataset. If it has one, the new dataset must include its runs',
    )
    .option('--force', 'replace the dataset in --out, even if that removes or changes runs');
  addLogOptions(command)
    .option('--partial', 'include incomplete runs, marked as partial')
    .option(...KEEP_REQUESTS_OPTION)
    .option(
      '--sample-every <time>',
      'to save space, keep only one sample of a node’s CPU, memory and traffic in this time, such as 5s',
      seconds,
    )
    .option('--title <title>', 'title to cite the dataset by; default: one with the names of the systems')
    .option('--by <people...>', 'authors, each as "Name" or "Name <ORCID iD>"')
    .option(...LICENSE_OPTION)
    .configureHelp(
      examples(
        'npm run ingest -- data/mine/captures --out data/my-dataset',
        'npm run ingest -- requests.csv --fault crash --inject-at 20 --lift-at 40 --out data/my-test',
      ),
    )
    .action(async (paths: string[], options: Omit<IngestOptions, 'paths'> & { by?: string[] }) => {
      if (paths.length === 0 && options.query === undefined)
        command.error("missing required argument 'paths': give files or folders, or --query");
      const { ingest } = await import('../../ingest/ingest.js');
      const { describeIngest } = await import('../../ingest/report.js');
      const { interruptible } = await import('../../common/interrupt.js');
      const { sayStep } = await import('../slow-import.js');
      const { by: contributors, ...rest } = options;
      const report = await interruptible((signal) =>
        ingest({ paths, contributors, signal, onStep: sayStep, ...rest }),
      );
      print(describeIngest(report, options.out));
    });
};
