import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { adaptCommands } from '../../common/adapt-commands.js';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import type { CheckedRun } from '../../consistency/check-dataset.js';
import { isDataset } from '../../dataset/places.js';
import { findModel, MODELS } from '../../vocabulary/models.js';
import type { HistoryOptions } from '../check-histories.js';
import { addFileOptions, chooseData, type DataOptions } from '../data-or-log.js';
import { examples } from '../examples.js';
import {
  BUILD,
  choice,
  type DefineCommand,
  LATE_AFTER,
  type LimitOptions,
  limitsOf,
  MAX_DISRUPTION,
  MAX_DOWNTIME,
  MAX_LOST,
  NETWORK,
  parser,
  positiveInteger,
} from '../options.js';
import { Exit, print, printAside } from '../terminal.js';

const MODEL_NAMES = MODELS.map((model) => model.replace(' ', '-'));

export const check: DefineCommand = (program) => {
  const checkCommand = program
    .command('check')
    .description(
      'check whether clients saw consistent data, in each run or in a Jepsen history, and whether writes were lost',
    )
    .option('--data <dir>', 'folder of the dataset, or a file or folder of results')
    .option('--run <id>', 'check only this run')
    .option(...MAX_DISRUPTION)
    .option(...MAX_DOWNTIME)
    .option(...MAX_LOST)
    .option(...LATE_AFTER)
    .optionsGroup('Consistency:')
    .addOption(
      choice(
        '--view <view>',
        'how to treat a request that was retried. With “attempts”, each attempt may take effect. With “operations”, the whole request may take effect only once, as its caller would expect',
        ['attempts', 'operations'],
        'attempts',
      ),
    )
    .addOption(
      choice('--export <tool>', 'export the requests for another checker', ['elle', 'porcupine']).conflicts([
        'maxDisruption',
        'maxDowntime',
        'maxLost',
        'lateAfter',
        'reduce',
        'view',
      ]),
    )
    .option(
      '--reduce',
      'find the smallest scenario that still gets the verdict “invalid”: repeat one run with fewer faults, fewer workers, less time and so on. Needs --run',
    )
    .option('--runs <n>', 'with --reduce: maximum number of runs in total', positiveInteger, 40)
    .option('--tries <n>', 'with --reduce: maximum number of runs per smaller scenario', positiveInteger, 3)
    .option(BUILD[0], `with --reduce: ${BUILD[1]}`, BUILD[2])
    .option(NETWORK[0], `with --reduce: ${NETWORK[1]}`, NETWORK[2])
    .option(
      '--expect <model>',
      `for a history: the weakest consistency model that is good enough: ${MODEL_NAMES.join(', ')}. Default: the first, which for registers means linearizable`,
      parser(findModel, `one of ${MODEL_NAMES.join(', ')}`),
    )
    .option(
      '--out <dir>',
      'for a history: folder for the picture of the witness; default: beside the history',
    )
    .argument(
      '[paths...]',
      'Jepsen histories of registers or lists, such as history.edn. With --export or --reduce: the folder to write to',
    )
    .configureHelp(
      examples(
        'npm run check -- store/latest/history.edn --expect serializability',
        'npm run check -- --data data/my-dataset --max-disruption 15s --max-lost 0',
        'npm run check -- --data data/my-dataset --run pause-leader-registers-w08-t1',
        'npm run check -- --data data/my-dataset --export elle histories',
        'npm run check -- --data data/my-dataset --run pause-leader-registers-w08-t1 --reduce data/reduced',
      ),
    )
    .addHelpText(
      'after',
      `
Prints a line for each run or history: its name, the strongest consistency model that fits the responses, and a verdict:
  valid     the responses are as consistent as expected
  invalid   the responses are less consistent than expected; up to ten requests are printed as proof
  unknown   the check could not decide, no request succeeded, or the final reads failed

For a dataset, lost writes are reported with any verdict, and a table counts the verdicts. For an invalid history, the proof is also drawn.
The exit status is 1 if any run or history is invalid, or if a run exceeds a limit or cannot show that it keeps it.
See docs/reference/check.md for how runs are judged.`,
    )
    .action(async (paths: string[], given: GivenOptions, command: Command) => {
      if (given.data === undefined) return checkFiles(paths, given, command);
      using chosen = hasOnlyTables(given.data) ? undefined : await chooseData(given);
      if (chosen?.database) program.error('--database is for a results file. In a dataset, choose a --run');
      const options = { ...given, data: chosen?.data ?? given.data } as CheckOptions;
      const [dir, extra] = paths;
      if (given.expect !== undefined || given.out !== undefined)
        program.error(
          '--expect and --out are for a Jepsen history: leave them out, or give a history in place of --data',
        );
      if (extra !== undefined)
        program.error(`unexpected argument ${extra}: with --data, expected at most one folder`);
      const hasLimits = (options.maxDisruption ?? options.maxDowntime ?? options.maxLost) !== undefined;
      if (options.lateAfter !== undefined && !hasLimits)
        program.error('--late-after only matters to a limit: add one, such as --max-disruption 15s');
      const { printChangesWarning } = await import('../../sharing/verify/checksums.js');
      await printChangesWarning(options.data);
      if (options.export !== undefined) return await exportHistories(options, dir);
      if (options.reduce) return await reduceInvalidRun(options, dir);
      if (dir !== undefined)
        program.error(`unexpected argument ${dir}: leave it out, or add --export or --reduce to write there`);
      const { checkDataset } = await import('../../consistency/check-dataset.js');
      const { formatVerdict } = await import('../../consistency/show.js');
      const { verdictSummary } = await import('../../format/verdict-summary.js');
      const { TABLES } = await import('../../dataset/schema.js');
      const checkedRuns: CheckedRun[] = [];
      for await (const checked of checkDataset(options.data, options.run, { view: options.view })) {
        print(formatVerdict(checked));
        checkedRuns.push(checked);
      }
      const { runsWithoutKeys } = await import('../../consistency/read-attempts.js');
      const keyless = await runsWithoutKeys(options.data, options.run);
      for (const run of keyless)
        print(`${run}  consistency and lost writes not measured: its requests have no keys\n`);
      if (checkedRuns.length === 0 && keyless.length > 0 && !hasLimits)
        throw new UserError(
          'nothing could be checked. For such runs, give a limit, such as --max-disruption 15s',
        );
      const hasTotals = [TABLES.run_totals, TABLES.stated_outages].some(({ file }) =>
        existsSync(join(options.data, file)),
      );
      const seriesRuns = await printSeriesRuns(options);
      if (hasTotals && checkedRuns.length === 0 && !hasLimits)
        throw new UserError(
          `nothing could be checked: ${seriesRuns.length > 0 ? 'time series' : 'totals'} show neither consistency nor lost writes. Record a row for each request`,
        );
      if (checkedRuns.length + keyless.length === 0 && !hasLimits)
        throw new UserError(
          'nothing could be checked: this dataset has no requests. To check its outages, give a limit, such as --max-disruption 15s',
        );
      print(verdictSummary(checkedRuns));
      const isWithinLimits = !hasLimits || (await checkLimits(options));
      const invalid = checkedRuns.filter(({ verdict }) => verdict === 'invalid');
      // without limits, the summary of the verdicts is the last line
      if (hasLimits && invalid.length > 0)
        print(`\nNot passed: ${counted(invalid.length, 'run is', 'runs are')} invalid.\n`);
      if (!isWithinLimits || invalid.length > 0) throw new Exit(1);
    });
  addFileOptions(checkCommand);
};

