import { type Node, runningNodes } from '../../runtimes/parts/runtime.js';
import type { FaultContext, Measurement } from './fault.js';

/** Measures whether `target` is a voter. The fault is confirmed when it has lost its vote or, with `isJoining`, when it has gained one. */
export async function measureVote(
  target: Node,
  { cluster, membership }: FaultContext,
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
export async function stepDown(node: Node, { cluster, membership }: FaultContext): Promise<void> {
  if ((await membership.leaderOf(cluster.nodes)) === node)
    await membership.transfer(cluster.nodes, await nextLeader(node, { cluster, membership }));
}

/** Picks the first running voter, other than `leader`, that knows a leader. If there is none, picks the first other node. */
export async function nextLeader(
  leader: Node | undefined,
  { cluster, membership }: Pick<FaultContext, 'cluster' | 'membership'>,
): Promise<Node> {
  // running is not enough: a node that is removed, paused or cut off still runs, but cannot become the leader
  for (const other of await runningNodes(cluster)) {
    const isVoter = other !== leader && (await membership.isVoter(cluster.nodes, other));
    if (isVoter && (await membership.knowsLeader(other))) return other;
  }
  return cluster.nodes.find((other) => other !== leader)!;
}
