// Expands the lists of a study file. Each combination of their values is measured like a system of its own.

import { combinationsOf } from '../../src/common/combinations.js';
import { counted } from '../../src/common/counted.js';
import { UserError } from '../../src/common/errors.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { MIXES } from '../../src/vocabulary/workloads.js';
import type { ClientSettings } from '../model/client-settings.js';
import { type NodeSettings, nodeVariantsOf, withAllVoting } from '../model/node-settings.js';
import type { Combination } from '../model/planned-run.js';
import { nodeLabels } from '../planning/node-labels.js';
import type { StudyClient } from './design.js';
import type { ClientLists, StudyFile } from './study-schema.js';

/** With more, no figure could be read. */
const MAX_COMBINATIONS = 32;

/** One value of each list. */
export interface ChosenSettings {
  /** Undefined if the file has no lists. */
  readonly combination: Combination | undefined;
  /** Undefined if each system keeps its default nodes. */
  readonly nodes: NodeSettings | undefined;
  readonly workers: number;
  readonly client: Pick<StudyClient, 'mix' | 'value_bytes'>;
}

/** `names` and `labels` have a part for each setting with several values. */
interface Choice<T> {
  readonly value: T;
  readonly names: readonly string[];
  readonly labels: readonly string[];
}

/**
 * @param nodeCounts the default number of nodes of each system
 * @throws UserError if a combination is impossible
 */
export function chooseSettings(
  { nodes, client, workers }: Pick<StudyFile, 'nodes'> & { client: ClientLists; workers: number[] },
  nodeCounts: readonly number[],
): ChosenSettings[] {
  const lists = [...(typeof nodes === 'object' ? Object.values(nodes) : []), client.mix, client.value_bytes];
  const count = lists.reduce<number>((product, list) => product * [list].flat().length, workers.length);
  if (count > MAX_COMBINATIONS)
    throw new UserError(
      `the lists in nodes, client and workers give ${count} combinations, expected at most ${MAX_COMBINATIONS}`,
    );

  const all = combinationsOf(
    nodeChoices(nodeSettingsOf(nodes, nodeCounts)),
    mixChoices(client),
    sizeChoices(client),
    workerChoices(workers),
  );
  const chosen = all.map((choices): ChosenSettings => {
    const [ofNodes, ofMix, ofSize, ofWorkers] = choices;
    const name = choices.flatMap(({ names }) => names).join('-');
    const label = choices.flatMap(({ labels }) => labels).join(', ');
    const combination = name ? { name, label } : undefined;
    return {
      combination,
      nodes: ofNodes.value,
      workers: ofWorkers.value,
      client: { ...ofMix.value, ...ofSize.value },
    };
  });
  const repeated = firstRepeated(chosen.map(({ combination }) => combination?.label));
  if (repeated) throw new UserError(`${repeated} would be measured twice: list each value only once`);
  return chosen;
}

/** Turns the name or the weights of a mix into fractions. */
export function fractionsOf(mix: NonNullable<ClientSettings['mix']>): NonNullable<StudyClient['mix']> {
  const { read = 0, write = 0 } = typeof mix === 'string' ? MIXES[mix] : mix;
  const toFraction = (weight: number) => Number((weight / (read + write)).toFixed(9));
  return { read: toFraction(read), write: toFraction(write) };
}

/** Turns the short form `nodes: 5` into settings. A count that is the default of every system gives none. */
export function nodeSettingsOf(
  nodes: StudyFile['nodes'],
  nodeCounts: readonly number[],
): Record<string, unknown> {
  if (typeof nodes === 'object') return nodes;
  const isDefault = nodes === undefined || nodeCounts.every((count) => count === nodes);
  return isDefault ? {} : withAllVoting({ count: nodes });
}

function nodeChoices(nodes: Record<string, unknown>): Choice<NodeSettings | undefined>[] {
  // clusters of several sizes would otherwise all have three voters
  const doAllVote = Array.isArray(nodes['count']) && nodes['voters'] === undefined;
  return nodeVariantsOf(nodes).map(({ nodes: settings, stated, nameParts }) => {
    const { count = 3, voters = 3 } = settings;
    if (voters > count)
      throw new UserError(`nodes.voters: expected at most nodes.count (${count}), received ${voters}`);
    const labels = nodeLabels(nodes, stated, doAllVote);
    const value = doAllVote ? withAllVoting(settings) : settings;
    return { value: Object.keys(value).length > 0 ? value : undefined, names: nameParts, labels };
  });
}

function mixChoices({ mix }: ClientLists): Choice<Pick<StudyClient, 'mix'>>[] {
  if (!Array.isArray(mix)) return [{ value: mix ? { mix: fractionsOf(mix) } : {}, names: [], labels: [] }];
  return mix.map(fractionsOf).map((fractions) => {
    const percent = Number((100 * fractions.read).toPrecision(4));
    return { value: { mix: fractions }, names: [`read${percent}`], labels: [`${percent}% reads`] };
  });
}

function workerChoices(counts: readonly number[]): Choice<number>[] {
  if (counts.length === 1) return counts.map((value) => ({ value, names: [], labels: [] }));
  return counts.map((value) => ({ value, names: [`workers${value}`], labels: [counted(value, 'worker')] }));
}

function sizeChoices({ value_bytes: sizes }: ClientLists): Choice<Pick<StudyClient, 'value_bytes'>>[] {
  if (!Array.isArray(sizes)) return [{ value: { value_bytes: sizes }, names: [], labels: [] }];
  return sizes.map((size) => ({
    value: { value_bytes: size },
    names: [`bytes${size}`],
    labels: [`${size.toLocaleString('en-US')}-byte values`],
  }));
}
