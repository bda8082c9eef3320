import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { execa } from 'execa';
import { unknownName } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';
import { say } from '../../common/say.js';
import { MODULE_PATHS } from '../kernel/module-resolution.js';
import { copyNotebooks } from './copy-notebooks.js';
import type { ExecutionResult } from './execute.js';
import { type Cell, type Notebook, readNotebook, sourceOf, withOutputs, writeNotebook } from './ipynb.js';

const TIMEOUT_MINUTES = 10;

/** Of the notebooks that `jupyter --data` makes. They only run if they are named, because they need their data. */
export const STARTING_SUFFIX = '.plots.ipynb';

interface NotebookRun {
  name: string;
  seconds: number;
  /** Says why a cell failed or, with `check`, in which cell the outputs differ from the file. */
  problem?: string;
  /** The notebook with the new outputs, if no cell failed. */
  notebook?: Notebook;
}

export interface RunOptions {
  /** The absolute path of a dataset. Default: the one that each notebook names. */
  dataset?: string | undefined;
  write?: boolean;
  /** Also compares the outputs with those in the file. */
  check?: boolean;
}

/** Returns the folder `./notebooks`. If it does not exist, first copies the package's notebooks there, so that users can edit them. */
export function ensureNotebooksFolder(): string {
  const folder = resolve('notebooks');
  if (!existsSync(folder)) {
    copyNotebooks(folder);
    say(`copied the notebooks of dqlite-reliability to ${folder}`);
  }
  return folder;
}

/** Finds notebooks by their paths, or by the start of their names in `notebooks`. Without names, it returns all in that folder. */
export function chooseNotebooks(names: readonly string[]): string[] {
  const paths = (names.length > 0 ? names : ['']).flatMap((name) => {
    if (name.endsWith('.ipynb') && existsSync(name)) return resolve(name);
    const folder = ensureNotebooksFolder();
    const files = readdirSync(folder).filter((file) => file.endsWith('.ipynb'));
    const matches = files.filter((file) =>
      name ? file.startsWith(basename(name)) : !file.endsWith(STARTING_SUFFIX),
    );
    const knownNames = files.map((file) => file.replace(/\.ipynb$/, ''));
    if (name && matches.length === 0) throw unknownName('notebook', basename(name), knownNames);
    return matches.sort().map((file) => join(folder, file));
  });
  return [...new Set(paths)];
}

/** Runs all cells of a notebook. Changes the file only with `write`, and only if no cell failed. */
export async function runNotebook(path: string, { dataset, write, check }: RunOptions): Promise<NotebookRun> {
  const start = performance.now();
  const notebook = readNotebook(path);
  const code = codeCellsOf(notebook);
  const { outputs, failed } = await execute(path, code.map(sourceOf), dataset);
  const run = { name: basename(path), seconds: (performance.now() - start) / 1000 };
  const describeCell = (cell: number) => `code cell ${cell + 1} (${sourceOf(code[cell]!).split('\n')[0]})`;
  if (failed) return { ...run, problem: `${describeCell(failed.cell)}:\n${failed.message}` };
  const updated = withOutputs(notebook, outputs);
  if (write) await writeNotebook(path, updated);
  const isChanged = (cell: Cell, i: number) => !isDeepStrictEqual(cell.outputs, code[i]!.outputs);
  const firstChanged = codeCellsOf(updated).findIndex(isChanged);
  if (!check || firstChanged < 0) return { ...run, notebook: updated };
  const advice = write ? 'the file now has the new ones' : '--write saves the new ones';
  const problem = `the outputs of ${describeCell(firstChanged)} differ from the saved ones: ${advice}`;
  return { ...run, notebook: updated, problem };
}

/** Whether a notebook reads the dataset that the environment variable DATASET names. */
export function usesDefaultDataset(path: string): boolean {
  const sources = codeCellsOf(readNotebook(path)).map(sourceOf);
  return sources.some((source) => /defaultDataset|DATASET|openDataset\(\s*(\)|undefined)/.test(source));
}

function codeCellsOf({ cells }: Notebook): Cell[] {
  return cells.filter((cell) => cell.cell_type === 'code');
}

async function execute(path: string, sources: string[], dataset?: string): Promise<ExecutionResult> {
  const child = execa(packagePath('dist/src/notebook/runner/main.js'), {
    node: true,
    nodeOptions: [],
    ipc: true,
    serialization: 'json',
    cwd: dirname(path),
    env: { ...MODULE_PATHS, ...(dataset && { DATASET: dataset }), TZ: 'UTC', NO_COLOR: '1' },
    timeout: TIMEOUT_MINUTES * 60_000,
    reject: false,
  });
  try {
    const reply = child.getOneMessage() as Promise<unknown>;
    await child.sendMessage(sources);
    return (await reply) as ExecutionResult;
  } catch {
    const { stderr, timedOut } = await child;
    const message = timedOut
      ? `this cell or a later one was not finished after ${TIMEOUT_MINUTES} minutes`
      : stderr || 'the process ended early, in this cell or a later one';
    return { outputs: [], failed: { cell: 0, message } };
  } finally {
    await child;
  }
}
