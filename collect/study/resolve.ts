// Combines a study file with the options, which override it, and with our own study, which supplies what both leave out.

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

type Optional = 'title' | 'nodes' | 'kind';

/** A study file that leaves nothing to a default. Without `nodes`, each system has its usual number. */
export interface ResolvedStudy extends Pick<StudyFile, Optional>, Required<Omit<StudyFile, Optional>> {
  client: StudyClient;
  dqlite: Required<NonNullable<StudyFile['dqlite']>>;
  crash: Required<NonNullable<StudyFile['crash']>>;
}

const ourStudy = () => readStudyFile(packagePath('collect/study.yml')) as ResolvedStudy;

/** @param file undefined for our own study */
export function resolveStudy(
  file: StudyFile | undefined,
  options: StudyOptions,
  cpuCount: number,
): ResolvedStudy {
  const ours = ourStudy();
  const stated = file ?? { crash: ours.crash };
  const workers = stated.workers ?? ours.workers;
  const { client, kind } = resolveWorkload({ ...ours.client, ...stated.client }, options.kind ?? stated.kind);
  const { curve, writeCurve, dqliteCurve } = resolveCurves(stated, ours, client);
  const faults = options.faults ?? (stated.faults ?? ours.faults).map(parseFaultLevel);
  const readFaults = stated.dqlite?.read_faults ?? (stated.faults ? [] : ours.dqlite.read_faults);
  const { rate, mix } = ours.crash.client;
  return {
    title: stated.title,
    systems: options.systems ?? stated.systems ?? ours.systems,
    nodes: stated.nodes,
    trials: options.trials ?? stated.trials ?? ours.trials,
    cpus: stated.cpus ?? Math.min(Number(ours.cpus), cpuCount),
    workers,
    client,
    kind,
    curve,
    write_curve: writeCurve,
    faults: faults.map(formatFaultLevel),
    read_seconds: stated.read_seconds ?? ours.read_seconds,
    write_seconds: options.writeSeconds ?? stated.write_seconds ?? ours.write_seconds,
    dqlite: { write_curve: dqliteCurve, read_faults: options.faults || client.mix ? [] : readFaults },
    crash: { ...ours.crash, ...stated.crash, client: { ...client, rate, mix, ...stated.crash?.client } },
  };
}

/** A mix of one operation type is that `kind`, so that reads alone are interleaved. */
function resolveWorkload(
  { mix, ...client }: NonNullable<StudyFile['client']>,
  kind: OperationType | undefined,
): Pick<ResolvedStudy, 'client' | 'kind'> {
  if (!mix || kind) return { client, kind };
  const { read = 0, write = 0 } = typeof mix === 'string' ? MIXES[mix] : mix;
  if (read === 0 || write === 0) return { client, kind: read > 0 ? 'read' : 'write' };
  const fraction = (part: number) => Number((part / (read + write)).toFixed(9));
  return { client: { ...client, mix: { read: fraction(read), write: fraction(write) } } };
}

/** A curve that the user states holds for all loads, unless a more specific one is stated too. */
function resolveCurves(stated: StudyFile, ours: ResolvedStudy, { mix, policy }: StudyClient) {
  const statedWriteCurve = stated.write_curve ?? stated.curve;
  const writeCurve = statedWriteCurve ?? ours.write_curve;
  if (mix) {
    const curve = stated.curve ?? writeCurve;
    return { curve, writeCurve: curve, dqliteCurve: curve };
  }
  const usualDqliteCurve = policy ? writeCurve : ours.dqlite.write_curve;
  const dqliteCurve = stated.dqlite?.write_curve ?? statedWriteCurve ?? usualDqliteCurve;
  return { curve: stated.curve ?? ours.curve, writeCurve, dqliteCurve };
}

interface Surroundings {
  /** The machine's CPUs, those of different physical cores first. */
  cpus: readonly number[];
  /** How many nodes each system has by itself. */
  nodeCounts: readonly number[];
  /** Whether each node has its own host. Default: false. */
  isOnHosts?: boolean;
}

/** Returns what the collector measures. @throws UserError if the machine lacks the CPUs, or no cluster has so many nodes */
export function toStudy(resolved: ResolvedStudy, { cpus, nodeCounts, isOnHosts }: Surroundings): Study {
  const { trials, workers, client, curve, dqlite, crash } = resolved;
  if (resolved.cpus !== 'all' && resolved.cpus > cpus.length)
    throw new UserError(
      `cpus: expected at most the ${cpus.length} of ${isOnHosts ? 'the smallest host' : 'this machine'}, or all, received ${resolved.cpus}`,
    );
  const toLevel = (text: string) => (isOnHosts ? onOwnHost(parseFaultLevel(text)) : parseFaultLevel(text));
  return {
    trials,
    seconds: { read: resolved.read_seconds, write: resolved.write_seconds },
    unbroken: ['write'],
    faults: resolved.faults.map(toLevel),
    kind: client.mix ? 'write' : resolved.kind,
    without: [],
    design: {
      nodes: nodeSettingsOf(resolved.nodes, nodeCounts),
      workers,
      curve,
      writeCurve: resolved.write_curve,
      client,
      dqlite: { writeCurve: dqlite.write_curve, readFaults: dqlite.read_faults.map(toLevel) },
      crash,
      cpus: resolved.cpus === 'all' ? undefined : cpus.slice(0, resolved.cpus).join(),
    },
    file: `# To measure this study again: npm run reproduce -- study.yml\n${toYaml(resolved)}`,
  };
}

function nodeSettingsOf(
  nodes: StudyFile['nodes'],
  nodeCounts: Surroundings['nodeCounts'],
): NodeSettings | undefined {
  if (typeof nodes !== 'number') return nodes;
  if (nodeCounts.every((count) => count === nodes)) return undefined;
  const { data } = nodeSettingsSchema.safeParse({ count: nodes, voters: nodes });
  if (data) return data;
  throw new UserError(
    `nodes: expected 3, 5, 7 or 9 for a built-in database, and for a driver the number that it lists, received ${nodes}`,
  );
}

/** A line for each field. */
function toYaml(resolved: ResolvedStudy): string {
  const style = { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false } as const;
  const lines = Object.entries(resolved).map(([name, value]) => {
    if (value === undefined) return '';
    return name === 'title' ? `title: ${JSON.stringify(value)}\n` : `${name}: ${stringify(value, style)}`;
  });
  return lines.join('');
}
