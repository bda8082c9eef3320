/** What a fault can hit. The node is chosen when the fault is injected. */
export const TARGET_NAMES = [
  'leader', // the leader
  'follower', // a follower
  'another-follower', // a follower that no fault of the run has hit before
  'another', // a node that no fault of the run has hit before; the leader only if no other is left
  'newcomer', // a node that was not started before
  'all', // all nodes at once
  'same', // the node that the previous fault in the list has hit
] as const;

/** `node` is a node that the scenario names. A system without a leader has no roles to choose by. */
export type Target = (typeof TARGET_NAMES)[number] | 'node';

export function isTargetName(name: string): name is (typeof TARGET_NAMES)[number] {
  return (TARGET_NAMES as readonly string[]).includes(name);
}
