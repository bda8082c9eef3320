import { parseRelease } from '../../../src/vocabulary/databases.js';
import { type ClusterSpec, losesAddress } from '../../model/cluster.js';
import { cpuQuotaOf } from '../../model/cpu-budget.js';
import { CLIENT, type Dial, type Node } from '../../model/node.js';
import { nodeNames } from '../../model/node-roles.js';
import { NODE_DATA_FOLDER, nodeArguments } from './node-arguments.js';

export interface ComposeOptions {
  readonly nodes: readonly Node[];
  readonly spec: ClusterSpec;
  readonly image: string;
  /** The first three octets of the network's IPv4 addresses. */
  readonly subnet: string;
  /** Default: none, so no campaign removes the cluster. */
  readonly campaign?: string;
  /** Default: all. */
  readonly cpus?: string | undefined;
  /** The Docker volume of each node. Empty if the nodes have none. */
  readonly volumes: ReadonlyMap<string, string>;
}

/** Names a node's holder: an idle service whose network the node joins, so that the node's IP address stays when the node dies. */
const holderOf = ({ name }: Pick<Node, 'name'>) => `${name}-address`;

/** The client's holder. Later runs reuse this holder, because creating a network namespace takes longer than starting a client. */
export const CLIENT_HOLDER = holderOf({ name: CLIENT });

export function holdersOf(nodes: readonly Node[], spec: ClusterSpec): string[] {
  return [...(losesAddress(spec) ? [] : nodes.map(holderOf)), ...(spec.load ? [CLIENT_HOLDER] : [])];
}

export function nodesIn(subnet: string, spec: ClusterSpec, dial?: Dial): Node[] {
  const { database } = parseRelease(spec.release);
  return nodeNames(spec.nodeSettings).map((name, i) => {
    return { name, address: { host: `${subnet}.${11 + i}`, port: 9001, database, dial } };
  });
}

/** Returns the Compose file of a cluster. dqlite has no authentication, so no port is published. */
export function composeFile(options: ComposeOptions): object {
  const { nodes, spec, image, subnet, campaign, volumes, cpus } = options;
  const label = campaign ? { 'dqlite-reliability.campaign': campaign } : {};
  const networkOf = (address: object, retries: number | undefined) => ({
    networks: { cluster: address },
    ...(retries !== undefined && { sysctls: { 'net.ipv4.tcp_retries2': String(retries) } }),
  });
  const holder = { image, entrypoint: ['sleep', 'infinity'], labels: label };
  const budget = cpuQuotaOf(spec.nodeSettings);
  const services: Record<string, object> = {};
  for (const node of nodes) {
    const volume = volumes.get(node.name);
    const holderName = !losesAddress(spec) && holderOf(node);
    // the address is fixed, because dqlite binds to an IP address and not to a host name
    const network = networkOf({ ipv4_address: node.address.host }, spec.nodeSettings?.tcp_retries2);
    services[node.name] = {
      image,
      init: true,
      ...(cpus && { cpuset: cpus }),
      ...(budget && { cpu_quota: budget.quotaUs, cpu_period: budget.periodUs }),
      command: nodeArguments(node, nodes, spec),
      labels: { ...label, 'dqlite-reliability.node': node.name },
      ...(volume && { volumes: [`${volume}:${NODE_DATA_FOLDER}`] }),
      ...(holderName ? { network_mode: `service:${holderName}` } : network),
    };
    if (holderName) services[holderName] = { ...holder, ...network };
  }
  if (spec.load) {
    const labels = { ...label, 'dqlite-reliability.node': CLIENT_HOLDER };
    services[CLIENT_HOLDER] = { ...holder, labels, ...networkOf({}, spec.load.settings.tcp_retries2) };
  }
  return {
    services,
    volumes: Object.fromEntries([...volumes.values()].map((name) => [name, { external: true }])),
    networks: { cluster: { labels: label, ipam: { config: [{ subnet: `${subnet}.0/24` }] } } },
  };
}
