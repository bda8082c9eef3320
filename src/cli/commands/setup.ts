import { examples } from '../examples.js';
import { type DefineCommand, positiveInteger } from '../options.js';
import { print } from '../terminal.js';

export const setup: DefineCommand = (program) => {
  program
    .command('setup')
    .description('install what the other commands need, such as Docker')
    .option('--for <purpose>', 'what to prepare the machine for: one of the purposes below', 'collect')
    .option(
      '--release <names...>',
      'the Debian releases to prepare, such as sid; not databases, such as etcd',
      ['trixie'],
    )
    .option(
      '--swap <MB>',
      'instead of installing programs, create a swap file of this size if the machine has no swap. Without swap, a memory limit kills a node instead of slowing it down',
      positiveInteger,
    )
    .option('--no-swap', 'instead of installing programs, remove the swap file that --swap created')
    .configureHelp(
      examples(
        'npm run setup',
        'npm run setup -- --release bookworm trixie sid',
        'npm run setup -- --swap 2048',
      ),
    )
    .addHelpText(
      'after',
      `
Purposes:
  collect   campaigns in Docker containers
  process   campaigns without Docker (--runtime process)
  hosts     campaigns on several hosts (--runtime hosts)
  jupyter   notebooks
  lab       the tests that use JupyterLab
  chromium  the tests that use a browser
  pandas    the tests that compare frames with pandas
  latex     the example paper
  machines  the tests on simulated hosts
  test      npm test -- --all
  long      npm test -- --long`,
    )
    .action(async (options: { for: string; release: string[]; swap?: number | false }) => {
      const { setUp, setUpSwap } = await import('../../setup/setup.js');
      if (options.swap !== undefined) return void (await setUpSwap(options.swap || null));
      const requirements = await setUp(options.for, options.release);
      const width = Math.max(...requirements.map(({ name }) => name.length));
      for (const one of requirements) print(`${one.name.padEnd(width)}  ${one.description}\n`);
    });
};
