import { type Cluster, runningNodes } from '../model/cluster.js';
import { addressOf, type Node } from '../model/node.js';
import type { MemberRole } from '../model/node-roles.js';
import { connectTo, leaderClientOf, tryRequest } from './connect.js';
import { DqliteClient } from './dqlite/client.js';

/** Whether the workload of the 2022 benchmark has written something. */
export async function workloadHasBegun(leader: Node): Promise<boolean> {
  const rows = await queryBenchmark(leader, 'SELECT 1 FROM model LIMIT 1');
  return rows !== undefined && rows.length > 0;
}

/** Whether the first node lists all `nodes` as members. If given, `roles` says which node must be a voter, a standby or a spare. */
export async function haveJoined(nodes: readonly Node[], roles?: readonly MemberRole[]): Promise<boolean> {
  const members = await tryRequest(connectTo(nodes[0]!.address, 1000), (client) => client.members());
  return nodes.every((node, i) => {
    const role = members?.get(addressOf(node))?.role;
    return role !== undefined && (!roles || role === roles[i]);
  });
}

/** Returns the start of the client's load, as Unix time in ms on this machine's clock; undefined before the start. */
export async function clientStartMs(cluster: Cluster): Promise<number | undefined> {
  const log = await cluster.log(cluster.driver.node);
  const line = log.split('\n').find((one) => one.includes('"event":"started"'));
  if (line === undefined) return undefined;
  const { anchor, started_ns } = JSON.parse(line.slice(line.indexOf('{')));
  const { offsetNs = 0n } = cluster.clocks?.().find(({ node }) => node === cluster.driver.node.name) ?? {};
  // `started_ns` is on the client's monotonic clock, which showed `anchor.reading_ns` at the Unix time `anchor.unix_ns`
  return Math.round((anchor.unix_ns + started_ns - anchor.reading_ns - Number(offsetNs)) / 1e6);
}

/** Counts the rows after the workload; undefined if no leader answers. The driver cannot be asked, because it has exited by then. */
export async function countRows(leader: Node | null, driver: Node): Promise<number | undefined> {
  if (!leader || leader === driver) return undefined;
  const [rows] = (await queryBenchmark(leader, 'SELECT count(*) FROM model')) ?? [];
  return rows === undefined ? undefined : Number(rows);
}

export async function knowsLeader(node: Node): Promise<boolean> {
  return (await tryRequest(leaderClientOf(node, 500), (client) => client.leader())) !== undefined;
}

/** Whether all `nodes` name the same one of them as the leader, and no other takes writes. A new connection then reaches that leader. */
export async function agreeOnLeader(nodes: readonly Node[]): Promise<boolean> {
  const leaderSeenBy = (node: Node) =>
    tryRequest(leaderClientOf(node, 2000), async (client) => {
      const leader = await client.leader();
      const leads = leader === addressOf(node);
      return ((await client.takesWrites?.()) ?? leads) === leads ? leader : undefined;
    });
  const named = new Set(await Promise.all(nodes.map(leaderSeenBy)));
  return named.size === 1 && nodes.some((node) => named.has(addressOf(node)));
}

/**
 * Makes another node the leader if the leader is the node that runs the 2022 benchmark (`cluster.driver`). That node exits when the
 * workload ends, which would leave the cluster without a leader. Nodes that had no fault are preferred as the new leader.
 */
export async function transferLeadership(
  cluster: Cluster,
  leader: Node | null,
  faultyNodes: readonly Node[],
) {
  if (leader !== cluster.driver.node) return false;
  const others = (await runningNodes(cluster)).filter((node) => node !== leader);
  const candidates = others.toSorted(
    (a, b) => Number(faultyNodes.includes(a)) - Number(faultyNodes.includes(b)),
  );
  const hasTransferred = await tryRequest(new DqliteClient(leader.address, 2000), async (client) => {
    const members = await client.members();
    const ids = candidates.flatMap((node) => members.get(addressOf(node))?.id ?? []);
    if (ids[0] !== undefined) await client.transferTo(ids[0]);
    return ids.length > 0;
  });
  return hasTransferred ?? false;
}

function queryBenchmark(node: Node, sql: string): Promise<bigint[] | undefined> {
  return tryRequest(new DqliteClient(node.address, 1000), (client) => client.queryIntegers('benchmark', sql));
}