/** The tables of a dataset can be checked without its datapackage.json. */
const hasOnlyTables = (folder: string): boolean =>
  !isDataset(folder) && existsSync(join(folder, 'attempts.parquet'));

type GivenOptions = Partial<CheckOptions> & HistoryOptions & DataOptions;

interface CheckOptions extends LimitOptions {
  data: string;
  run?: string;
  view: 'attempts' | 'operations';
  reduce?: true;
  runs: number;
  tries: number;
  build?: Record<string, string>;
  network?: string;
  export?: 'elle' | 'porcupine';
}

/** Names the runs that have a time series, which get no verdict, and returns them. */
async function printSeriesRuns({ data, run }: CheckOptions): Promise<string[]> {
  const { TABLES } = await import('../../dataset/schema.js');
  if (!existsSync(join(data, TABLES.series.file))) return [];
  const { withDataset } = await import('../../open/dataset.js');
  const { seriesByRun } = await import('../../results/runs/series-summary.js');
  const series = await withDataset(data, seriesByRun);
  const names = [...series.keys()].filter((name) => name === (run ?? name));
  for (const name of names) print(`${name}  consistency and lost writes not measured: it is a time series\n`);
  return names;
}

async function checkLimits(options: CheckOptions): Promise<boolean> {
  const { withLateness } = await import('../../open/dataset.js');
  const { judgeLimits, latenessNote, latenessOf } = await import('../../format/limits.js');
  const limits = limitsOf(options);
  const { measurementTable } = await import('../../format/measurement-table.js');
  const { passed, text } = await withLateness(options.data, latenessOf(limits), async (data) => {
    print(await measurementTable(data, options.run));
    return judgeLimits(data, limits, options.run);
  });
  print(latenessNote(limits) + text);
  return passed;
}

async function checkFiles(
  paths: readonly string[],
  options: HistoryOptions,
  command: Command,
): Promise<void> {
  if (paths.length === 0)
    command.error(
      "required option '--data <dir>' not specified: give it, or a Jepsen history such as history.edn",
    );
  const misplaced = command.options.find(
    (option) =>
      !['expect', 'out'].includes(option.name()) &&
      command.getOptionValueSource(option.attributeName()) === 'cli',
  );
  if (misplaced)
    command.error(
      `${misplaced.long} needs a dataset: give --data. The command ingest makes a dataset of a history`,
    );
  const { checkHistories } = await import('../check-histories.js');
  if (await checkHistories(paths, options)) throw new Exit(1);
}

async function exportHistories({ data, run, export: tool }: CheckOptions, dir?: string): Promise<void> {
  if (dir === undefined)
    throw new UserError(
      `expected a folder to write to, such as histories: npm run check -- --data ${data} --export ${tool} histories`,
    );
  const { writeHistories } = await import('../../consistency/export/write.js');
  const files = await writeHistories(tool!, data, dir, run);
  print(files.map((file) => `${file}\n`).join(''));
  if (files.length === 0) printAside(`note: these runs have no requests that ${tool} can judge\n`);
}

async function reduceInvalidRun(options: CheckOptions, dir?: string): Promise<void> {
  const { data, run, runs, tries, build, network, view } = options;
  if (dir === undefined || run === undefined)
    throw new UserError(
      `--reduce: expected a run, and a folder to write to: npm run check -- --data ${data} --run ID --reduce FOLDER`,
    );
  const { reduceRun } = await import('../../workflows/reduce/reduce-run.js');
  const reduced = await reduceRun(data, run, dir, { tries, maxRuns: runs, builds: build, network, view });
  const { path, command, runCount, isFinished } = reduced;
  const description = `the smallest scenario with the error${isFinished ? '' : ' so far'}, after ${runCount} runs`;
  print(adaptCommands(`${path} is ${description}. To repeat the scenario:\n  ${command}\n`));
}
