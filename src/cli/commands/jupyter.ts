import { examples } from '../examples.js';
import type { DefineCommand } from '../options.js';
import { Exit, printAside } from '../terminal.js';
import { notebookDataset } from './notebooks.js';

const STOP_WITHIN_MS = 30_000;

export const jupyter: DefineCommand = (program) => {
  program
    .command('jupyter')
    .description('explore the data in Jupyter, which is installed if it is missing')
    .option('--data <dir>', 'dataset to use; default: $DATASET if set, else each notebook’s own default')
    .option('--port <number>', 'port for Jupyter')
    .option('--no-browser', 'only print the address, to connect from VS Code or another machine')
    .configureHelp(examples('npm run jupyter -- --data data/reference'))
    .action(async (options: { data?: string; port?: string; browser: boolean }) => {
      const { execa } = await import('execa');
      const { interruptible } = await import('../../common/interrupt.js');
      const { installLocalKernel, KERNEL } = await import('../../notebook/kernel-spec.js');
      const { ensureNotebooksFolder } = await import('../../notebook/run.js');
      const { thisHost } = await import('../../setup/host.js');
      const { jupyterCommand } = await import('../../setup/jupyter.js');
      const { setUp } = await import('../../setup/setup.js');
      const dataset = await notebookDataset(options.data);
      await setUp('jupyter');
      const environment = await installLocalKernel();
      const { program, path } = jupyterCommand(thisHost());
      const args = [
        `--notebook-dir=${ensureNotebooksFolder()}`,
        `--MultiKernelManager.default_kernel_name=${KERNEL}`,
        ...(options.browser ? [] : ['--no-browser']),
        ...(options.port ? [`--port=${options.port}`] : []),
        ...(process.getuid?.() === 0 ? ['--allow-root'] : []),
      ];
      printAside(
        `the notebooks use ${dataset ?? 'their default datasets; choose another with --data'}. Ctrl-C stops Jupyter.\n`,
      );
      // in a session of its own, Jupyter gets a single signal. A second one would end it before it has stopped its kernels
      const { exitCode = 1 } = await interruptible((cancelSignal) =>
        execa(program, args, {
          env: { ...environment, DATASET: dataset, PATH: path },
          stdio: ['ignore', 'inherit', 'inherit'],
          // Windows would open a second console, and has no signal that lets a process clean up. There, Jupyter gets Ctrl-C itself
          ...(process.platform !== 'win32' && { detached: true, cancelSignal }),
          forceKillAfterDelay: STOP_WITHIN_MS,
          reject: false,
        }),
      );
      throw new Exit(exitCode);
    });
};
