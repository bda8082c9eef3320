// Turns the arguments and options of `reproduce` into a plan. Nothing else reads them.

import { dirname, parse } from 'node:path';
import { systemOf } from '../../../collect/model/system.js';
import { experimentTypeOf } from '../../../collect/reading/file-type.js';
import { SCENARIOS_2022, SCENARIOS_OPEN_LOOP } from '../../../collect/reading/read-scenario.js';
import type { Study } from '../../../collect/study/configurations.js';
import {
  type ResolvedStudy,
  resolveStudy,
  type StudyEnvironment,
  toStudy,
} from '../../../collect/study/resolve.js';
import { withDisks } from '../../../collect/study/study-disks.js';
import { readStudyFile } from '../../../collect/study/study-file.js';
import type { StudyFile } from '../../../collect/study/study-schema.js';
import { UserError } from '../../common/errors.js';
import { readText } from '../../common/read-text.js';
import { DEFAULT_RUNTIME, type StartingRuntime } from '../../vocabulary/runtimes.js';
import { planDisks } from './disks.js';
import type { CampaignPlan, ExistingCampaign, PlanOptions, ReproductionPlan } from './plan-types.js';
import { planScenario } from './scenario.js';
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
  votersNotes,
} from './study.js';

/** A run lasts `durationS`, or longer if its scenario has a larger `at_least_s`. */
const FULL = { durationS: 60, trials: 3 };
const SHORT = { durationS: 10, trials: 1 };

/** The study that the user asks for, with the inputs that it was resolved from. */
interface StudyRequest {
  readonly file: StudyFile | undefined;
  readonly options: PlanOptions;
  readonly resolved: ResolvedStudy;
  readonly systems: Systems;
  readonly environment: StudyEnvironment;
}

/**
 * @param args a study or a scenario, and systems that replace its own
 * @param cpus the machine's CPUs, those of different physical cores first
 */
export async function planReproduction(
  args: readonly string[],
  options: PlanOptions,
  cpus: readonly number[],
): Promise<ReproductionPlan> {
  const [path, secondPath] = args.filter((arg) => /\.ya?ml$/i.test(arg));
  if (secondPath) throw new UserError(`expected one study or scenario, received ${path} and ${secondPath}`);
  const systemArgs = args.filter((arg) => arg !== path);
  const isScenario = path !== undefined && experimentTypeOf(readText(path)) === 'scenario';
  if (options.duration && !isScenario)
    throw new UserError(
      '--duration is for a scenario file. For a study, use --write-seconds, or read_seconds in its file',
    );
  if (options.full || options.today) {
    const systems = await readStudySystems(systemArgs, '.');
    return planFixedScenarios(systems, options, path);
  }
  if (!isScenario) return planStudy(path, systemArgs, options, cpus);
  const plan = await planScenario(path, systemArgs, options);
  return { ...plan, name: nameFromFile(path), runtime: chooseRuntime(plan.systems, options) };
}

async function planStudy(
  path: string | undefined,
  systemArgs: string[],
  options: PlanOptions,
  cpus: readonly number[],
): Promise<ReproductionPlan> {
  const file = path ? readStudyFile(path) : undefined;
  const hasSystemArgs = systemArgs.length > 0;
  const overrides = hasSystemArgs ? { ...options, systems: systemArgs } : options;
  const resolved = resolveStudy(file, overrides, cpus.length);

  // paths in a study file are relative to that file, and those on the command line to the working directory
  const baseFolder = path && !hasSystemArgs ? dirname(path) : '.';
  const systems = await readStudySystems(resolved.systems, baseFolder);
  const runtime = chooseRuntime(systems, options);
  const environment = { cpus, nodeCounts: nodeCountsOf(systems), isOnHosts: runtime === 'hosts' };
  const study = toStudy(resolved, environment);
  const { scenarios, faults } = selectionOf(study);
  const disks = planDisks(resolved, systems, runtime);
  return {
    name: path ? nameFromFile(path) : nameFromSystems(systems),
    title: resolved.title,
    systems,
    runtime,
    scenarios,
    faults,
    hasOwnDisks: disks.hasOwnDisks,
    notes: [...limitsOfStacks(systems, study), ...votersNotes(study), ...disks.notes],
    campaign(possible, existing) {
      const complete = withDisks(resolved, possible.hasOwnDisks ?? false, environment.nodeCounts);
      if (!existing) return studyPlan(systems, toStudy(complete, environment), possible);
      return planResumption(existing, { file, options, resolved: complete, systems, environment }, possible);
    },
  };
}

