import { relative } from 'node:path';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { isLog } from '../../dataset/places.js';
import { addFileOptions, type ChosenData, chooseData, type DataOptions, ONLY_QUERY } from '../data-or-log.js';
import { examples } from '../examples.js';
import { logOptions } from '../log-options.js';
import type { DefineCommand } from '../options.js';
import { print } from '../terminal.js';

export const NOTEBOOK_DATA_HELP =
  'a dataset, or a file or folder of results, for notebooks that name none; default: $DATASET if set';

export const notebooks: DefineCommand = (program) => {
  const command = program
    .command('notebooks')
    .description('run notebooks from start to end, and fail if a cell fails')
    .argument(
      '[names...]',
      '.ipynb files, or prefixes such as 02 of files in notebooks/; default: every file in notebooks/',
    )
    .option('--data <dir>', NOTEBOOK_DATA_HELP)
    .option('--write', 'save the outputs in the notebooks')
    .option('--check', 'fail if new outputs differ from the saved outputs')
    .configureHelp(
      examples(
        'npm run notebooks -- --data data/shipped/three-systems 08',
        'npm run notebooks -- mine.ipynb',
      ),
    )
    .action(async (names: string[], options: DataOptions & { write?: boolean; check?: boolean }) => {
      const { chooseNotebooks, runNotebook, usesDefaultDataset } = await import(
        '../../notebook/runner/run.js'
      );
      using chosen = await notebookData(options);
      const failures: string[] = [];
      for (const path of chooseNotebooks(names)) {
        const { name, seconds, problem } = await runNotebook(path, { ...options, dataset: chosen?.data });
        print(`${name.padEnd(26)} ${problem ? 'FAILED' : 'ok'}  ${seconds.toFixed(1)} s\n`);
        if (chosen && !usesDefaultDataset(path))
          say(`note: ${name} names its own dataset, and did not read yours. 08-your-plots.ipynb does`);
        if (problem) failures.push(`${relative('.', path)}, ${problem}`);
      }
      if (failures.length > 0) throw new UserError(failures.join('\n\n'));
    });
  addFileOptions(command);
};

/** Returns the dataset that --data or $DATASET names. Without either, returns undefined, and each notebook uses its own default. */
export async function notebookData(options: DataOptions): Promise<ChosenData | undefined> {
  if (options.data === ONLY_QUERY) return chooseData({ ...options, isForNotebooks: true });
  const name = options.data || process.env['DATASET'];
  const data = name ? (await import('../../notebook/data/open-data.js')).resolveData(name) : undefined;
  const fileOption = logOptions().find((option) => option.attributeName() in options);
  if (fileOption && !isLog(data))
    throw new UserError(`${fileOption.long} describes a results file: name one with --data, or leave it out`);
  return data === undefined ? undefined : chooseData({ ...options, data, isForNotebooks: true });
}
