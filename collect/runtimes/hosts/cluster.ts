import { allOrFirstError } from '../../../src/common/all-or-first-error.js';
import { UserError } from '../../../src/common/errors.js';
import { parseRelease } from '../../../src/vocabulary/databases.js';
import { createContainer } from '../../docker/containers.js';
import type { Cluster, ClusterSpec } from '../../model/cluster.js';
import { cpuQuotaOf } from '../../model/cpu-budget.js';
import type { Node } from '../../model/node.js';
import { nodeNames } from '../../model/node-roles.js';
import { containerCluster } from '../parts/container-cluster.js';
import { nodeArguments } from '../parts/node-arguments.js';
import { NODE_PORT } from './firewall.js';
import type { ClusterNetwork, ConnectedHost } from './network.js';

interface HostsPlace {
  readonly hosts: readonly ConnectedHost[];
  readonly network: ClusterNetwork;
  readonly label: string;
  readonly toolsImage: string;
  readonly imageOf: (release: string) => string;
  readonly down: () => Promise<void>;
}

/** Runs each node on its own host, in the order of the hosts file, and the client on the host with that role. */
export async function hostsCluster(spec: ClusterSpec, place: HostsPlace): Promise<Cluster> {
  const { hosts, network, label, toolsImage, imageOf } = place;
  const { database } = parseRelease(spec.release);
  const attach = (host: ConnectedHost, tcpRetries: number | undefined) =>
    network.attach(host, { job: spec.job ?? 0, label, toolsImage, tcpRetries });

  const placed = await allOrFirstError(
    nodeNames(spec.nodeSettings).map(async (name, i) => {
      const endpoint = await attach(requireHost(hosts, 'node', i), spec.nodeSettings?.tcp_retries2);
      const dial = endpoint.machine.remote?.dial;
      const node: Node = { name, address: { host: endpoint.address, port: NODE_PORT, database, dial } };
      return { ...endpoint, node };
    }),
  );
  const nodes = placed.map(({ node }) => node);
  const budget = cpuQuotaOf(spec.nodeSettings);
  const containers = await allOrFirstError(
    placed.map(async ({ node, machine, networkMode }) => {
      const id = await createContainer(machine.engine, label, {
        Image: imageOf(spec.release),
        Cmd: nodeArguments(node, nodes, spec),
        Labels: { 'dqlite-reliability.node': node.name },
        HostConfig: {
          NetworkMode: networkMode,
          Init: true,
          ...(budget && { CpuQuota: budget.quotaUs, CpuPeriod: budget.periodUs }),
        },
      });
      return [node.name, { machine, id }] as const;
    }),
  );
  const client =
    spec.load && (await attach(requireHost(hosts, 'client', 0), spec.load.settings.tcp_retries2));
  return containerCluster({
    ...place,
    ...watchForLoss(hosts),
    nodes,
    spec,
    containers: new Map(containers),
    client: client ? { machine: client.machine, network: client.networkMode } : undefined,
  });
}

function requireHost(hosts: readonly ConnectedHost[], role: 'node' | 'client', index: number): ConnectedHost {
  const found = hosts.filter(({ host }) => host.role === role)[index];
  if (!found)
    throw new UserError(`the hosts file has too few hosts with the role ${role}: expected ${index + 1}`);
  return found;
}

function watchForLoss(hosts: readonly ConnectedHost[]): {
  hostLoss: Promise<never>;
  whyHostLost(): string | undefined;
} {
  const whyHostLost = () => {
    const lost = hosts.find(({ remote }) => remote.hasEnded);
    return lost && `host ${lost.host.name} was lost: its Docker engine or its ssh connection has stopped`;
  };
  const hostLoss = Promise.race(hosts.map(({ remote }) => remote.ended)).then(() => {
    throw new Error(whyHostLost());
  });
  hostLoss.catch(() => {}); // avoids an unhandled rejection if the cluster does not start
  return { hostLoss, whyHostLost };
}
