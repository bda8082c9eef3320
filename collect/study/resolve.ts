// Turns a study file into the study that the collector runs. Command-line options override the file, and
// collect/study.yml supplies the defaults.

import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import { UserError } from '../../src/common/errors.js';
import { DEFAULT_STUDY_PATH } from '../reading/shared-fields.js';
import { type ChosenSettings, chooseSettings, fractionsOf } from './combinations.js';
import type { OperationType, Study } from './configurations.js';
import type { Design } from './design.js';
import { type FaultLevel, onOwnHost } from './fault-table.js';
import { levelsOf, type StatedFault, statedFaultOf } from './stated-faults.js';
import { readStudyFile } from './study-file.js';
import type { StatedCrash, StudyFile } from './study-schema.js';

export interface StudyOptions {
  systems?: string[];
  faults?: readonly FaultLevel[];
  kind?: OperationType;
  trials?: number;
  writeSeconds?: number;
}

type OptionalField = 'title' | 'nodes' | 'kind' | 'preload';
type StatedClient = NonNullable<StudyFile['client']>;

/** A study file that leaves nothing to a default. Without `nodes`, each system has its default number. */
export interface ResolvedStudy
  extends Pick<StudyFile, OptionalField>,
    Required<Omit<StudyFile, OptionalField>> {
  dqlite: Required<NonNullable<StudyFile['dqlite']>>;
  /** Its client has a rate only if the user chose one, and lacks the settings that are lists. */
  crash: Required<StatedCrash> | false;
}

type DefaultStudy = ResolvedStudy & { crash: Required<StatedCrash> };

const readDefaults = (): DefaultStudy => readStudyFile(DEFAULT_STUDY_PATH) as DefaultStudy;

/** Where a study runs. */
export interface StudyEnvironment {
  /** The machine's CPUs, those of different physical cores first. */
  cpus: readonly number[];
  /** The default number of nodes of each system. */
  nodeCounts: readonly number[];
  /** Whether each node has its own host. Default: false. */
  isOnHosts?: boolean;
}

/** The numbers of workers on each latency-throughput curve. */
interface Curves {
  read: number[];
  write: number[];
  dqliteWrite: number[];
}

/**
 * Gives every field its value.
 * @param file undefined for the default study
 */
export function resolveStudy(
  file: StudyFile | undefined,
  options: StudyOptions,
  cpuCount: number,
): ResolvedStudy {
  const defaults = readDefaults();
  // the leader crash of the default study has its own keys and values, which a user's study does not inherit
  const { rate: _, ...crashClient } = defaults.crash.client;
  const stated: StudyFile = file ?? { crash: { client: crashClient } };
  const clientSettings = { ...defaults.client, ...stated.client };
  const { client, kind } = resolveWorkload(clientSettings, options.kind ?? stated.kind);
  const curves = resolveCurves(stated, defaults, client);
  const faults = options.faults ?? (stated.faults ?? defaults.faults).flatMap(levelsOf);
  const readFaults = options.faults || client.mix ? [] : resolveReadFaults(stated, defaults);
  return {
    title: stated.title,
    systems: options.systems ?? stated.systems ?? defaults.systems,
    nodes: stated.nodes,
    trials: options.trials ?? stated.trials ?? defaults.trials,
    cpus: stated.cpus ?? Math.min(Number(defaults.cpus), cpuCount),
    workers: stated.workers ?? defaults.workers,
    client,
    kind,
    preload: stated.preload,
    curve: curves.read,
    write_curve: curves.write,
    faults: faults.map(statedFaultOf),
    read_seconds: stated.read_seconds ?? defaults.read_seconds,
    write_seconds: options.writeSeconds ?? stated.write_seconds ?? defaults.write_seconds,
    dqlite: { write_curve: curves.dqliteWrite, read_faults: readFaults },
    crash: resolveCrash(stated, defaults, client),
  };
}

/**
 * Fits a resolved study file to its machines, in the form that the collector runs and stores.
 * @throws UserError if the machine lacks the CPUs, or no cluster can have that many nodes
 */
export function toStudy(resolved: ResolvedStudy, environment: StudyEnvironment): Study {
  if (resolved.preload === false && resolved.kind !== 'write')
    throw new UserError('preload: false needs kind: write, because reads would find no keys');
  const studies = chooseSettings(resolved, environment.nodeCounts).map(
    (chosen): Study => ({
      trials: resolved.trials,
      seconds: { read: resolved.read_seconds, write: resolved.write_seconds },
      unbroken: ['write'],
      faults: parseFaults(resolved.faults, environment),
      kind: resolved.client.mix ? 'write' : resolved.kind,
      without: [],
      design: designFor(chosen, resolved, environment),
      combination: chosen.combination,
      sharedCpus: countSharedCpus(chosen, resolved, environment),
      hasDefaultCrashRate: resolved.crash && resolved.crash.client.rate === undefined,
    }),
  );
  const [first] = studies;
  assert(first, 'a list is never empty');
  const file = `# To measure this study again: npm run reproduce -- study.yml\n${toYaml(resolved)}`;
  return first.combination
    ? { ...first, combination: undefined, combinations: studies, file }
    : { ...first, file };
}

function designFor(chosen: ChosenSettings, resolved: ResolvedStudy, environment: StudyEnvironment): Design {
  const { curve, dqlite, crash } = resolved;
  const { mix: _, value_bytes: __, ...sharedClient } = resolved.client;
  const client = { ...sharedClient, ...chosen.client };
  const readFaults = parseFaults(dqlite.read_faults, environment);
  const leaderFaults = readFaults.map((level) => ({ ...level, target: 'leader' as const }));
  const { rate } = readDefaults().crash.client;
  return {
    nodes: chosen.nodes,
    workers: chosen.workers,
    curve,
    writeCurve: resolved.write_curve,
    client,
    dqlite: { writeCurve: dqlite.write_curve, readFaults },
    ...(crash && { crash: { ...crash, client: { ...chosen.client, rate, ...crash.client } } }),
    cpus: chooseCpus(resolved.cpus, environment),
    pinned: choosePinnedCpus([...resolved.faults.flatMap(levelsOf), ...leaderFaults], resolved, environment),
    ...(resolved.preload === false && { preload: false }),
  };
}

