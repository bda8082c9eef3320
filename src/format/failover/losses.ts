import { uncapitalize } from '../../common/capitalize.js';
import { formatFaultVariant, typedName } from '../../vocabulary/fault-labels.js';
import { ALL_NODES, LOST_LEADER } from '../../vocabulary/node-losses.js';

/** A fault of `failover`, by the name of its scenario. */
export type Loss = keyof typeof LOST_LEADER | (typeof ALL_NODES)[number];

const VARIANTS = [...Object.entries(LOST_LEADER), ...ALL_NODES.map((fault) => [fault, { fault }] as const)];

/** The labels of the five ways to lose the leader, and of the faults on all nodes. */
export const LOSSES = Object.fromEntries(
  VARIANTS.map(([name, variant]) => [name, uncapitalize(formatFaultVariant(variant))]),
) as Record<Loss, string>;

/** What each loss of the leader does to it. */
export const MEANINGS: Partial<Record<Loss, string>> = {
  killed: 'the process is killed',
  'host-gone': 'killed, and its address falls silent',
  'cut-off': 'all its packets are dropped',
  frozen: 'paused, with open connections',
  'cut-off-from-peers': 'clients still reach it',
};

export const LOSS_NAMES = Object.keys(LOSSES) as Loss[];

/** The default of `failover`. */
export const LEADER_LOSSES = Object.keys(LOST_LEADER) as Loss[];

export const scenarioOf = (loss: Loss): string =>
  `${loss in LOST_LEADER ? 'lost-leader' : 'all-nodes'}/${loss}`;

/** The names for `--faults`. */
export const LOSS_OPTIONS = LOSS_NAMES.map((loss) => typedName(LOSSES[loss]));

/** Finds a loss by its label. */
export function lossNamed(name: string): Loss | undefined {
  return LOSS_NAMES[LOSS_OPTIONS.indexOf(typedName(name))];
}
