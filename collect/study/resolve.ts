// Turns a study file into the study that the collector runs. Command-line options override the file, and
// collect/study.yml supplies the defaults.

import { stringify } from 'yaml';
import { UserError } from '../../src/common/errors.js';
import { packagePath } from '../../src/common/paths.js';
import { MIXES } from '../../src/vocabulary/workloads.js';
import { type NodeSettings, nodeSettingsSchema } from '../model/node-settings.js';
import type { OperationType, Study } from './configurations.js';
import type { StudyClient } from './design.js';
import { type FaultLevel, formatFaultLevel, onOwnHost, parseFaultLevel } from './fault-table.js';
import { readStudyFile, type StudyFile } from './study-file.js';

export interface StudyOptions {
  systems?: string[];
  faults?: readonly FaultLevel[];
  kind?: OperationType;
  trials?: number;
  writeSeconds?: number;
}

type OptionalField = 'title' | 'nodes' | 'kind';

/** A study file that leaves nothing to a default. Without `nodes`, each system has its default number. */
export interface ResolvedStudy
  extends Pick<StudyFile, OptionalField>,
    Required<Omit<StudyFile, OptionalField>> {
  client: StudyClient;
  dqlite: Required<NonNullable<StudyFile['dqlite']>>;
  crash: Required<NonNullable<StudyFile['crash']>>;
}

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
  const defaults = readStudyFile(packagePath('collect/study.yml')) as ResolvedStudy;
  // the leader crash of the default study has its own keys and values, which a user's study does not inherit
  const stated = file ?? { crash: defaults.crash };
  const clientSettings = { ...defaults.client, ...stated.client };
  const { client, kind } = resolveWorkload(clientSettings, options.kind ?? stated.kind);
  const curves = resolveCurves(stated, defaults, client);
  const faults = options.faults ?? (stated.faults ?? defaults.faults).map(parseFaultLevel);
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
    curve: curves.read,
    write_curve: curves.write,
    faults: faults.map(formatFaultLevel),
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
  const { trials, workers, client, curve, dqlite, crash } = resolved;
  const cpus = chooseCpus(resolved.cpus, environment);
  return {
    trials,
    seconds: { read: resolved.read_seconds, write: resolved.write_seconds },
    unbroken: ['write'],
    faults: parseFaults(resolved.faults, environment),
    kind: client.mix ? 'write' : resolved.kind,
    without: [],
    design: {
      nodes: nodeSettingsOf(resolved.nodes, environment.nodeCounts),
      workers,
      curve,
      writeCurve: resolved.write_curve,
      client,
      dqlite: { writeCurve: dqlite.write_curve, readFaults: parseFaults(dqlite.read_faults, environment) },
      crash,
      cpus,
    },
    file: `# To measure this study again: npm run reproduce -- study.yml\n${toYaml(resolved)}`,
  };
}

/** A mix with only one operation type becomes that `kind`, so that a read-only workload is interleaved. */
function resolveWorkload(
  { mix, ...client }: NonNullable<StudyFile['client']>,
  kind: OperationType | undefined,
): Pick<ResolvedStudy, 'client' | 'kind'> {
  if (!mix || kind) return { client, kind };
  const { read = 0, write = 0 } = typeof mix === 'string' ? MIXES[mix] : mix;
  if (read === 0) return { client, kind: 'write' };
  if (write === 0) return { client, kind: 'read' };
  const toFraction = (weight: number) => Number((weight / (read + write)).toFixed(9));
  const fractions = { read: toFraction(read), write: toFraction(write) };
  return { client: { ...client, mix: fractions } };
}

/** A curve that the user states applies to all workloads, unless a more specific one is stated too. */
function resolveCurves(stated: StudyFile, defaults: ResolvedStudy, client: StudyClient): Curves {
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

/** The leader crash uses the study's client, but has its own request rate and mix. */
function resolveCrash(
  stated: StudyFile,
  defaults: ResolvedStudy,
  studyClient: StudyClient,
): ResolvedStudy['crash'] {
  const { rate, mix } = defaults.crash.client;
  const client = { ...studyClient, rate, mix, ...stated.crash?.client };
  return { ...defaults.crash, ...stated.crash, client };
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

function parseFaults(texts: readonly string[], { isOnHosts }: StudyEnvironment): FaultLevel[] {
  const levels = texts.map(parseFaultLevel);
  return isOnHosts ? levels.map(onOwnHost) : levels;
}

/** Returns undefined if each system keeps its default nodes. */
function nodeSettingsOf(nodes: StudyFile['nodes'], nodeCounts: readonly number[]): NodeSettings | undefined {
  if (typeof nodes !== 'number') return nodes;
  if (nodeCounts.every((count) => count === nodes)) return undefined;
  const result = nodeSettingsSchema.safeParse({ count: nodes, voters: nodes });
  if (result.success) return result.data;
  throw new UserError(
    'nodes: expected 3, 5, 7 or 9 for a built-in database, ' +
      `and for a driver the number that it lists, received ${nodes}`,
  );
}

/** Writes each field on one line. */
function toYaml(resolved: ResolvedStudy): string {
  const style = { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false } as const;
  const lines = Object.entries(resolved).map(([name, value]) => {
    if (value === undefined) return '';
    if (name === 'title') return `title: ${JSON.stringify(value)}\n`;
    return `${name}: ${stringify(value, style)}`;
  });
  return lines.join('');
}
