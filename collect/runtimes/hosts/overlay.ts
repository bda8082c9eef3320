// A VXLAN between the hosts. On each host it ends in a bridge in the agent's network namespace, so it disappears with the agent.
// Every node has its own `eth0` on that bridge: network faults stay away from the host's interfaces, and clusters run side by side.

import { createHash, randomInt } from 'node:crypto';
import { rethrowBugs } from '../../../src/common/environment-error.js';
import type { ContainerDetails } from '../../containers/containers.js';
import { createContainer } from '../../docker/containers.js';
import { withRemoval } from './firewall.js';
import type { Host } from './hosts-file.js';
import type { AttachOptions, ClusterNetwork, ConnectedHost, Endpoint } from './network.js';

const UDP_PORT = 9001;
const MTU = 1400;
/** VXLAN adds 50 bytes to a packet. */
const MIN_HOST_MTU = MTU + 50;
const PING_HEADER_BYTES = 28;
/** In place of a job's number, in the addresses of the agents. */
const AGENTS = 255;

export class Overlay implements ClusterNetwork {
  readonly agentOptions: ClusterNetwork['agentOptions'];

  constructor(
    campaign: string,
    private readonly hosts: readonly Host[],
  ) {
    const { create, remove } = allowListCommands(campaign, hosts);
    this.agentOptions = {
      capabilities: ['NET_ADMIN', 'SYS_ADMIN'],
      wrapper: `${remove}; ${withRemoval(`${create} && unshare --net "$@"`, remove)}`,
    };
  }

  async open(hosts: readonly ConnectedHost[]): Promise<string[]> {
    // a new id keeps out the nodes that a lost host may still run
    const networkId = randomInt(1, 2 ** 24);
    const findProblems = async (check: (host: ConnectedHost) => Promise<string | undefined>) => {
      const problems = await Promise.all(hosts.map(check));
      return hosts.flatMap(({ host }, i) => (problems[i] ? `host ${host.name}: ${problems[i]}` : []));
    };
    const ofBridges = await findProblems((host) => this.makeBridge(host, networkId));
    if (ofBridges.length > 0) return ofBridges;
    const ofInterfaces = await findProblems(checkInterface);
    return [...ofInterfaces, ...(await findProblems((host) => this.pingOthers(host, hosts)))];
  }

  /** Starts a holder: an idle container whose network the node joins, so that the address stays when the node dies. */
  async attach(
    connected: ConnectedHost,
    { job, label, toolsImage, tcpRetries }: AttachOptions,
  ): Promise<Endpoint> {
    const { host, engine, remote } = connected;
    const holder = await createContainer(engine, label, {
      Image: toolsImage,
      Entrypoint: ['sleep', 'infinity'],
      HostConfig: {
        NetworkMode: 'none',
        Sysctls: tcpRetries === undefined ? {} : { 'net.ipv4.tcp_retries2': String(tcpRetries) },
      },
    });
    await engine.call('POST', `/containers/${holder}/start`);
    const { Pid } = (await engine.call<ContainerDetails>('GET', `/containers/${holder}/json`)).State;
    const { ip, mac } = this.addressOf(host, job);
    const port = `v${holder.slice(0, 12)}`;
    const atBridge = await enterAgentNetwork(connected);
    await runAll(connected, [
      `${atBridge} ip link add ${port} mtu ${MTU} type veth peer name eth0 mtu ${MTU} address ${mac} netns ${Pid}`,
      `${atBridge} ip link set ${port} master br0 up`,
      `nsenter -t ${Pid} -n ip address add ${ip}/16 dev eth0`,
      `nsenter -t ${Pid} -n ip link set eth0 up`,
    ]);
    return {
      machine: await remote.forCluster(label, toolsImage),
      address: ip,
      networkMode: `container:${holder}`,
    };
  }

