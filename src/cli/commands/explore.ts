import { InvalidArgumentError } from 'commander';
import { DEFAULT_DATA_HELP, dataOrExample } from '../data-or-example.js';
import { DATABASE_OPTION, type DefineCommand } from '../options.js';

export const explore: DefineCommand = (program) => {
  program
    .command('explore')
    .description('explore a dataset in the browser: charts, individual runs and SQL')
    .option('--data <dir>', `folder of the dataset; ${DEFAULT_DATA_HELP}`)
    .option(...DATABASE_OPTION)
    .option('--port <n>', 'port on 127.0.0.1; default: a free port', parsePort)
    .option('--no-open', 'print the address, without opening a browser')
    .addHelpText('after', '\nExample:\n  npm run explore -- --data data/quick')
    .action(async (options: { data?: string; database?: string; port?: number; open: boolean }) => {
      const data = dataOrExample(options.data);
      const { interruptible } = await import('../../common/interrupt.js');
      const { explore: run } = await import('../../explore/explore.js');
      const { changesWarning } = await import('../../sharing/verify/checksums.js');
      const warning = await changesWarning(data);
      process.stderr.write(warning);
      await interruptible((signal) => run({ ...options, data, warning, signal }));
    });
};

function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError('expected a port, from 0 to 65535.');
}
