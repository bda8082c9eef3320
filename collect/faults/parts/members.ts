import { runningNodes } from '../../model/cluster.js';
import type { Node } from '../../model/node.js';
import type { FaultContext, Measurement } from './fault.js';

type Members = Pick<FaultContext, 'cluster' | 'membership'>;

/** Measures whether `target` is a voter. The fault is confirmed when it has lost its vote or, with `isJoining`, when it has gained one. */
export async function measureVote(
  target: Node,
  { cluster, membership }: Members,
  { isJoining = false } = {},
): Promise<Measurement[]> {
  const isVoter = await membership.isVoter(cluster.nodes, target);
  if (isVoter === undefined) return [];
  const common = { node: target.name, during: Number(isVoter) };
  return isJoining
    ? [{ ...common, metric: 'votes_gained', before: 0, threshold: 1 }]
    : [{ ...common, metric: 'votes', before: 1, threshold: 0 }];
}

/** If the node leads, transfers leadership to another node, as operators do before they remove a leader. */
export async function stepDown(node: Node, { cluster, membership }: Members): Promise<void> {
  if ((await membership.leaderOf(cluster.nodes)) === node)
    await membership.transfer(cluster.nodes, await nextLeader(node, { cluster, membership }));
}

/** Picks the first other voter that is in touch with the cluster. If there is none, picks the first other node. */
export async function nextLeader(oldLeader: Node, { cluster, membership }: Members): Promise<Node> {
  for (const other of await runningNodes(cluster)) {
    const isVoter = other !== oldLeader && (await membership.isVoter(cluster.nodes, other));
    // a voter that cannot say who leads is paused or cut off, so it could not take over
    if (isVoter && (await membership.knowsLeader(other))) return other;
  }
  return cluster.nodes.find((other) => other !== oldLeader)!;
}
