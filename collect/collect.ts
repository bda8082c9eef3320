import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { counted } from '../src/common/counted.js';
import { UserError } from '../src/common/errors.js';
import { interruptible } from '../src/common/interrupt.js';
import { say } from '../src/common/say.js';
import { DEFAULT_RUNTIME } from '../src/vocabulary/runtimes.js';
import {
  type Campaign,
  type CampaignNeeds,
  campaignPaths,
  needsOf,
  RESUME_ADVICE,
  readCampaign,
  withDebianReleases,
  writeCampaign,
} from './campaign/campaign.js';
import { lockCampaign } from './campaign/lock.js';
import { createProgressReporter, expectedDurationS } from './campaign/progress.js';
import { type CampaignRunOptions, runCampaign } from './campaign/run-campaign.js';
import { readOwnBuilds } from './image/own-build.js';
import { obstaclesOf, runtimeObstacles } from './planning/capabilities.js';
import { readEarlierRuns } from './planning/earlier-runs.js';
import { missingPlots } from './planning/missing-plots.js';
import { type Part, partName, takePart } from './planning/part.js';
import { describePlan, planCampaign } from './planning/plan.js';
import { createUntil, requireComparison, type Until } from './planning/until.js';
import { everyFaultScenarios, type Variation, variantsOf } from './planning/variants.js';
import { loadScenario, type RawClientSettings, scenarioWarnings } from './reading/read-scenario.js';
import { RUNTIME_KINDS } from './runtimes/index.js';
import type { Runtime } from './runtimes/parts/runtime.js';

export interface CollectOptions extends Variation, Pick<CampaignRunOptions, 'halfWidths'> {
  scenarios: readonly string[];
  /** Adds the scenarios for all faults that this machine can inject. */
  everyFault?: boolean;
  out: string;
  name: string;
  /** The releases that nodes run. Default: the default release of the runtime, and all `builds`. */
  releases?: readonly string[];
  trials: number;
  /** The options --until and --max-trials, which add blocks until the results are precise enough. Default: exactly `trials` blocks. */
  until?: Pick<Until, 'reach' | 'most'>;
  /** Folders with earlier runs of the campaign: datasets, or folders that `collect` wrote. New runs are numbered after the earlier runs. */
  after?: readonly string[];
  part?: Pick<Part, 'number' | 'of'>;
  durationS: number;
  faultWorkers?: number;
  seed: number;
  retries: number;
  repeatDisturbed: boolean;
  /** Default: compose; with `resume`, the runtime that the campaign began with. */
  runtime?: Runtime['name'];
  /** The path of the hosts file, for the runtime `hosts`. */
  hosts?: string;
  /** The address range of the nodes, such as 198.18.0.0/16. Default: see `docker/subnet.ts`. */
  network?: string;
  /** The folders of the user's own builds of dqlite. Each key is a build's name in `releases`. */
  builds?: Readonly<Record<string, string>>;
  /** Settings of the client. They override the scenarios' settings. */
  client?: RawClientSettings;
  resume: boolean;
  dryRun: boolean;
  /** Installs what the campaign needs. It is called before the first file is written. */
  setUp(needs: CampaignNeeds): Promise<void>;
}

