import { basename, dirname } from 'node:path';
import { addFileOptions, type DataOptions } from '../data-or-log.js';
import { examples } from '../examples.js';
import type { DefineCommand } from '../options.js';
import { Exit, printAside } from '../terminal.js';
import { NOTEBOOK_DATA_HELP, notebookData } from './notebooks.js';

const STOP_WITHIN_MS = 30_000;

export const jupyter: DefineCommand = (program) => {
  const command = program
    .command('jupyter')
    .description('explore the data in Jupyter, which is installed if it is missing')
    .option('--data <dir>', NOTEBOOK_DATA_HELP)
    .option('--port <number>', 'port for Jupyter')
    .option('--no-browser', 'only print the address, to connect from VS Code or another machine')
    .configureHelp(
      examples(
        'npm run jupyter -- --data data/shipped/three-systems',
        'npm run jupyter -- --data results.csv',
      ),
    )
    .action(async (options: DataOptions & { port?: string; browser: boolean }) => {
      const { execa } = await import('execa');
      const { interruptible } = await import('../../common/interrupt.js');
      const { installLocalKernel, KERNEL } = await import('../../notebook/kernel/kernel-spec.js');
      const { ensureNotebooksFolder } = await import('../../notebook/runner/run.js');
      const { thisHost } = await import('../../setup/host.js');
      const { jupyterCommand } = await import('../../setup/jupyter.js');
      const { setUp } = await import('../../setup/setup.js');
      using chosen = await notebookData(options);
      await setUp('jupyter');
      const environment = await installLocalKernel();
      const { program, path } = jupyterCommand(thisHost());
      const folder = ensureNotebooksFolder();
      const { startingNotebook } = await import('../../notebook/runner/starting-notebook.js');
      const notebook = chosen?.data ? await startingNotebook(folder, chosen.data) : undefined;
      const args = [
        // Jupyter opens no link that leaves its root, and the notebooks link to the manual
        `--notebook-dir=${dirname(folder)}`,
        ...startPageOptions(program, basename(folder), notebook),
        `--MultiKernelManager.default_kernel_name=${KERNEL}`,
        ...(options.browser ? [] : ['--no-browser']),
        ...(options.port ? [`--port=${options.port}`] : []),
        ...(process.getuid?.() === 0 ? ['--allow-root'] : []),
      ];
      printAside(
        `${notebook ? `${notebook} uses ${options.data || process.env['DATASET']}` : 'the notebooks use the included datasets; for your own, add --data'}. Ctrl-C stops Jupyter.\n`,
      );
      // in a session of its own, Jupyter gets a single signal. A second one would end it before it has stopped its kernels
      const { exitCode = 1 } = await interruptible((cancelSignal) =>
        execa(program, args, {
          env: { ...environment, DATASET: chosen?.data, PATH: path },
          stdio: ['ignore', 'inherit', 'inherit'],
          // Windows would open a second console, and has no signal that lets a process clean up. There, Jupyter gets Ctrl-C itself
          ...(process.platform !== 'win32' && { detached: true, cancelSignal }),
          forceKillAfterDelay: STOP_WITHIN_MS,
          reject: false,
        }),
      );
      throw new Exit(exitCode);
    });
  addFileOptions(command);
};

function startPageOptions(program: string, folder: string, notebook?: string): string[] {
  const page = notebook ? `${folder}/${encodeURIComponent(notebook)}` : folder;
  if (basename(program).startsWith('jupyter-lab')) return [`--LabApp.default_url=/lab/tree/${page}`];
  // Notebook 6 and 7 have different names
  return ['NotebookApp', 'JupyterNotebookApp'].map((app) => `--${app}.default_url=/tree/${page}`);
}
