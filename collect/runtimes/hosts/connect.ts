import { allOrFirstError } from '../../../src/common/all-or-first-error.js';
import { type ConnectOptions, RemoteMachine } from '../../containers/remote-machine.js';
import type { ClusterNetwork, ConnectedHost } from './network.js';
import type { Tunnel } from './tunnel.js';

/** Starts the agent and the helper of each host. If one fails, the others are closed, so that they remove their firewall rules. */
export async function connectHosts(
  tunnels: readonly Tunnel[],
  network: Pick<ClusterNetwork, 'agentOptions'>,
  options: Pick<ConnectOptions, 'campaign' | 'image' | 'cpuCount'>,
): Promise<ConnectedHost[]> {
  const connecting = tunnels.map(async (tunnel) => {
    const { name, socket } = tunnel.host;
    const connectOptions = { ...options, ...network.agentOptions, name: `host ${name}`, socket };
    return { ...tunnel, remote: await RemoteMachine.connect(tunnel.engine, connectOptions) };
  });
  try {
    return await allOrFirstError(connecting);
  } catch (error) {
    await Promise.allSettled(connecting.map(async (host) => (await host).remote.close()));
    throw error;
  }
}

export async function disconnectHosts(hosts: readonly ConnectedHost[]): Promise<void> {
  await Promise.all(hosts.map(({ remote }) => remote.close()));
}
