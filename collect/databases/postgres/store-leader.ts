import { type Clock, pollUntil } from '../../observe/clock.js';
import { addressOf, type Node } from '../../runtimes/parts/runtime.js';
import { connectTo } from '../parts/connect.js';
import { postJson } from '../parts/post-json.js';
import { ETCD_PORT } from './index.js';

const TIMEOUT_MS = 5000;
/** Patroni's `loop_wait`, and a multiple of the short one. */
const PATRONI_ROUND_MS = 10_000;

/**
 * Puts the leader of Patroni's etcd on the primary's node in even trials, and on another node in odd ones. A new leader of etcd renews
 * all leases (https://github.com/etcd-io/etcd/issues/9395), so a primary that is lost together with it keeps its lock for longer.
 * @returns the name of the node on which etcd's leader is
 */
export async function placeStoreLeader(
  nodes: readonly Node[],
  trial: number,
  clock: Clock,
  signal: AbortSignal,
): Promise<string> {
  const pollOptions = { everyMs: 100, forMs: TIMEOUT_MS, clock, signal };
  const primary = await pollUntil(() => primaryOf(nodes), pollOptions);
  const before = await pollUntil(() => storeOf(nodes), pollOptions);
  if (!primary || !before) throw new Error('Patroni or its etcd has no leader before the load');
  const isPlaced = ({ node }: Member) => (node === primary) === (trial % 2 === 0);
  if (isPlaced(before.leader)) return before.leader.node.name;
  const { id, node } = before.members.find(isPlaced)!;
  await ask(before.leader.node, '/v3/maintenance/transfer-leadership', { targetID: id });
  // The transfer has renewed the lock. After a whole round, the lock is as old as it would have been without the transfer
  await clock.sleep(PATRONI_ROUND_MS, signal);
  const after = await storeOf(nodes);
  if (after?.leader.node !== node)
    throw new Error(`the leader of Patroni’s etcd did not move to ${node.name}`);
  return node.name;
}

interface Member {
  readonly node: Node;
  readonly id: string;
}

async function primaryOf(nodes: readonly Node[]): Promise<Node | undefined> {
  const address = await connectTo(nodes[0]!.address, TIMEOUT_MS).leader();
  return nodes.find((node) => addressOf(node) === address);
}

async function storeOf(nodes: readonly Node[]): Promise<{ members: Member[]; leader: Member } | undefined> {
  type Status = { header: { member_id: string }; leader?: string };
  const states = await Promise.all(nodes.map((node) => ask<Status>(node, '/v3/maintenance/status')));
  const members = nodes.map((node, i) => ({ node, id: states[i]!.header.member_id }));
  const leader = members.find(({ id }) => states.every((state) => state.leader === id));
  return leader && { members, leader };
}

function ask<T>({ address: { host } }: Node, path: string, body = {}): Promise<T> {
  return postJson<T>({ host, port: ETCD_PORT }, path, TIMEOUT_MS, body);
}
