import { existsSync } from 'node:fs';
import type { CollectOptions } from '../../../collect/collect.js';
import { rateSchema } from '../../../collect/model/client-settings.js';
import type { ReadKeys, TryResults } from '../../../collect/model/stack.js';
import { parsePart } from '../../../collect/planning/part.js';
import { confidenceLevelOf, type Until } from '../../../collect/planning/until.js';
import { UserError, unknownName } from '../../common/errors.js';
import { output } from '../../common/output.js';
import { datasetToRead } from '../../dataset/places.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { DEFAULT_RELEASE, RELEASES } from '../../vocabulary/releases.js';
import { DEFAULT_RUNTIME, STARTING_RUNTIMES } from '../../vocabulary/runtimes.js';
import { isClientWorkload, WORKLOAD_NAMES, type WorkloadName } from '../../vocabulary/workloads.js';
import { examples } from '../examples.js';
import {
  BUILD,
  choice,
  type DefineCommand,
  NETWORK,
  parseCommaList,
  parser,
  percentage,
  positiveInteger,
  wholeNumber,
} from '../options.js';
import { print, printAside } from '../terminal.js';

export const collect: DefineCommand = (program) => {
  program
    .command('collect')
    .description('start a campaign: inject faults into a cluster, and record every request')
    .argument(
      '[scenario...]',
      'names from --list, or your own YAML files. A file describes one scenario, or lists several scenarios and options. Default: the scenarios of the 2022 evaluation; with --stack, five ways to lose the leader',
    )
    .option(
      '--list',
      'list the scenarios that most people need. A pipe or a file gets every name, one a line',
    )
    .option(
      '--databases <list>',
      'built-in databases to measure, such as dqlite,etcd,postgres (see “Databases” below); default: dqlite, or none with --stack',
      parseCommaList,
    )
    .option(
      '--stack <files>',
      'measure your own Compose file: give the TypeScript file beside it, or several separated by commas; see docs/stacks.md',
      (text: string, earlier: string[] = []) => [
        ...earlier,
        ...(existsSync(text) ? [text] : parseCommaList(text)),
      ],
    )
    .option(
      '--trials <n>',
      'number of runs for each combination of scenario, severity, database and workload',
      positiveInteger,
      1,
    )
    .option('--out <dir>', 'folder to write the campaign to', 'data/campaign')
    .option('--dry-run', 'print the planned runs and how long they take, without starting them')

    .optionsGroup('More lists:')
    .option('--all', 'with --list: list all scenarios, by their subject')
    .option('--list-faults', 'list the kinds of fault, and say which kinds work on this machine')

    .optionsGroup('Cluster:')
    .addOption(
      choice(
        '--runtime <name>',
        `start nodes in containers (compose), in containers on several hosts (hosts), or as processes without Docker (process); default: ${DEFAULT_RUNTIME}`,
        STARTING_RUNTIMES,
      ),
    )
    .option(
      '--hosts <file>',
      'put each node on its own host, as listed in this file; see docs/reference/hosts.md',
    )
    .option(
      '--releases <list>',
      `releases of dqlite to measure, instead of --databases: ${RELEASES.join(', ')} (those of Debian), or the name of a --build; default: trixie and every --build`,
      parseCommaList,
    )
    .option(...BUILD)
    .option(...NETWORK)

    .optionsGroup('Changes to the scenarios:')
    .option('--duration <s>', 'seconds per run, unless the scenario asks for longer runs', parseSeconds, 30)
    .option('--hardest', 'use only the hardest severity of each fault')
    .option('--hit-first-node', 'in a stack without a leader, faults on the leader hit the first node')
    .option(
      '--skip-unsupported',
      'leave out the runs that their system does not support, instead of refusing the campaign',
    )
    .option(
      '--every-fault',
      'add every kind of fault that works on this machine; implies --hardest, --hit-first-node and --skip-unsupported',
    )
    .option(
      '--workers <n>',
      'number of workers in the scenarios with a fault; scenarios without a fault keep their own numbers. A worker is a connection that sends one request at a time',
      positiveInteger,
    )
    .option('--workloads <list>', 'workloads for each scenario, such as registers,lists', parseWorkloads)
    .option(
      '--rate <rate>',
      'requests per second, such as 200, or a percentage of the highest throughput that the cluster is measured to reach, such as 50%',
      parser(parseRate, 'requests per second, such as 200, or a percentage, such as 50%'),
    )
    .option(
      '--client <settings>',
      'change settings of the client, such as policy=lxd,tcp_user_timeout_s=30; docs/reference/scenarios.md lists them',
      parser(parseSettings, 'names and values, such as policy=lxd,tcp_user_timeout_s=30'),
    )
    .option(
      '--within <s>',
      'like --duration, but also shortens scenarios that ask for longer runs, and injects their faults earlier. A run is still made longer if its database needs the time to replace a lost leader',
      parseSeconds,
    )

    .optionsGroup('Long campaigns:')
    .option('--resume', 'continue the stopped campaign in --out')
    .option(
      '--until <percent>',
      'add trials until the throughput with each fault is known to this precision. 10% means ± 10% of the throughput without a fault',
      percentage,
    )
    .option('--max-trials <n>', 'with --until: stop after this many trials; default: 20', positiveInteger)
    .option(
      '--after <dirs>',
      'add trials to an earlier campaign: give its folder or dataset. If trials were added before, list their folders too, separated by commas. The new trials go to --out, and are numbered after the earlier trials. --name must be the name of the earlier campaign',
      parseCommaList,
    )
    .option(
      '--part <n/of>',
      'run one part of the campaign, so that several machines can share the work: 3/8 is the third of eight parts',
      parser(parsePart, 'a part and the number of parts, such as 3/8'),
    )

    .optionsGroup('Rarely needed:')
    .option(
      '--name <name>',
      'name of the campaign. Campaigns that run on the same machine at the same time need different names, but the parts of one campaign share it',
      'campaign',
    )
    .option('--seed <n>', 'random seed for the order of the runs and their requests', positiveInteger, 2022)
    .option('--retries <n>', 'how many times to retry a run that failed', wholeNumber, 2)
    .option('--repeat-disturbed', 'also retry a run during which other programs used over 5% of the CPU')
    .helpOption('-h, --help')
    .configureHelp(
      examples(
        'npm run collect -- lost-leader/killed --databases dqlite,etcd,postgres --out data/killed',
        'npm run collect -- crash-leader pause-leader --trials 5 --out data/outages',
        'npm run collect -- crash-leader pause-leader --runtime process --out data/no-docker',
        'npm run collect -- lost-leader/frozen --stack mine/valkey.ts --databases etcd --out data/mine',
        'npm run collect -- --every-fault --workloads registers,lists --dry-run',
        'npm run collect -- baseline cpu-limit-leader --until 10% --max-trials 15 --out data/precise',
      ),
    )
    .addHelpText(
      'after',
      `
Databases:
  ${Object.keys(DATABASES).join(', ')}
These are the packages of Debian ${DEFAULT_RELEASE}. For those of another release, add its name: dqlite-bookworm, dqlite-sid, etcd-sid.
Every --stack and --build is measured beside --databases.
With --runtime process, you can measure only the dqlite that is installed on this machine (the default), and your own builds.

In the scenarios of the 2022 evaluation, the 2022 benchmark makes the load. These scenarios ignore --workloads and --rate, and refuse --client.

--until needs at least two scenarios: one with a fault, and one without (such as baseline). The precision is first checked after
3 trials, or after --trials if that is more, and then after every further trial.

The exit status is 1 if every run of the campaign failed. With --resume, the earlier runs count too.`,
    )
    .action(async (scenarios: string[], options) => {
      if (options.list) return printScenarios(options.all);
      if (options.all)
        throw new UserError('--all needs --list. To inject every kind of fault, use --every-fault');
      const runtime = options.runtime ?? (options.hosts && 'hosts');
      const { collect, planOnly } = await import('../../../collect/collect.js');
      if (options.listFaults) {
        const { NO_CLOCK_FAULT_NOTE, listFaults } = await import('../../../collect/campaign/list-faults.js');
        const { readStacks } = await import('../../../collect/campaign/stacks.js');
        const stacks = Object.values(await readStacks({ stack: options.stack, runtime }));
        const descriptions = stacks.map(({ description }) => description);
        print(await listFaults(runtime ?? DEFAULT_RUNTIME, output().stdout.columns, descriptions));
        printAside(`${NO_CLOCK_FAULT_NOTE}\n`);
        return;
      }
      const { setUpCampaign } = await import('../../setup/setup.js');
      const { chosenReleases } = await import('../chosen-releases.js');
      const { SCENARIOS_2022, SCENARIOS_LOST_LEADER } = await import(
        '../../../collect/reading/read-scenario.js'
      );
      const hasScenarios = scenarios.length > 0 || options.resume || options.everyFault;
      const defaults = options.stack
        ? { scenarios: SCENARIOS_LOST_LEADER, hitFirstNode: true }
        : { scenarios: SCENARIOS_2022 };
      const chosen: CollectOptions = {
        ...options,
        ...(hasScenarios ? { scenarios } : defaults),
        releases: chosenReleases(options, runtime),
        after: options.after?.map(datasetToRead),
        withinS: options.within,
        durationS: options.duration,
        faultWorkers: options.workers,
        runtime,
        until: untilOption(options),
        halfWidths: async (captures: string, until: Until) =>
          (await import('../interval-widths.js')).halfWidthsOf(captures, confidenceLevelOf(until)),
        tryResults: async (...args: Parameters<TryResults>) =>
          (await import('../../ingest/try-results.js')).tryResults(...args),
        readKeys: async (...args: Parameters<ReadKeys>) =>
          (await import('../../ingest/logs/written-keys.js')).writtenKeys(...args),
        builds: options.build,
        setUp: setUpCampaign,
      };
      if (options.dryRun) return print(await planOnly(chosen));
      const { captures, hasOnlyFailed } = await collect(chosen);
      if (hasOnlyFailed)
        throw new UserError(
          `every run failed. Their logs are in ${captures}\nFix the problem, and choose another --out: --resume does not repeat failed runs`,
        );
    });
};

