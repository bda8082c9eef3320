import { dirname } from 'node:path';
import type { ContainerDetails } from '../../containers/containers.js';
import type { Engine } from '../../docker/api.js';
import { imageName } from '../../image/build.js';
import type { ClusterSpec } from '../../model/cluster.js';
import type { Volume } from '../../model/disks.js';
import type { Node } from '../../model/node.js';
import { NODE_DATA_FOLDER, nodeArguments } from './node-arguments.js';

/**
 * Replaces a node's container, and returns the id of the new container. `mode` says how the new node starts:
 * - `empty`: it has no data, and joins the other nodes.
 * - `release`: it keeps its data, and runs another release.
 * - `reset`: it has no data, and starts as it did when the cluster was created. The old node is killed if it is still running.
 */
export async function replaceContainer(
  oldId: string,
  node: Node,
  mode: { empty: true } | { release: string } | 'reset',
  place: { engine: Engine; spec: ClusterSpec; nodes: readonly Node[]; volume: Volume | undefined },
): Promise<string> {
  const { engine, spec, nodes, volume } = place;
  const details = await engine.call<ContainerDetails>('GET', `/containers/${oldId}/json`);
  const { Config, HostConfig, NetworkSettings } = details;
  const release = typeof mode === 'object' && 'release' in mode ? mode.release : undefined;
  const nodesToJoin = mode === 'reset' ? undefined : nodes.filter((one) => one !== node);
  // the list is empty if the container uses another container's network
  const networks = Object.entries(NetworkSettings.Networks);
  const { Id } = await engine.call<{ Id: string }>('POST', '/containers/create', {
    Image: release ? imageName('client', release) : Config.Image,
    Cmd: release ? Config.Cmd : nodeArguments(node, nodes, spec, undefined, nodesToJoin),
    Labels: Config.Labels,
    HostConfig,
    NetworkingConfig: {
      EndpointsConfig: Object.fromEntries(networks.map(([name, { IPAMConfig }]) => [name, { IPAMConfig }])),
    },
  });
  if (release && !volume) {
    const data = await engine.bytes('GET', `/containers/${oldId}/archive?path=${NODE_DATA_FOLDER}`);
    await engine.bytes('PUT', `/containers/${Id}/archive?path=${dirname(NODE_DATA_FOLDER)}`, data);
  }
  await engine.call('DELETE', `/containers/${oldId}?force=1&v=1`);
  // the data is removed only now, because the old node could write until its container was deleted
  if (!release) await volume?.clear();
  return Id;
}
