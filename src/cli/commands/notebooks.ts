import { relative } from 'node:path';
import { UserError } from '../../common/errors.js';
import { examples } from '../examples.js';
import type { DefineCommand } from '../options.js';
import { print } from '../terminal.js';

export const notebooks: DefineCommand = (program) => {
  program
    .command('notebooks')
    .description('run notebooks from start to end, and fail if a cell fails')
    .argument(
      '[names...]',
      '.ipynb files, or prefixes such as 02 of files in notebooks/; default: every file in notebooks/',
    )
    .option('--data <dir>', 'dataset to use; default: $DATASET if set, else each notebook’s own default')
    .option('--write', 'save the outputs in the notebooks')
    .option('--check', 'fail if new outputs differ from the saved outputs')
    .configureHelp(
      examples('npm run notebooks -- --data data/reference 02 03', 'npm run notebooks -- mine.ipynb'),
    )
    .action(async (names: string[], options: { data?: string; write?: boolean; check?: boolean }) => {
      const { chooseNotebooks, runNotebook } = await import('../../notebook/run.js');
      const dataset = await notebookDataset(options.data);
      const failures: string[] = [];
      for (const path of chooseNotebooks(names)) {
        const { name, seconds, problem } = await runNotebook(path, { ...options, dataset });
        print(`${name.padEnd(26)} ${problem ? 'FAILED' : 'ok'}  ${seconds.toFixed(1)} s\n`);
        if (problem) failures.push(`${relative('.', path)}, ${problem}`);
      }
      if (failures.length > 0) throw new UserError(failures.join('\n\n'));
    });
};

/** Returns the dataset that --data or $DATASET names. Without either, returns undefined, and each notebook uses its own default. */
export async function notebookDataset(data: string | undefined): Promise<string | undefined> {
  if (!data && !process.env['DATASET']) return undefined;
  const { defaultDataset, resolveDataset } = await import('../../notebook/data.js');
  return resolveDataset(data || defaultDataset());
}
