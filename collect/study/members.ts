import { UserError } from '../../src/common/errors.js';
import { agreeOnLeader, haveJoined } from '../databases/cluster-api.js';
import { watchLeader } from '../databases/leader-watch.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { pollUntil } from '../observe/clock.js';
import { START_TIMEOUT_MS } from '../run/due.js';
import type { Role } from './fault-table.js';

const LEADER_TIMEOUT_MS = 10_000;

export type Roles = Partial<Record<Role, Node>>;

/** Waits until the nodes of a built-in database have formed a cluster. A stack is ready when it is up. */
export async function awaitMembers({ nodes }: Cluster, signal: AbortSignal): Promise<void> {
  const voters = nodes.map(() => 'voter' as const);
  const isFormed = async () => (await haveJoined(nodes, voters)) && agreeOnLeader(nodes);
  if (!(await pollUntil(isFormed, { everyMs: 100, forMs: 2 * START_TIMEOUT_MS, signal })))
    throw new UserError(`the nodes did not form a cluster within ${(2 * START_TIMEOUT_MS) / 1000} s`);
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

export async function findRoles(cluster: Cluster, hasLeader: boolean): Promise<Roles> {
  if (!hasLeader) return { node: cluster.nodes[0] };
  const leader = await findLeader(cluster);
  if (!leader) throw new UserError(`no node was named as the leader within ${LEADER_TIMEOUT_MS / 1000} s`);
  // the first node often has further duties, such as being the one that a client asks first
  return { leader, follower: cluster.nodes.findLast(({ name }) => name !== leader.name) };
}
