import { WORKLOADS } from '../../../src/vocabulary/workloads.js';
import { createContainer } from '../../docker/containers.js';
import { imageName } from '../../image/build.js';
import type { Cluster, ClusterSpec } from '../../model/cluster.js';
import { CLIENT } from '../../model/node.js';
import { nodeNames } from '../../model/node-roles.js';
import { type HostCpu, hostCpu } from '../../observe/host-cpu.js';
import { containerCluster } from '../parts/container-cluster.js';
import { nodeArguments } from '../parts/node-arguments.js';
import { NODE_PORT } from './firewall.js';
import type { Helper } from './helper.js';
import type { Tunnel } from './tunnel.js';

/** A host, and its helper: a container that makes changes and measurements there. */
type OpenHost = Tunnel & { readonly helper: Helper };

/**
 * Runs a node on each host. If there is a client, the last host runs only the client. Nodes use the network of their host, because dqlite
 * must bind to the address to which the other hosts connect.
 */
export async function hostsCluster(
  hosts: readonly OpenHost[],
  spec: ClusterSpec,
  label: string,
  down: () => Promise<void>,
): Promise<Cluster> {
  const imageOf = (release: string) => imageName(WORKLOADS[spec.workload].program, release);
  const nodes = nodeNames(spec.nodeSettings).map((name, i) => {
    const { host, nodeSocket } = hosts[i]!;
    return { name, address: { host: host.address, port: NODE_PORT, socket: nodeSocket } };
  });
  const containers = await Promise.all(
    nodes.map(async (node, i) => {
      const { engine, helper } = hosts[i]!;
      const id = await createContainer(engine, label, {
        Image: imageOf(spec.release),
        Cmd: nodeArguments(node, nodes, spec),
        Labels: { 'dqlite-reliability.node': node.name },
        HostConfig: { NetworkMode: 'host', Init: true },
      });
      return [node.name, { machine: helper, id }] as const;
    }),
  );
  let lossReason: string | undefined;
  const hostLoss = Promise.race(
    hosts.map(async ({ host, helper, whyUnusable }): Promise<never> => {
      await helper.ended;
      lossReason ??= `host ${host.name} was lost: ${(await whyUnusable()) ?? 'its connection was cut'}`;
      throw new Error(lossReason);
    }),
  );
  hostLoss.catch(() => {}); // avoids an unhandled rejection if the cluster does not start
  return containerCluster({
    nodes,
    spec,
    imageOf,
    label,
    down,
    hostLoss,
    containers: new Map(containers),
    client: { machine: hosts.at(-1)!.helper, network: 'host' },
    toolsImage: imageName('network-tools', spec.release),
    multiHostMethods: {
      whyHostLost: () => lossReason,
      async hostCpu() {
        const cpuTimes = await Promise.all(
          hosts.map(async ({ helper }) => hostCpu(await helper.run('head -1 /proc/stat'))),
        );
        const sum = (key: keyof HostCpu) => cpuTimes.reduce((total, one) => total + (one[key] ?? 0), 0);
        return {
          usedNs: sum('usedNs'),
          totalNs: sum('totalNs'),
          stealNs: sum('stealNs'),
          ioWaitNs: sum('ioWaitNs'),
        };
      },
      clocks: () =>
        hosts.map(({ helper: { clock } }, i) => ({
          node: nodes[i]?.name ?? CLIENT,
          offsetNs: clock.offsets.at(-1)!.offsetNs,
          errorNs: clock.errorNs(),
        })),
    },
  });
}