  private async makeBridge(connected: ConnectedHost, networkId: number): Promise<string | undefined> {
    const { host } = connected;
    const { ip, mac } = this.addressOf(host, AGENTS);
    const atBridge = await enterAgentNetwork(connected);
    const device = `vx${networkId}`;
    const peers = this.hosts.filter(({ name }) => name !== host.name);
    try {
      await runAll(connected, [
        // the device's UDP socket stays in the namespace from which it is made, which is the host's
        `ip link add ${device} netns ${await agentPid(connected)} mtu ${MTU} type vxlan id ${networkId} local ${host.address} dstport ${UDP_PORT} df set`,
        `${atBridge} ip link add br0 address ${mac} type bridge`,
        `${atBridge} ip link set ${device} master br0 up`,
        ...peers.map(
          ({ address }) => `${atBridge} bridge fdb append 00:00:00:00:00:00 dev ${device} dst ${address}`,
        ),
        `${atBridge} ip address add ${ip}/16 dev br0`,
        `${atBridge} ip link set br0 up`,
      ]);
      return undefined;
    } catch (error) {
      const reason = rethrowBugs(error).message.split(': ').at(-1);
      return `it cannot make a VXLAN device (${reason}). Its kernel needs the module vxlan, and UDP port ${UDP_PORT} must be free`;
    }
  }

  private async pingOthers(
    from: ConnectedHost,
    hosts: readonly ConnectedHost[],
  ): Promise<string | undefined> {
    const atBridge = await enterAgentNetwork(from);
    const unreachable = async (packetBytes: number) => {
      const pings = hosts
        .filter((other) => other !== from)
        .map(({ host }) => {
          const ping = `ping -n -c 1 -i 0.3 -w 3 -M do -s ${packetBytes - PING_HEADER_BYTES} ${this.addressOf(host, AGENTS).ip}`;
          return `(${atBridge} ${ping} >/dev/null 2>&1 || echo ${host.name}) &`;
        });
      const names = await from.remote.helper.runBuffered(`${pings.join(' ')} wait`);
      return names.split('\n').sort().join(', ');
    };
    const blocked = await unreachable(100);
    if (blocked)
      return `UDP port ${UDP_PORT} is blocked between it and ${blocked}. Allow it between the hosts, in both directions`;
    const narrow = await unreachable(MTU);
    if (narrow)
      return `large packets are lost between it and ${narrow}. The network needs an MTU of at least ${MIN_HOST_MTU}`;
    return undefined;
  }

  /** RFC 2544 reserves these addresses for benchmarks. The next cluster of a job has the same ones, so ARP caches stay right. */
  private addressOf({ name }: Host, job: number): { ip: string; mac: string } {
    const bytes = [198, 18, job, 11 + this.hosts.findIndex((host) => host.name === name)];
    const mac = [2, 0, ...bytes].map((byte) => byte.toString(16).padStart(2, '0'));
    return { ip: bytes.join('.'), mac: mac.join(':') };
  }
}

/** The nodes have no authentication, so the port drops packets from other machines. For the listed hosts, the host's own rules decide. */
function allowListCommands(campaign: string, hosts: readonly Host[]): { create: string; remove: string } {
  const chain = `DQLITE-${createHash('sha256').update(campaign).digest('hex').slice(0, 8)}`;
  const jump = `INPUT -p udp --dport ${UDP_PORT} -j ${chain}`;
  const addresses = hosts.map(({ address }) => address).join();
  const additions = [
    `-N ${chain}`,
    `-A ${chain} -s ${addresses} -j RETURN`,
    `-A ${chain} -j DROP`,
    `-I ${jump}`,
  ];
  const removals = [`-D ${jump}`, `-F ${chain}`, `-X ${chain}`];
  return {
    create: additions.map((args) => `iptables -w ${args}`).join(' && '),
    remove: removals.map((args) => `iptables -w ${args} 2>/dev/null`).join('; '),
  };
}

async function checkInterface({ host, remote }: ConnectedHost): Promise<string | undefined> {
  const listing = await remote.helper.runBuffered(`ip -4 address show to ${host.address}`);
  const [, device, mtu] = /^\d+: ([^:@]+).* mtu (\d+)/.exec(listing) ?? [];
  if (!device)
    return `none of its interfaces has the address ${host.address}. In a cloud, give its private address`;
  if (Number(mtu) >= MIN_HOST_MTU) return undefined;
  return `${device} has an MTU of ${mtu}, expected at least ${MIN_HOST_MTU}. Raise it, or give the address of another interface`;
}

function agentPid({ remote }: ConnectedHost): Promise<number> {
  return remote.agent.read((read) => Number.parseInt(read('/proc/self/stat') ?? '', 10));
}

async function enterAgentNetwork(host: ConnectedHost): Promise<string> {
  return `nsenter -t ${await agentPid(host)} -n`;
}

function runAll({ remote }: ConnectedHost, commands: readonly string[]): Promise<string> {
  return remote.helper.runBuffered(commands.join(' && '));
}
