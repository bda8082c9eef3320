import { addressOf, type Node } from '../model/node.js';
import { type Clock, pollUntil } from '../observe/clock.js';
import { connectTo } from './connect.js';
import { postJson } from './parts/post-json.js';
import { ETCD_PORT } from './postgres/index.js';

const TIMEOUT_MS = 5000;
/** Patroni's `loop_wait`, and a multiple of the short one. */
const PATRONI_ROUND_MS = 10_000;
/** The faults of so many pairs of trials are spread evenly over a round. */
const PHASES = 5;

/**
 * Varies over the trials the two things that decide for how long a lost primary keeps its lock:
 * - The leader of Patroni's etcd is on the primary's node in even trials, and on another node in odd ones. A new leader of etcd renews all
 *   leases (https://github.com/etcd-io/etcd/issues/9395), so the lock lasts longer if both are lost together.
 * - The load begins later with each pair of trials. Patroni renews the lock once in a round, and a cluster becomes ready in step with it.
 * @returns the name of the node on which etcd's leader is
 */
export async function balanceTrial(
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
  if (!isPlaced(before.leader)) {
    const targetID = before.members.find(isPlaced)!.id;
    await ask(before.leader.node, '/v3/maintenance/transfer-leadership', { targetID });
    // The transfer has renewed the lock. After a whole round, the lock is as old as it would have been without the transfer
    await clock.sleep(PATRONI_ROUND_MS, signal);
  }
  await clock.sleep((PATRONI_ROUND_MS * (Math.floor((trial - 1) / 2) % PHASES)) / PHASES, signal);
  const after = await pollUntil(() => storeOf(nodes), pollOptions);
  if (!after) throw new Error('the etcd of Patroni has lost its leader before the load');
  return after.leader.node.name;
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

function ask<T>({ address }: Node, path: string, body = {}): Promise<T> {
  return postJson<T>({ ...address, port: ETCD_PORT }, path, TIMEOUT_MS, body);
}
