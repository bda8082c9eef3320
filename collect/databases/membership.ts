import { addressOf, type Node } from '../model/node.js';
import { pollUntil } from '../observe/clock.js';
import { knowsLeader } from './cluster-api.js';
import { leaderClientOf, tryRequest } from './connect.js';
import { DqliteClient } from './dqlite/client.js';

const TIMEOUT_MS = 5000;
/** Short, so that a node that is paused or cut off does not hold up a fault. A healthy node names its leader at once. */
const LEADER_TIMEOUT_MS = 1000;

export type Membership = typeof membership;

/** Reads and changes the membership of a cluster. Callers pass all nodes of the cluster as `nodes`. */
export const membership = {
  knowsLeader,
  leaderOf,
  transfer: (nodes: readonly Node[], to: Node): Promise<void> =>
    withLeader(nodes, async (leader) => leader.transferTo(await idOf(leader, to))),
  remove: (nodes: readonly Node[], node: Node): Promise<bigint> =>
    withLeader(nodesExcept(node, nodes), async (leader) => {
      const id = await idOf(leader, node);
      await leader.remove(id);
      return id;
    }),
  /** Adds a node to the cluster again, as a voter. */
  add: (nodes: readonly Node[], node: Node, id: bigint): Promise<void> =>
    withLeader(nodesExcept(node, nodes), async (leader) => {
      const members = await leader.members();
      if (!members.has(addressOf(node))) await leader.addSpare(id, addressOf(node));
      await leader.makeVoter(id);
    }),
  /** Asks the leader whether a node is a voter. Returns undefined if no other node is known to lead. */
  async isVoter(nodes: readonly Node[], node: Node): Promise<boolean | undefined> {
    const leader = await leaderOf(nodesExcept(node, nodes));
    if (!leader) return undefined;
    const members = await withClient(leader, (client) => client.members());
    return members.get(addressOf(node))?.role === 'voter';
  },
};

const nodesExcept = (node: Node, nodes: readonly Node[]) => nodes.filter((one) => one !== node);

/** Asks the nodes in turn for the leader, until one of them names a node of the list. Returns undefined if none does. */
async function leaderOf(nodes: readonly Node[]): Promise<Node | undefined> {
  for (const node of nodes) {
    const answer = await tryRequest(leaderClientOf(node, LEADER_TIMEOUT_MS), (one) => one.leader());
    const leader = nodes.find((one) => addressOf(one) === answer);
    if (leader) return leader;
  }
  return undefined;
}

async function withLeader<T>(nodes: readonly Node[], task: (leader: DqliteClient) => Promise<T>) {
  // nodes need a moment to learn of a new leader
  const leader = await pollUntil(() => leaderOf(nodes), { everyMs: 50, forMs: TIMEOUT_MS });
  if (!leader) throw new Error(`no leader was found among ${nodes.map(({ name }) => name).join(', ')}`);
  return withClient(leader, task);
}

function withClient<T>(node: Node, task: (client: DqliteClient) => Promise<T>) {
  const client = new DqliteClient(node.address, TIMEOUT_MS);
  return task(client).finally(() => client.close());
}

async function idOf(leader: DqliteClient, node: Node): Promise<bigint> {
  const id = (await leader.members()).get(addressOf(node))?.id;
  if (id === undefined) throw new Error(`${node.name} is not a member of the cluster`);
  return id;
}
