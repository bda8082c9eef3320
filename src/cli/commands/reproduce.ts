import { say } from '../../common/say.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { STARTING_RUNTIMES } from '../../vocabulary/runtimes.js';
import type { ReproduceOptions } from '../../workflows/reproduce/reproduce.js';
import { reportBroken } from '../figures-broken.js';
import { choice, type DefineCommand, NETWORK, positiveInteger } from '../options.js';
import { print } from '../terminal.js';

export const reproduce: DefineCommand = (program) => {
  program
    .command('reproduce')
    .description(
      'measure the five plots on a real cluster: of dqlite (9 minutes), another database, or your own',
    )
    .argument(
      '[system...]',
      `the TypeScript file of a stack, or a built-in database: ${Object.keys(DATABASES).join(', ')}; default: dqlite`,
    )
    .option(
      '--trials <n>',
      'number of new clusters for each setting; four times as many halve the intervals; default: 5',
      positiveInteger,
    )
    .option(
      '--full',
      'repeat 2022 with its own benchmark: 3 whole runs of 60 s for each fault and load (about 90 minutes)',
    )
    .option(
      '--today',
      'replace the load of 2022 with half reads and half writes, sent on a fixed schedule (open loop)',
    )
    .option('--fresh', 'measure again, and move the results that this command made earlier aside')
    .addOption(
      choice(
        '--runtime <name>',
        'start nodes in containers (compose), or as processes without Docker (process); default: compose if possible, else process',
        STARTING_RUNTIMES.filter((name) => name !== 'hosts'),
      ),
    )
    .option(...NETWORK)
    .addHelpText(
      'after',
      `
The load has 1 to 16 workers, which only read or only write stored keys, each one request at a time. Its faults are slow CPU, little
memory and a crash, on the leader and on a follower. All of these take turns in short slices, so that they meet the same machine. Only the
crash of the leader has whole runs. --full and --today make whole runs of everything, and only work with dqlite.

If you stop the command, type it again to continue. With a larger --trials, it adds trials to those that it has.

Examples:
  npm run reproduce
  npm run reproduce -- etcd postgres
  npm run reproduce -- mine/valkey.ts --trials 10`,
    )
    .action(async (systems: string[], options: ReproduceOptions) => {
      const { reproduce, sayPhase } = await import('../../workflows/reproduce/reproduce.js');
      const { describeLeftOut, describeOutcome } = await import('../figure-outcomes.js');
      const { datasetFolder, figuresFolder, figures, notices, summary } = await reproduce(systems, options);
      for (const one of figures) if (one.missing === undefined) print(describeOutcome(one));
      print(`${describeLeftOut(figures)}figures are in ${figuresFolder}\n`);
      for (const notice of notices) say(`\n${notice}`);
      sayPhase('summary');
      print(summary);
      const isDrawn = (name: string) =>
        figures.some((one) => one.figure.name === name && one.missing === undefined);
      const first = ['overview', 'baseline', 'every-request'].find(isDrawn);
      const table = isDrawn('published')
        ? `${figuresFolder}/published.csv`
        : `npm run summary -- --data ${datasetFolder}`;
      say(`Pictures: ${figuresFolder}${first ? `; begin with ${first}.png` : ''}. All numbers: ${table}
All on one page: npm run report -- --data ${datasetFolder}`);
      reportBroken(figures);
    });
};
