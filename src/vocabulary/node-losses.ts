import type { FaultKind } from './faults.js';

/** The usual ways to lose a node, from the planned one to the one that a cluster finds hardest to notice. */
const NODE_LOSSES: readonly { fault: FaultKind; withHost?: true }[] = [
  { fault: 'shutdown' },
  { fault: 'crash' },
  { fault: 'crash', withHost: true },
  { fault: 'network-cut' },
  { fault: 'pause' },
  { fault: 'network-cut-peers' },
];

/** The five ways in which `failover` loses the leader, by the names of their scenarios in `lost-leader/`. */
export const LOST_LEADER = {
  killed: { fault: 'crash', node_address: 'stays' },
  'host-gone': { fault: 'crash', node_address: 'goes' },
  'cut-off': { fault: 'network-cut', node_address: 'stays' },
  frozen: { fault: 'pause', node_address: 'stays' },
  'cut-off-from-peers': { fault: 'network-cut-peers', node_address: 'stays' },
} as const;

/** The faults of `failover` that hit all nodes. Their scenarios in `all-nodes/` have the same names. */
export const ALL_NODES = ['power-cut', 'all-killed', 'rolling-restart'] as const;

/** The occasions for which a system may allow lost writes. `lost-leader` stands for every fault that leaves some nodes running. */
export const OCCASIONS = ['lost-leader', 'power-cut', 'all-killed'] as const;
export type Occasion = (typeof OCCASIONS)[number];

export const occasionOf = (fault: string): Occasion =>
  OCCASIONS.find((one) => one === fault) ?? 'lost-leader';

/** Returns the position of a fault among the usual ways to lose a node. Undefined if it is none of them. */
export function lossPosition(one: { fault: string; node_address: string | null }): number | undefined {
  const ofFault = NODE_LOSSES.filter(({ fault }) => fault === one.fault);
  const loss = ofFault.find(({ withHost }) => withHost && one.node_address === 'goes') ?? ofFault[0];
  return loss && NODE_LOSSES.indexOf(loss);
}

/** Whether a fault makes the leader hand its role over, which a system without a leader cannot do. */
export function isHandover(fault: string): boolean {
  return fault === 'shutdown' || fault === 'transfer';
}

/** Whether a fault is a special case of another, as `network-cut-in` is of `network-cut`. */
export function isSpecialCaseOf(fault: string, other: string): boolean {
  return fault.startsWith(`${other}-`);
}