/** Plans a campaign, or continues one, and runs it. A dry run only prints the plan. Returns the folder of the captures. */
export async function collect(options: CollectOptions): Promise<string> {
  if (!/^[a-z0-9][a-z0-9-]{0,40}$/.test(options.name)) {
    throw new UserError(
      `--name: expected at most 41 lower-case letters, digits and hyphens, with no hyphen at the start, received ${options.name}`,
    );
  }
  const folder = resolve(options.out);
  const { captures, plan } = campaignPaths(folder);
  const campaign = options.resume ? await readCampaign(folder) : await createCampaign(options);
  const conflict = options.resume && whyNotResumable(campaign, folder, options);
  if (conflict) throw new UserError(conflict);
  if (options.dryRun) {
    const missing = missingPlots(campaign.runs).map((line) => `  ${line}\n`);
    const figuresNote = missing.length > 0 ? `These figures will be missing:\n${missing.join('')}` : '';
    const minutes = Math.ceil(expectedDurationS(campaign.runs) / 60);
    const totals = `${campaign.until ? 'at most ' : ''}${counted(campaign.runs.length, 'run')}, about ${minutes} min, seed ${campaign.seed}`;
    process.stdout.write(`${describePlan(campaign.runs)}\n${totals}\n${figuresNote}`);
    return captures;
  }
  if (!options.resume && existsSync(plan))
    throw new UserError(
      `${folder} already has a campaign: continue it with --resume, or choose another --out`,
    );
  await options.setUp(withDebianReleases(needsOf(campaign), campaign.builds));
  const { part } = campaign;
  // each part has its own lock and containers, because several parts may run on one machine
  const name = part ? `${campaign.name}-${part.number}of${part.of}` : campaign.name;
  const unlock = lockCampaign(name);
  const progress = createProgressReporter(process.stderr);
  const runtimeOptions = { hosts: options.hosts, network: options.network, builds: campaign.builds };
  const runtime = RUNTIME_KINDS[campaign.runtime].open(name, progress.note, runtimeOptions);
  try {
    const summary = await interruptible((signal) => {
      signal.addEventListener('abort', () => {
        const advice = existsSync(plan)
          ? RESUME_ADVICE
          : 'No run has begun yet: to start over, run your command again';
        progress.note(`stopping the cluster. ${advice}`);
      });
      const { retries, repeatDisturbed, halfWidths, resume } = options;
      const beforeFirstRun = resume ? undefined : () => writeCampaign(campaign, folder);
      const runOptions = { runtime, retries, repeatDisturbed, halfWidths, progress, signal, beforeFirstRun };
      return runCampaign(campaign, folder, runOptions);
    });
    printSummary(summary);
  } finally {
    progress.end();
    await runtime.close?.();
    unlock();
  }
  return captures;
}

async function createCampaign(options: CollectOptions): Promise<Campaign> {
  const { name, part, dryRun, runtime = DEFAULT_RUNTIME } = options;
  if (part && options.after) {
    throw new UserError(
      '--part and --after cannot be combined: give the additional runs another --name, and leave --after out',
    );
  }
  if (options.until && (part || options.after)) {
    throw new UserError(
      '--until needs all runs of the campaign in one folder: leave out --until, or leave out --part and --after',
    );
  }
  const after = await Promise.all((options.after ?? []).map((one) => readEarlierRuns(resolve(one), name)));
  // Trials that --after adds must count as a new session. A session is identified by its campaign and seed, so change the seed
  const seed = options.seed + Math.max(0, ...after.flat().map(({ block }) => block));
  const until = options.until && createUntil(options.until.reach, options.trials, options.until.most);
  const builds = await readOwnBuilds(options.builds, runtime);
  const debianReleases = RUNTIME_KINDS[runtime].releases(options.releases?.filter((one) => !(one in builds)));
  const releases = options.releases ?? [...debianReleases, ...Object.keys(builds)];
  let names = options.scenarios;
  if (options.everyFault) {
    const workloads = new Set(options.workloads ?? (['registers'] as const));
    // `runnableScenarios` probes the machine, so the programs that it needs are installed first
    if (!dryRun) await options.setUp(withDebianReleases({ runtime, releases, workloads }, builds));
    const { scenarios, refused } = await runnableScenarios(everyFaultScenarios(), runtime, options.hosts);
    for (const reason of refused) say(`Left out: ${reason}`);
    names = [...new Set([...names, ...scenarios])];
  }
  const scenarios = names.map((one) => loadScenario(one, options.client));
  for (const warning of scenarios.flatMap(scenarioWarnings)) say(`Note: ${warning}`);
  const hardest = options.hardest || options.everyFault;
  const allRuns = planCampaign({
    ...options,
    durationS: options.withinS ?? options.durationS,
    trials: until?.most ?? options.trials,
    after: after.flat(),
    seed,
    releases,
    scenarios: scenarios.flatMap((one) => variantsOf(one, { ...options, hardest })),
  });
  if (until) requireComparison(allRuns);
  // --every-fault skips the runs that a release does not support, such as an upgrade of sid or the removal of an etcd node
  const reasons = options.everyFault ? allRuns.flatMap((run) => [...obstaclesOf(run)]) : [];
  for (const reason of new Set(reasons)) say(`Left out: ${reason.trim()}`);
  const runs = options.everyFault ? allRuns.filter((run) => [...obstaclesOf(run)].length === 0) : allRuns;
  return {
    name,
    seed,
    created_at: new Date().toISOString(),
    runtime,
    ...(Object.keys(builds).length > 0 && { builds }),
    ...(until && { until }),
    ...(part ? takePart(runs, part, { name, seed, runtime }) : { runs }),
  };
}

