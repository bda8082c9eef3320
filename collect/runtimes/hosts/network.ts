import type { Machine } from '../../containers/machine.js';
import type { ConnectOptions, RemoteMachine } from '../../containers/remote-machine.js';
import { openNetworkShell } from '../../docker/network-shell.js';
import { CREATE_CHAINS, REMOVE_CHAINS, restrictToCluster, withRemoval } from './firewall.js';
import type { Tunnel } from './tunnel.js';

export interface ConnectedHost extends Tunnel {
  readonly remote: RemoteMachine;
}

/** How the containers on different hosts reach each other. */
export interface ClusterNetwork {
  readonly agentOptions: Pick<ConnectOptions, 'capabilities' | 'wrapper'>;
  /** Joins the hosts, and returns what is wrong with the network between them. */
  open(hosts: readonly ConnectedHost[]): Promise<string[]>;
  /** Gives a node, or the client, its place in the network. */
  attach(host: ConnectedHost, options: AttachOptions): Promise<Endpoint>;
  /** Undoes what the removal of a cluster's containers does not. */
  detach?(host: ConnectedHost): Promise<unknown>;
}

export interface AttachOptions {
  readonly job: number;
  readonly label: string;
  readonly toolsImage: string;
  readonly tcpRetries: number | undefined;
}

export interface Endpoint {
  readonly machine: Machine;
  readonly address: string;
  /** Docker's name for the network that the container joins. */
  readonly networkMode: string;
}

/** Nodes listen on the addresses of their hosts, so only one cluster runs at a time, and faults can only drop its packets. */
export const HOSTS_OWN_NETWORK: ClusterNetwork = {
  agentOptions: { capabilities: ['NET_ADMIN'], wrapper: withRemoval('"$@"', REMOVE_CHAINS) },
  open: async () => [],
  async attach({ host, engine, remote }, { label, toolsImage }) {
    await remote.helper.runBuffered(CREATE_CHAINS);
    const machine: Machine = {
      ...(await remote.forCluster(label, toolsImage)),
      async networkShell(container) {
        const shell = await openNetworkShell(engine, container, toolsImage, label);
        return { ...shell, run: (command) => shell.run(restrictToCluster(command)) };
      },
    };
    return { machine, address: host.address, networkMode: 'host' };
  },
  detach: ({ remote }) => remote.helper.runBuffered(REMOVE_CHAINS),
};
