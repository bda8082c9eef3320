import { say } from '../../common/say.js';
import { STARTING_RUNTIMES } from '../../vocabulary/runtimes.js';
import type { ReproduceOptions } from '../../workflows/reproduce/reproduce.js';
import { reportBroken } from '../figures-broken.js';
import { choice, type DefineCommand, NETWORK } from '../options.js';
import { print } from '../terminal.js';

export const reproduce: DefineCommand = (program) => {
  program
    .command('reproduce')
    .description('repeat the 2022 evaluation of dqlite on a real cluster (7 minutes by default)')
    .option(
      '--full',
      'measure long enough for a paper: 3 trials of 60 s for each fault and load (about 90 minutes)',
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
By default, the command makes 10 short trials for each fault and load. This project's client imitates the load of 2022: nearly all
requests are reads, and each connection waits for an answer before it sends the next request (closed loop). Three longer runs, with
reads and writes on a fixed schedule (open loop), show every request before, during and after a fault.
With --full and without --today, the original 2022 benchmark makes the load instead of the client.

Examples:
  npm run reproduce
  npm run reproduce -- --today`,
    )
    .action(async (options: ReproduceOptions) => {
      const { reproduce, sayPhase } = await import('../../workflows/reproduce/reproduce.js');
      const { describeLeftOut, describeOutcome } = await import('../figure-outcomes.js');
      const { datasetFolder, figuresFolder, figures, notices, summary } = await reproduce(options);
      for (const one of figures) if (one.missing === undefined) print(describeOutcome(one));
      print(`${describeLeftOut(figures)}figures are in ${figuresFolder}\n`);
      for (const notice of notices) say(`\n${notice}`);
      sayPhase('summary');
      print(summary);
      const table = options.today
        ? `${datasetFolder}/results/estimates.csv`
        : `${figuresFolder}/published.csv`;
      say(`Pictures: ${figuresFolder}; begin with every-request.png${options.today ? '' : ' and baseline.png'}. All numbers: ${table}
All on one page: npm run report -- --data ${datasetFolder}`);
      reportBroken(figures);
    });
};
