import type { IngestOptions } from '../../ingest/ingest.js';
import type { DefineCommand } from '../options.js';

export const ingest: DefineCommand = (program) => {
  program
    .command('ingest')
    .description('make a dataset from runs that were recorded with collect')
    .argument(
      '<paths...>',
      'folders written by collect (such as data/campaign), or folders with output files of dqlite-benchmark. Subfolders are included',
    )
    .requiredOption('--out <dir>', 'folder for the dataset. An existing dataset there is replaced')
    .option(
      '--mapping <file>',
      'for output of dqlite-benchmark: a CSV file that describes the runs, with one row per folder. Columns: folder, scenario, fault, target_role, severity, severity_unit, workers, duration_s, and optionally workload',
    )
    .option('--partial', 'include incomplete runs, marked as partial')
    .option('--title <title>', 'title of the dataset')
    .option('--by <people...>', 'authors, each as "Name" or "Name <ORCID iD>"')
    .addHelpText('after', '\nExample:\n  npm run ingest -- data/mine/captures --out data/my-dataset\n')
    .action(async (paths: string[], options: Omit<IngestOptions, 'paths'> & { by?: string[] }) => {
      const { ingest } = await import('../../ingest/ingest.js');
      const { describeIngest } = await import('../../ingest/report.js');
      const { interruptible } = await import('../../common/interrupt.js');
      const { by: contributors, ...rest } = options;
      const report = await interruptible((signal) => ingest({ paths, contributors, signal, ...rest }));
      process.stdout.write(describeIngest(report, options.out));
    });
};
