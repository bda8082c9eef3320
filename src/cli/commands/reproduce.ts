import { parseFaultLevel, STUDY_FAULTS } from '../../../collect/study/fault-table.js';
import { MIN_RUN_S } from '../../../collect/study/unbroken-run.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { STARTING_RUNTIMES } from '../../vocabulary/runtimes.js';
import type { ReproduceOptions } from '../../workflows/reproduce/reproduce.js';
import { examples } from '../examples.js';
import { reportBroken } from '../figures/broken.js';
import {
  choice,
  type DefineCommand,
  KEEP_REQUESTS_OPTION,
  NETWORK,
  parseCommaList,
  parser,
  positiveInteger,
} from '../options.js';
import { print } from '../terminal.js';

export const reproduce: DefineCommand = (program) => {
  program
    .command('reproduce')
    .description(
      'measure the five plots on a real cluster: of dqlite (20 minutes), another database, or your own',
    )
    .argument(
      '[system...]',
      `a study or a scenario (.yml), the TypeScript driver of your system, or a built-in database: ${Object.keys(DATABASES).join(', ')}; default: dqlite`,
    )
    .option(
      '--trials <n>',
      'trials of each configuration; four times as many halve the confidence intervals; default: 3',
      positiveInteger,
    )
    .option(
      '--faults <faults>',
      `faults and their levels, such as disk-throttle or network-delay:1,network-delay:100. There are: ${Object.keys(STUDY_FAULTS).join(', ')}; default: those of the study file`,
      (text) => parseCommaList(text).map(parseFaultLevel),
    )
    .addOption(
      choice('--kind <kind>', 'measure only reads, as in 2022, or only writes; default: both', [
        'read',
        'write',
      ]),
    )
    .option(
      '--write-seconds <n>',
      `length of each run of writes; default: ${MIN_RUN_S}`,
      parser(
        (text) => (Number(text) >= MIN_RUN_S && Number(text) <= 3600 ? Number(text) : undefined),
        `a number from ${MIN_RUN_S} to 3600`,
      ),
    )
    .option(
      '--duration <s>',
      'seconds per run of a scenario, unless it asks for other runs; default: its duration, or 30',
      positiveInteger,
    )
    .option(
      '--out <dir>',
      'folder for campaign/, dataset/ and figures/; default: data/quick and figures/quick, and data/study-NAME for NAME.yml',
    )
    .option('--hosts <file>', 'run each node on its own host, over ssh: see docs/reference/hosts.md')
    .option('--dry-run', 'print the configurations, time and memory, and start nothing')
    .optionsGroup('More options:')
    .option(
      '--full',
      'repeat 2022 with its own benchmark: 3 whole runs of 60 s for each fault and load (about 90 minutes)',
    )
    .option(
      '--today',
      'replace the load of 2022 with half reads and half writes, sent on a fixed schedule (open loop)',
    )
    .option(...KEEP_REQUESTS_OPTION)
    .option('--fresh', 'measure again, and move the results that this command made earlier aside')
    .addOption(
      choice(
        '--runtime <name>',
        'start nodes in containers (compose), or as processes without Docker (process); default: compose if possible, else process',
        STARTING_RUNTIMES.filter((name) => name !== 'hosts'),
      ),
    )
    .option(...NETWORK)
    .configureHelp(
      examples(
        'npm run reproduce',
        'npm run reproduce -- mine.yml --dry-run',
        'npm run reproduce -- --faults network-delay:1,network-delay:100 --out delay',
        'npm run reproduce -- etcd postgres',
        'npm run reproduce -- mine/valkey.ts --trials 10',
      ),
    )
    .addHelpText(
      'after',
      `
A study file states the systems, nodes, workload and faults; options override it. The default is collect/study.yml, which you can copy.
The leader and a follower get the same faults, and a healthy
control shows the noise. Reads are interleaved in short slices. Each run of writes, and each crash of the leader, has a new cluster to itself.
A scenario scripts faults in time. It gets a baseline and a control for each of its loads and node settings.
--full and --today make whole runs of everything, and only work with dqlite.

If you stop the command, type it again to continue. With a larger --trials, it adds trials to those that it has.`,
    )
    .action(async (systems: string[], options: ReproduceOptions & { dryRun?: true }) => {
      const { dryRun, reproduce, sayPhase } = await import('../../workflows/reproduce/reproduce.js');
      if (options.dryRun) return print(await dryRun(systems, options));
      const { datasetFolder, figuresFolder, figures, mainFigure, notices, summary, failure } =
        await reproduce(systems, options);
      for (const notice of notices) say(`\n${notice}`);
      sayPhase('summary');
      print(summary);
      say(`All numbers: npm run summary -- --data ${datasetFolder}`);
      if (failure) throw new UserError(failure);
      print(
        `figures and captions.tex are in ${figuresFolder}\n${mainFigure ? `Main figure: ${figuresFolder}/${mainFigure}.png\n` : ''}`,
      );
      reportBroken(figures);
    });
};
