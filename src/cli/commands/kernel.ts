import { resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { Interrupted } from '../../common/interrupt.js';
import { packageRoot } from '../../common/paths.js';
import { examples } from '../examples.js';
import type { DefineCommand } from '../options.js';
import { print, printAside } from '../terminal.js';

export const kernel: DefineCommand = (program) => {
  const group = program
    .command('kernel')
    .description('add the TypeScript kernel to your own Jupyter or VS Code')
    .configureHelp(examples('npm run kernel -- install'));
  const command = (name: string) =>
    group
      .command(name)
      .option(
        '--to <dir>',
        'Jupyter’s data folder, such as .venv/share/jupyter; default: what “jupyter --data-dir” prints',
      )
      .configureHelp(examples(`npm run kernel -- ${name}`));
  command('install')
    .description(
      'install the kernel, and print its folder; without --to, also install Jupyter if it is missing',
    )
    .action(async ({ to }: { to?: string }) => {
      const { installKernel } = await import('../../notebook/kernel/kernel-spec.js');
      const folder = await installKernel(to && resolve(to));
      print(
        `${folder}\nIn Jupyter, choose “TypeScript (dqlite-reliability)”. If you move the folder ${packageRoot}, install the kernel again.\n`,
      );
      if (!to) await ensureJupyter();
    });
  command('uninstall')
    .description('remove the kernel')
    .action(async ({ to }: { to?: string }) => {
      const { uninstallKernel } = await import('../../notebook/kernel/kernel-spec.js');
      print(`${await uninstallKernel(to && resolve(to))} was removed\n`);
    });
};

/** A failure is only a warning, because VS Code runs the kernel without Jupyter. */
async function ensureJupyter(): Promise<void> {
  const { setUp } = await import('../../setup/setup.js');
  try {
    await setUp('jupyter');
  } catch (error) {
    if (!(error instanceof UserError) || error instanceof Interrupted) throw error;
    printAside(`warning: the kernel is ready for VS Code, but ${error.message}\n`);
  }
}