async function printScenarios(showsAll = false): Promise<void> {
  const lists = await import('../../../collect/reading/list-scenarios.js');
  const { stdout, stderr } = output();
  const width = stdout.columns || undefined;
  if (showsAll) stdout.write(lists.listAllScenarios(width));
  else if (stdout.isTTY) stdout.write(lists.listMainScenarios(width));
  else {
    // programs look for a name in this list, so they must get all
    stdout.write(lists.listScenarioNames());
    stderr.write(
      `Note: only a terminal gets the short list. Most people need: ${lists.MAIN_NAMES.join(', ')}\n`,
    );
  }
}

/** Converts the options to the fields of campaign.json: `reach` is the precision to reach, and `most` is the maximum number of trials. */
function untilOption({ until, maxTrials }: { until?: number; maxTrials?: number }) {
  if (until !== undefined) return { reach: until, most: maxTrials ?? 20 };
  if (maxTrials === undefined) return undefined;
  throw new UserError('--max-trials needs --until, such as --until 10%. Without --until, use --trials');
}

function parseWorkloads(text: string): WorkloadName[] {
  const clientWorkloads: readonly string[] = WORKLOAD_NAMES.filter(isClientWorkload);
  const unknown = parseCommaList(text).find((name) => !clientWorkloads.includes(name));
  if (unknown) throw unknownName('workload of the client', unknown, clientWorkloads);
  return parseCommaList(text) as WorkloadName[];
}

function parseRate(text: string): number | string | undefined {
  const compact = text.replace(/\s/g, '');
  return rateSchema.safeParse(compact.endsWith('%') ? compact : Number(compact)).data;
}

function parseSettings(text: string): Record<string, string> | undefined {
  const pairs = parseCommaList(text).map((one) => one.split(/\s*=\s*/));
  return pairs.every((pair) => pair.length === 2) ? Object.fromEntries(pairs) : undefined;
}

/** Accepts `30` and `30s`. */
function parseSeconds(text: string): number {
  return positiveInteger(text.replace(/ *s$/, ''));
}