function planResumption(
  existing: ExistingCampaign,
  request: StudyRequest,
  possible: Selection,
): CampaignPlan {
  if (!existing.study) throw otherStudyError(existing.folder, 'its design');
  const study = resumedStudy(existing.study, request);
  requireSameStudy(study, existing.study, existing.folder);
  return studyPlan(request.systems, study, possible);
}

/** The number of trials and the length of write runs keep their values, unless the user states them again. */
function resumedStudy(stored: Study, { file, options, resolved, environment }: StudyRequest): Study {
  const trials = options.trials ?? Math.max(file?.trials ?? 0, stored.trials);
  const writeSeconds = file ? resolved.write_seconds : (options.writeSeconds ?? stored.seconds.write);
  return toStudy({ ...resolved, trials, write_seconds: writeSeconds }, environment);
}

/** Plans --full and --today, which run scenarios instead of a study. */
function planFixedScenarios(
  systems: Systems,
  options: PlanOptions,
  path: string | undefined,
): ReproductionPlan {
  requireNoStudyArguments(systems, options, path);
  const { full, today, trials } = options;
  const { durationS, trials: defaultTrials } = full ? FULL : SHORT;
  const baseName = full ? 'full' : 'quick';
  return {
    name: today ? `${baseName}-today` : baseName,
    systems,
    runtime: chooseRuntime(systems, options),
    faults: [],
    scenarios: today ? SCENARIOS_OPEN_LOOP : SCENARIOS_2022,
    notes: [],
    campaign(possible, existing) {
      if (existing) return { durationS, trials: trials ?? 1, scenarios: [] };
      return { durationS, trials: trials ?? defaultTrials, scenarios: possible.scenarios };
    },
  };
}

function requireNoStudyArguments(systems: Systems, options: PlanOptions, path: string | undefined): void {
  if (!isOnlyDqlite(systems)) {
    const flag = options.full ? '--full' : '--today';
    throw new UserError(
      `${flag} only works with dqlite: leave it out. For narrower intervals, raise --trials`,
    );
  }
  if (path || options.faults || options.kind || options.writeSeconds) {
    const unwanted = path ?? '--faults, --kind and --write-seconds';
    throw new UserError(`--full and --today have fixed scenarios: leave out ${unwanted}`);
  }
}

/** Returns undefined if any runtime will do. */
function chooseRuntime(systems: Systems, { runtime, hosts }: PlanOptions): StartingRuntime | undefined {
  if (hosts && runtime) throw new UserError('--hosts and --runtime cannot be combined: leave out --runtime');
  if (hosts && systems.files.length > 0)
    throw new UserError(
      `${systems.files[0]} is a driver, but --hosts only runs built-in databases: ` +
        'leave out --hosts, and run the command on one Linux machine',
    );
  if (hosts) return 'hosts';
  if (isOnlyDqlite(systems)) return runtime;
  if (runtime === 'process') throw new UserError('--runtime process only works with dqlite: leave it out');
  return DEFAULT_RUNTIME;
}

/** The prefix keeps a file such as reference.yml away from the dataset data/reference. */
function nameFromFile(path: string): string {
  const { name } = parse(path);
  return name === 'study' ? name : `study-${shortName(name)}`;
}

function nameFromSystems(systems: Systems): string {
  const suffix = systemsName(systems);
  return suffix ? `quick-${suffix}` : 'quick';
}

function nodeCountsOf({ releases, stacks }: Systems): number[] {
  const builtIn = releases.map((release) => systemOf({ release }));
  const drivers = Object.values(stacks).map(({ description }) => description);
  return [...builtIn, ...drivers].map(({ nodes }) => nodes.length);
}