/**
 * A mix with only one operation type becomes that `kind`, so that a read-only workload is interleaved. The
 * mixes of a list are all measured alike.
 */
function resolveWorkload(
  { mix, ...client }: StatedClient,
  kind: OperationType | undefined,
): Pick<ResolvedStudy, 'client' | 'kind'> {
  if (!mix || kind) return { client, kind };
  if (Array.isArray(mix)) return { client: { ...client, mix: mix.map(fractionsOf) } };
  const fractions = fractionsOf(mix);
  if (fractions.read === 0) return { client, kind: 'write' };
  if (fractions.write === 0) return { client, kind: 'read' };
  return { client: { ...client, mix: fractions } };
}

/** A curve that the user states applies to all workloads, unless a more specific one is stated too. */
function resolveCurves(stated: StudyFile, defaults: ResolvedStudy, client: StatedClient): Curves {
  const statedWriteCurve = stated.write_curve ?? stated.curve;
  const writeCurve = statedWriteCurve ?? defaults.write_curve;
  if (client.mix) {
    const curve = stated.curve ?? writeCurve;
    return { read: curve, write: curve, dqliteWrite: curve };
  }
  const defaultDqliteCurve = client.policy ? writeCurve : defaults.dqlite.write_curve;
  return {
    read: stated.curve ?? defaults.curve,
    write: writeCurve,
    dqliteWrite: stated.dqlite?.write_curve ?? statedWriteCurve ?? defaultDqliteCurve,
  };
}

/** A file that chooses its own faults gets no others by default. */
function resolveReadFaults(stated: StudyFile, defaults: ResolvedStudy): string[] {
  if (stated.dqlite?.read_faults) return stated.dqlite.read_faults;
  return stated.faults ? [] : defaults.dqlite.read_faults;
}

/** The leader crash uses the study's client, but has its own request rate, and its own mix unless several are compared. */
function resolveCrash(
  { crash }: StudyFile,
  defaults: DefaultStudy,
  studyClient: StatedClient,
): ResolvedStudy['crash'] {
  if (crash === false) return false;
  const { mix, value_bytes, ...sharedClient } = studyClient;
  const client = {
    ...sharedClient,
    ...(!Array.isArray(value_bytes) && { value_bytes }),
    ...(!Array.isArray(mix) && { mix: defaults.crash.client.mix }),
    ...crash?.client,
  };
  return { ...defaults.crash, ...crash, client };
}

/** Undefined if the file or the hosts keep the nodes' CPUs apart already. */
function countSharedCpus(
  { nodes }: ChosenSettings,
  { cpus, faults }: ResolvedStudy,
  environment: StudyEnvironment,
): number | undefined {
  const pinsNodes = faults.flatMap(levelsOf).some(({ kind }) => kind === 'cpu-contention-pinned');
  if (nodes?.cpus || pinsNodes || environment.isOnHosts) return undefined;
  return cpus === 'all' ? environment.cpus.length : cpus;
}

/** Returns a list such as `0,2`, or undefined for all CPUs. */
function chooseCpus(count: ResolvedStudy['cpus'], { cpus, isOnHosts }: StudyEnvironment): string | undefined {
  if (count === 'all') return undefined;
  if (count > cpus.length) {
    const machine = isOnHosts ? 'the smallest host' : 'this machine';
    throw new UserError(`cpus: expected at most the ${cpus.length} of ${machine}, or all, received ${count}`);
  }
  return cpus.slice(0, count).join();
}

/** Each role gets a CPU of its own, if the study has two. A system without a leader has only one role. */
function choosePinnedCpus(
  levels: readonly FaultLevel[],
  { cpus: count }: ResolvedStudy,
  { cpus }: StudyEnvironment,
): Design['pinned'] {
  const pinnedHogs = levels.filter(({ kind }) => kind === 'cpu-contention-pinned');
  if (pinnedHogs.length === 0) return undefined;
  const available = count === 'all' ? cpus : cpus.slice(0, count);
  const roles = (['leader', 'follower'] as const).filter((role) =>
    pinnedHogs.some(({ target = role }) => target === role),
  );
  const [first = 0] = available;
  const ofRoles = Object.fromEntries(roles.map((role, i) => [role, available[i] ?? first]));
  return { node: first, ...ofRoles, others: available.slice(roles.length).join() || undefined };
}

function parseFaults(faults: readonly StatedFault[], { isOnHosts }: StudyEnvironment): FaultLevel[] {
  const levels = faults.flatMap(levelsOf);
  if (isOnHosts) return levels.map(onOwnHost);
  if (levels.some(({ kind, target }) => kind === 'cpu-contention' && target === 'follower'))
    throw new UserError(
      'faults: on one machine, cpu-contention hits all nodes. For a follower alone, use cpu-contention-pinned',
    );
  return levels;
}

/** Writes each field on one line. */
function toYaml(resolved: ResolvedStudy): string {
  const style = { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false } as const;
  const lines = Object.entries(resolved).map(([name, value]) => {
    if (value === undefined) return '';
    if (name === 'workers' && resolved.workers.length === 1) return `workers: ${value}\n`;
    if (name === 'title') return `title: ${JSON.stringify(value)}\n`;
    return `${name}: ${stringify(value, style)}`;
  });
  return lines.join('');
}