/** Returns how the options of --resume contradict the plan of the campaign in `folder`; undefined if they agree with it. */
function whyNotResumable(campaign: Campaign, folder: string, options: CollectOptions): string | undefined {
  const { runtime, part, scenarios, trials, until } = options;
  const plannedScenarios = new Set(campaign.runs.map(({ scenario }) => scenario));
  const newScenario = scenarios.find((name) => !plannedScenarios.has(loadScenario(name).name));
  if (newScenario !== undefined)
    return `the campaign in ${folder} was planned without the scenario ${newScenario}: start a new campaign with another --out, or with “npm run reproduce -- --fresh”`;
  const newRelease = options.releases?.find((name) => !campaign.runs.some((run) => run.release === name));
  if (newRelease !== undefined)
    return `the campaign in ${folder} was planned without the release ${newRelease}: start a new campaign with another --out`;
  // --trials is compared with the number of blocks, because per_block and --after can make trial numbers higher than that
  const plannedBlocks = new Set(campaign.runs.map(({ block }) => block)).size;
  if (!campaign.part && trials > plannedBlocks)
    return `--trials ${trials}: the campaign in ${folder} was planned with ${counted(plannedBlocks, 'trial')}, and cannot be extended in that folder. Choose another --out. To add new trials to the old ones, use “npm run collect” with --after ${folder} instead of --resume`;
  if (until && (until.reach !== campaign.until?.reach || until.most !== campaign.until?.most))
    return `--until: the campaign in ${folder} was planned with another --until or --max-trials: leave out --until and --max-trials, or choose another --out`;
  const plannedPart = campaign.part ? `part ${partName(campaign.part)}` : 'a whole campaign';
  if (part && plannedPart !== `part ${partName(part)}`)
    return `--part ${partName(part)}: ${folder} has ${plannedPart}: leave --part out to continue it, or choose another --out`;
  if (runtime && runtime !== campaign.runtime)
    return `--runtime ${runtime}: the campaign in ${folder} was begun with the runtime ${campaign.runtime}: leave --runtime out, or choose another --out`;
  return undefined;
}

/** Returns the scenarios that a runtime can run on this machine. `refused` says why each other scenario cannot run. */
export async function runnableScenarios(names: readonly string[], runtime: Runtime['name'], hosts?: string) {
  const instance = RUNTIME_KINDS[runtime].open(`trial-${process.pid}`, say, { hosts });
  const sample = { releases: RUNTIME_KINDS[runtime].releases(undefined), trials: 1, durationS: 60, seed: 0 };
  const result = { scenarios: [] as string[], refused: [] as string[] };
  for (const name of names) {
    const runs = planCampaign({ ...sample, scenarios: [loadScenario(name)] });
    const reasons = await runtimeObstacles(runs, instance);
    if (reasons.length === 0) result.scenarios.push(name);
    else result.refused.push(`${name}: ${reasons.map((reason) => reason.trim()).join('; ')}`);
  }
  return result;
}

function printSummary(summary: Awaited<ReturnType<typeof runCampaign>>): void {
  const { made, skipped, failed, disturbed, unconfirmed, uncertain } = summary;
  say(`${counted(made, 'run')} made${skipped ? `, ${skipped} already there` : ''}, ${failed.length} failed`);
  for (const { run_id, status_reason } of failed) say(`  FAILED ${run_id}: ${status_reason}`);
  for (const { run_id } of unconfirmed)
    say(`  NOT TESTED ${run_id}: no measurement shows that its fault took effect`);
  for (const { run_id, status_reason: reason } of uncertain)
    say(
      `  UNCERTAIN ${run_id}: ${reason}. This run measured the cluster's capacity, its highest throughput. The request rates of later runs are percentages of it`,
    );
  for (const { run_id, other_cpu_fraction: fraction } of disturbed)
    say(`  DISTURBED ${run_id}: other programs used ${(100 * fraction!).toFixed(0)} % of the host's CPU`);
}
