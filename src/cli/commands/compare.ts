import { join } from 'node:path';
import { Option } from 'commander';
import { UserError } from '../../common/errors.js';
import { RELEASES } from '../../vocabulary/releases.js';
import type { CompareOptions } from '../../workflows/compare/compare.js';
import { type ChosenData, chooseData, FILE_HEADING, isLog } from '../data-or-log.js';
import { examples } from '../examples.js';
import { reportBroken } from '../figures/broken.js';
import { importPrinter } from '../import-printer.js';
import { addLogOptions, logOptions } from '../log-options.js';
import { type DefineCommand, percentage } from '../options.js';
import { Exit, print } from '../terminal.js';

export const compare: DefineCommand = (program) => {
  const command = program
    .command('compare')
    .description('find out whether a study replicates, or a build is worse than another')
    .argument(
      '<A>',
      'a dataset, a file or folder of results, a Debian release (trixie), or your own build (mine=../dqlite)',
    )
    .argument('<B>', 'what to compare with A')
    .option(
      '--data <dir>',
      'compare runs in this dataset instead of measuring. A and B are then releases or builds in the dataset, or version numbers such as 1.18.1',
    )
    .addOption(
      new Option(
        '--margin <percent>',
        'two values count as “the same” if, with 95% confidence, the larger exceeds the smaller by less than this percentage',
      )
        .argParser(percentage)
        .default(0.1, '10%'),
    )
    .option('--all-rows', 'print every row, even for two studies, or datasets from different machines')
    .option('--out <dir>', 'the folder for the figures and comparison.csv; default: figures/compare/<A>-<B>')
    .option(
      '--fail-if-worse',
      'exit with status 1 if any row says that B is worse, or if a configuration of A could not be tested; implies --all-rows',
    );
  addLogOptions(command, FILE_HEADING)
    .configureHelp(
      examples(
        'npm run compare -- before.csv after.csv',
        'npm run compare -- trixie mine=../dqlite',
        'npm run compare -- bookworm trixie --data data/leader-lost',
        'npm run compare -- data/before data/after --fail-if-worse',
      ),
    )
    .addHelpText(
      'after',
      `
Reports whether B is slower than A, whether a fault hurts B more, and whether its outages are
longer. For two studies, or datasets from different machines, it reports which effects recur.

Releases and builds are first measured with the scenarios in collect/compare.yml, which takes up to
an hour. If you stop the command, run it again to continue. With two datasets, or with --data,
nothing is measured.`,
    )
    .action(async (a: string, b: string, options: CompareOptions & { failIfWorse?: true }) => {
      const { compare } = await import('../../workflows/compare/compare.js');
      const { formatUntested } = await import('../../workflows/compare/untested.js');
      const printImport = importPrinter();
      const ingest = (data: string) => {
        const isRelease = options.data !== undefined || RELEASES.some((release) => release === data);
        return !isRelease && isLog(data) ? chooseData({ ...options, data }, printImport) : undefined;
      };
      using fileA = await ingest(a);
      using fileB = await ingest(b);
      const ingested = new Map<string, ChosenData>();
      if (fileA) ingested.set(a, fileA);
      if (fileB) ingested.set(b, fileB);
      const misplaced = logOptions().find((option) => option.attributeName() in options);
      if (misplaced && ingested.size === 0)
        throw new UserError(`${misplaced.long} describes a file, but neither A nor B is one: leave it out`);
      const { text, coverage, isWorse, isTested, untested, folder, csv, figures } = await compare([a, b], {
        ...options,
        ingested,
        allRows: options.allRows ?? options.failIfWorse,
      });
      print(`${text}\nEvery ratio, with the values of A and B: ${csv}\n`);
      const picture = figures.flatMap(({ files }) => files).find((file) => file.endsWith('.png'));
      if (picture) print(`Main figure: ${join(folder, picture)}\n`);
      print(coverage);
      reportBroken(figures);
      if (options.failIfWorse && untested.length > 0) throw new UserError(formatUntested(untested));
      if (options.failIfWorse && !isTested)
        throw new UserError(
          'nothing could be tested: --fail-if-worse needs at least two trials on each side, whose values are not just lower bounds',
        );
      if (options.failIfWorse && isWorse) throw new Exit(1);
    });
};
