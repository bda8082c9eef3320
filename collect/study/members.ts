import { UserError } from '../../src/common/errors.js';
import { agreeOnLeader, haveJoined } from '../databases/cluster-api.js';
import { leaderClientOf } from '../databases/connect.js';
import { watchLeader } from '../databases/leader-watch.js';
import type { Cluster } from '../model/cluster.js';
import { addressOf, type Node } from '../model/node.js';
import { initialRolesOf, voterCountOf } from '../model/node-roles.js';
import type { NodeSettings } from '../model/node-settings.js';
import { pollUntil } from '../observe/clock.js';
import { START_TIMEOUT_MS } from '../run/due.js';
import type { Role } from './fault-table.js';

const LEADER_TIMEOUT_MS = 10_000;

export type Roles = Partial<Record<Role, Node>>;

/** Waits until the nodes of a built-in database have formed a cluster. A stack is ready when it is up. */
export async function awaitMembers(
  cluster: Cluster,
  settings: NodeSettings | undefined,
  signal: AbortSignal,
): Promise<void> {
  const roles = initialRolesOf(settings);
  const voters = cluster.nodes.slice(0, voterCountOf(settings));
  const awaitJoined = async (nodes: readonly Node[]) => {
    const isFormed = async () => (await haveJoined(nodes, roles)) && agreeOnLeader(voters);
    if (!(await pollUntil(isFormed, { everyMs: 100, forMs: 2 * START_TIMEOUT_MS, signal })))
      throw new UserError(`the nodes did not form a cluster within ${(2 * START_TIMEOUT_MS) / 1000} s`);
  };
  const joined = [...voters];
  await awaitJoined(joined);
  // only the voters run yet. dqlite gives out the other roles in the order in which nodes join
  for (const node of cluster.nodes.slice(voters.length)) {
    await cluster.start(node);
    joined.push(node);
    await awaitJoined(joined);
  }
}

/** Returns undefined if no node leads. Nobody watches during the slices, because the questions would take CPU time. */
export async function findLeader(cluster: Cluster): Promise<Node | undefined> {
  const watch = cluster.watchLeader ?? watchLeader.bind(null, cluster.nodes);
  let stop = () => {};
  let timer: NodeJS.Timeout | undefined;
  return new Promise<Node | undefined>((resolve, reject) => {
    timer = setTimeout(() => resolve(undefined), LEADER_TIMEOUT_MS);
    stop = watch((leader) => leader && resolve(leader), reject);
  }).finally(() => {
    clearTimeout(timer);
    stop();
  });
}

export async function findRoles(
  cluster: Cluster,
  hasLeader: boolean,
  voters = cluster.nodes.length,
): Promise<Roles> {
  if (!hasLeader) return { node: cluster.nodes[0] };
  const leader = await findLeader(cluster);
  if (!leader) throw new UserError(`no node was named as the leader within ${LEADER_TIMEOUT_MS / 1000} s`);
  return { leader, follower: await chooseFollower(cluster.nodes.slice(0, voters), leader) };
}

/** Prefers the follower that commits wait for. Otherwise, chance would decide in each trial whether a fault on it matters. */
export async function chooseFollower(nodes: readonly Node[], leader: Node): Promise<Node | undefined> {
  const client = leaderClientOf(leader, LEADER_TIMEOUT_MS);
  try {
    const synchronous = await client.synchronousFollower?.();
    if (synchronous) return nodes.find((node) => addressOf(node) === synchronous);
  } finally {
    client.close?.();
  }
  // the first node often has further duties, such as being the one that a client asks first
  return nodes.findLast(({ name }) => name !== leader.name);
}
