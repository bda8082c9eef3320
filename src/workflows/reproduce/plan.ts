// Turns the arguments and options of `reproduce` into a plan. Nothing else reads them.

import { dirname, parse } from 'node:path';
import type { Campaign } from '../../../collect/campaign/campaign.js';
import { systemOf } from '../../../collect/model/system.js';
import { SCENARIOS_2022, SCENARIOS_OPEN_LOOP } from '../../../collect/reading/read-scenario.js';
import type { Study } from '../../../collect/study/configurations.js';
import { resolveStudy, type StudyOptions, toStudy } from '../../../collect/study/resolve.js';
import { readStudyFile } from '../../../collect/study/study-file.js';
import { UserError } from '../../common/errors.js';
import { DEFAULT_RUNTIME, type StartingRuntime } from '../../vocabulary/runtimes.js';
import type { Plan } from '../measure.js';
import {
  isOnlyDqlite,
  limitsOfStacks,
  otherStudyError,
  readStudySystems,
  requireSameStudy,
  type Selection,
  type Systems,
  selectionOf,
  shortName,
  studyPlan,
  systemsName,
} from './study.js';

/** A run lasts `durationS`, or longer if its scenario has a larger `at_least_s`. */
const FULL = { durationS: 60, trials: 3 };
const SHORT = { durationS: 10, trials: 1 };

export interface PlanOptions extends Omit<StudyOptions, 'systems'> {
  full?: boolean;
  /** Whether to replace the load of 2022 with reads and writes that are sent on a fixed schedule (open loop). */
  today?: boolean;
  runtime?: StartingRuntime;
  /** The path of a hosts file. */
  hosts?: string;
}

export type CampaignPlan = Omit<Plan, 'name' | 'seed'>;

/** The campaign that is in a folder. */
type Begun = Pick<Campaign, 'study'> & { folder: string };

export interface ReproductionPlan extends Selection {
  /** Of the campaign and its folders. */
  readonly name: string;
  readonly title?: string | undefined;
  readonly systems: Systems;
  /** Undefined if any will do. */
  readonly runtime: StartingRuntime | undefined;
  readonly notes: readonly string[];
  /**
   * @param possible what the machines can run
   * @throws UserError if another study has begun
   */
  campaign(possible: Selection, begun?: Begun): CampaignPlan;
}

/**
 * @param args a study file, and systems that replace its own
 * @param cpus the machine's CPUs, those of different physical cores first
 */
export async function planReproduction(
  args: readonly string[],
  options: PlanOptions,
  cpus: readonly number[],
): Promise<ReproductionPlan> {
  const [path, secondPath] = args.filter((arg) => /\.ya?ml$/i.test(arg));
  if (secondPath) throw new UserError(`expected one study file, received ${path} and ${secondPath}`);
  const named = args.filter((arg) => arg !== path);
  if (options.full || options.today) return planWholeRuns(await readStudySystems(named, '.'), options, path);

  const file = path ? readStudyFile(path) : undefined;
  const resolved = resolveStudy(
    file,
    { ...options, ...(named.length > 0 && { systems: named }) },
    cpus.length,
  );
  const systems = await readStudySystems(resolved.systems, path && named.length === 0 ? dirname(path) : '.');
  const isDqlite = isOnlyDqlite(systems);
  const runtime = chooseRuntime(systems, options);
  const surroundings = { cpus, nodeCounts: nodeCountsOf(systems), isOnHosts: runtime === 'hosts' };
  const study = toStudy(resolved, surroundings);
  /** What the user does not state again stays as it began. */
  const continuing = (begun: Study): Study => {
    const trials = options.trials ?? file?.trials ?? begun.trials;
    const write_seconds = file ? resolved.write_seconds : (options.writeSeconds ?? begun.seconds.write);
    return toStudy({ ...resolved, trials, write_seconds }, surroundings);
  };
  return {
    name: path ? nameOfFile(path) : ['quick', systemsName(systems)].filter(Boolean).join('-'),
    title: resolved.title,
    systems,
    runtime,
    ...selectionOf(study),
    notes: limitsOfStacks(systems, study),
    campaign(possible, begun) {
      if (!begun) return studyPlan(systems, study, possible);
      if (options.writeSeconds && !begun.study?.unbroken)
        throw otherStudyError(begun.folder, '--write-seconds');
      if (!begun.study && (file || options.faults || options.kind))
        throw otherStudyError(begun.folder, 'its design');
      // a campaign of whole runs, which an earlier release has made, goes on with its own plan
      if (!begun.study) return { ...SHORT, trials: options.trials ?? 1, scenarios: [] };
      const wanted = continuing(begun.study);
      requireSameStudy(wanted, begun.study, begun.folder);
      const plan = studyPlan(systems, wanted, possible);
      // an earlier release may have planned other scenarios. Other systems may have changed, and then start anew
      return isDqlite && !file ? { ...plan, scenarios: [] } : plan;
    },
  };
}

function planWholeRuns(systems: Systems, options: PlanOptions, path: string | undefined): ReproductionPlan {
  const { full, today, trials } = options;
  if (!isOnlyDqlite(systems))
    throw new UserError(
      `--${full ? 'full' : 'today'} only works with dqlite: leave it out. For narrower intervals, raise --trials`,
    );
  if (path || options.faults || options.kind || options.writeSeconds)
    throw new UserError(
      `--full and --today have fixed scenarios: leave out ${path ?? '--faults, --kind and --write-seconds'}`,
    );
  const lengths = full ? FULL : SHORT;
  return {
    name: `${full ? 'full' : 'quick'}${today ? '-today' : ''}`,
    systems,
    runtime: chooseRuntime(systems, options),
    faults: [],
    scenarios: today ? SCENARIOS_OPEN_LOOP : SCENARIOS_2022,
    notes: [],
    campaign: ({ scenarios }, begun) =>
      begun
        ? { ...lengths, trials: trials ?? 1, scenarios: [] }
        : { ...lengths, trials: trials ?? lengths.trials, scenarios },
  };
}

/** Returns undefined if any will do. */
function chooseRuntime(systems: Systems, { runtime, hosts }: PlanOptions): StartingRuntime | undefined {
  if (hosts && runtime) throw new UserError('--hosts and --runtime cannot be combined: leave out --runtime');
  if (hosts && systems.files.length > 0)
    throw new UserError(
      `${systems.files[0]} is a driver, but --hosts only runs built-in databases: leave out --hosts, and run the command on one Linux machine`,
    );
  if (hosts) return 'hosts';
  if (isOnlyDqlite(systems)) return runtime;
  if (runtime === 'process') throw new UserError('--runtime process only works with dqlite: leave it out');
  return DEFAULT_RUNTIME;
}

/** The prefix keeps a file such as sweeps.yml away from the dataset data/sweeps. */
function nameOfFile(path: string): string {
  const { name } = parse(path);
  return name === 'study' ? name : `study-${shortName(name)}`;
}

function nodeCountsOf({ releases, stacks }: Systems): number[] {
  const builtIn = releases.map((release) => systemOf({ release }));
  const drivers = Object.values(stacks).map(({ description }) => description);
  return [...builtIn, ...drivers].map(({ nodes }) => nodes.length);
}
