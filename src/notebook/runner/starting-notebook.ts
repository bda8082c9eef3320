// The notebook on which `jupyter --data` opens.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { packagePath } from '../../common/paths.js';
import { say } from '../../common/say.js';
import { type Notebook, readNotebook, sourceOf, withOutputs, writeNotebook } from './ipynb.js';
import { runNotebook, STARTING_SUFFIX } from './run.js';

const TEMPLATE = '08-your-plots.ipynb';

/** Copies the template for a dataset, runs the copy, and returns its name. A copy whose cells were changed stays. */
export async function startingNotebook(folder: string, dataset: string): Promise<string> {
  const name = basename(dataset) + STARTING_SUFFIX;
  const path = join(folder, name);
  // a project's own folder `notebooks` has no template
  const template = readNotebook(
    join(existsSync(join(folder, TEMPLATE)) ? folder : packagePath('notebooks'), TEMPLATE),
  );
  const cellsOf = (notebook: Notebook) => JSON.stringify(notebook.cells.map(sourceOf));
  if (existsSync(path) && cellsOf(readNotebook(path)) !== cellsOf(template)) {
    say(
      `warning: ${name} has your changes, so it opens with its saved plots. For those of this data, run all cells`,
    );
    return name;
  }
  await writeNotebook(path, withOutputs(template, []));
  say(`drawing your plots in ${name}`);
  const { problem } = await runNotebook(path, { dataset, write: true });
  if (problem) say(`warning: ${name} opens without plots, because of ${problem}`);
  return name;
}
