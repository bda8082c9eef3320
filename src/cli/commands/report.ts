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
      const { withDataset } = await import('../../results/core/open.js');
      const { printChangesWarning } = await import('../../sharing/verify/checksums.js');
      const { renderReport } = await import('../../report/report.js');
      const { writeFileWhole } = await import('../../common/files.js');
      await printChangesWarning(folder);
      const onBroken = () => {
        process.exitCode = 1;
      };
      const page = await withDataset(folder, (data) => renderReport(data, onBroken), options.database);
      await writeFileWhole(options.out, page);
      console.log(`${options.out}  ${(Buffer.byteLength(page) / 1e6).toFixed(1)} MB`);
    });
};
