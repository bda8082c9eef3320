import { DEFAULT_DATA_HELP, dataOrExample } from '../data-or-example.js';
import { DATABASE_OPTION, type DefineCommand } from '../options.js';

export const report: DefineCommand = (program) => {
  program
    .command('report')
    .description('write a report on a dataset: one HTML file that works offline')
    .option('--data <dir>', `folder of the dataset; ${DEFAULT_DATA_HELP}`)
    .option(...DATABASE_OPTION)
    .option('--out <file>', 'file to write', 'report.html')
    .addHelpText('after', '\nExample:\n  npm run report -- --data data/reference --out report.html')
    .action(async (options: { data?: string; database?: string; out: string }) => {
      const folder = dataOrExample(options.data);
      const { printChangesWarning } = await import('../../sharing/verify/checksums.js');
      const { writeReport } = await import('../write-report.js');
      await printChangesWarning(folder);
      const bytes = await writeReport(folder, options.out, options.database);
      console.log(`${options.out}  ${(bytes / 1e6).toFixed(1)} MB`);
    });
};
