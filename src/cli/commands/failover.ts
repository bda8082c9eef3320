import { appendFile } from 'node:fs/promises';
import { say } from '../../common/say.js';
import { LOSS_OPTIONS } from '../../format/failover/losses.js';
import { DATABASES } from '../../vocabulary/databases.js';
import type { Answer } from '../../workflows/failover/answer.js';
import type { FailoverOptions } from '../../workflows/failover/failover.js';
import { examples } from '../examples.js';
import { reportBroken } from '../figures/broken.js';
import {
  type DefineCommand,
  LATE_AFTER,
  type LimitOptions,
  limitsOf,
  MAX_DISRUPTION,
  MAX_DOWNTIME,
  MAX_LOST,
  NETWORK,
  parseCommaList,
  positiveInteger,
} from '../options.js';
import { Exit, print } from '../terminal.js';

type Options = Omit<FailoverOptions, 'limits'> & LimitOptions & { dryRun?: true };

export const failover: DefineCommand = (program) => {
  program
    .command('failover')
    .description(
      'make a system lose its leader, its power or its nodes in turn; print outage, failover time and lost writes',
    )
    .argument(
      '<system...>',
      `the TypeScript file of a stack, or a built-in database: ${Object.keys(DATABASES).join(', ')}`,
    )
    .option('--out <dir>', 'folder for the dataset, the figures and the report; default: failover/SYSTEM')
    .option(
      '--trials <n>',
      'number of runs for each system and fault; default: 1, and 3 with --hit',
      positiveInteger,
    )
    .option(
      '--hit <cluster>',
      'the name of your own cluster, as its stack has it; without this, nothing is called',
      parseCommaList,
    )
    .option(
      '--rate <n>',
      'requests per second, half of them writes unless a stack brings its load; default: 50',
      positiveInteger,
    )
    .option(
      '--faults <list>',
      `all, or some of: ${LOSS_OPTIONS.join(', ')}; default: the first five. A cluster of your own has the faults of its stack`,
      (text) => (text === 'all' ? text : parseCommaList(text)),
    )
    .option(
      '--jobs <n>',
      'number of runs side by side; default: as many as the machine holds',
      positiveInteger,
    )
    .optionsGroup('Limits, for CI:')
    .option(...MAX_DISRUPTION)
    .option(...MAX_DOWNTIME)
    .option(...MAX_LOST)
    .option(...LATE_AFTER)
    .optionsGroup('More options:')
    .option('--dry-run', 'print the planned runs and how long they take, without starting them')
    .option('--no-report', 'end after the table, without drawing the figures and the report')
    .option(
      '--name <name>',
      'name of the campaign. Campaigns that run on the same machine at the same time need different names',
      'failover',
    )
    .option(...NETWORK)
    .configureHelp(
      examples(
        'npm run failover -- mine/valkey.ts',
        'npm run failover -- mine/valkey.ts mine/valkey-detector.ts etcd --trials 3',
        'npm run failover -- mine/valkey.ts --faults power-cut,rolling-restart',
        'npm run failover -- mine/valkey.ts --max-disruption 15s --max-lost 0',
        'npm run failover -- mine/kubernetes.ts --hit staging',
      ),
    )
    .addHelpText(
      'after',
      `
The faults hit an isolated copy of your Compose file, or with --hit a cluster that you run. docs/stacks.md explains how to write the
TypeScript file, and how to read the table.

If you stop the command, type it again to continue. After it has finished, or if files or options have changed, it measures anew, and moves
the earlier results to earlier/ in its folder.

The exit status is 1 if a run breaks what its system promises, exceeds a limit or cannot show that it keeps one, or if a system has no
usable run.`,
    )
    .action(async (systems: string[], given: Options) => {
      const { failover, planFailover } = await import('../../workflows/failover/failover.js');
      const options = { ...given, limits: limitsOf(given) };
      if (given.dryRun) return print(await planFailover(systems, options));
      const { answer, paths, figures, isReportWhole } = await failover(systems, options, printAnswer);
      const drawn = given.report ? `\nReport:  ${paths.report}\nFigures: ${paths.figures}` : '';
      say(`${drawn}\nDataset: ${paths.dataset}`);
      reportBroken(figures);
      if (!answer.passed || !isReportWhole) throw new Exit(1);
    });
};

/** In a job of GitHub Actions, the answer also goes to its summary. */
export async function printAnswer({ text }: Answer): Promise<void> {
  say('');
  print(text);
  const { GITHUB_STEP_SUMMARY: summary } = process.env;
  // in Markdown, indented lines are code, whatever a name or an error in them contains
  if (summary) await appendFile(summary, `\n### Failover\n\n${text.replace(/^(?=.)/gm, '    ')}\n`);
}
