import type { Command } from 'commander';
import { UserError } from '../common/errors.js';
import { isLog } from '../dataset/places.js';
import { DEFAULT_DATA_HELP, dataOrExample } from './data-or-example.js';
import { addLogOptions, logOptions } from './log-options.js';
import { DATABASE_OPTION } from './options.js';
import { printAside } from './terminal.js';

export { isLog };

export const FILE_HEADING = 'If --data is a results file:';

/** Adds `--data`, which takes a dataset or a log of requests, and the options that go with each. */
export function addDataOptions(command: Command, defaultHelp = DEFAULT_DATA_HELP): Command {
  return addLogOptions(addDataOption(command, defaultHelp), FILE_HEADING);
}

export function addDataOption(command: Command, defaultHelp: string): Command {
  return command
    .option(
      '--data <dir>',
      `folder of the dataset, or what ingest takes: a file with a row for each request, interval or run, or a folder of results; ${defaultHelp}`,
    )
    .option(DATABASE_OPTION[0], `${DATABASE_OPTION[1]}. For a file: the name of the system`);
}

export interface DataOptions {
  data?: string;
  database?: string;
}

export interface ChosenData extends Disposable {
  /** The folder of the dataset. */
  data: string;
  /** The database to keep, if not all. */
  database: string | undefined;
  /** Only for a log: how long its clients were without service, as text for the terminal. */
  answers?: string;
}

/** Returns the dataset that `--data` names. Of a log, it makes one that lasts until it is disposed of, and has the name of the file. */
export async function chooseData(options: DataOptions): Promise<ChosenData> {
  const given = logOptions().filter((option) => Reflect.get(options, option.attributeName()) !== undefined);
  if (!isLog(options.data)) {
    const misplaced = given.find(({ long }) => long !== '--database');
    if (!misplaced)
      return { data: dataOrExample(options.data), database: options.database, [Symbol.dispose]() {} };
    throw new UserError(
      `${misplaced.long} describes a file of requests, but --data names no such file. Give a file, or make a dataset of several first: npm run ingest -- FOLDER --mapping mapping.csv --out DATASET`,
    );
  }
  const { interruptible } = await import('../common/interrupt.js');
  const { temporaryDataset } = await import('../ingest/temporary-dataset.js');
  const { withDataset } = await import('../open/dataset.js');
  const { formatRunResults } = await import('../format/run-results.js');
  const path = options.data;
  const told = Object.fromEntries(
    given.map((one) => [one.attributeName(), Reflect.get(options, one.attributeName())]),
  );
  const { folder, notes, remove } = await interruptible((signal) => temporaryDataset(path, told, signal));
  for (const note of notes) printAside(`note: ${note}\n`);
  try {
    return {
      data: folder,
      database: undefined,
      answers: await withDataset(folder, formatRunResults),
      [Symbol.dispose]: remove,
    };
  } catch (error) {
    remove();
    throw error;
  }
}
