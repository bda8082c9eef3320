import { resolve } from 'node:path';
import { type Config, filterKeys, type Mount, mapValues, type Service, withoutLastSlash } from './config.js';
import { holderCommand, LOOPBACK, networkName } from './holder.js';
import { HOLDER_LABEL, SERVICE_LABEL } from './labels.js';
import { isKept } from './refusals.js';
import { serviceIn } from './select.js';

/** A Docker volume that replaces the data folder of a node, which is at `target`. */
export interface Disk {
  readonly volume: string;
  readonly target: string;
}

export interface IsolateOptions {
  readonly project: string;
  /** The folder of the user's Compose file. */
  readonly folder: string;
  readonly nodes: readonly string[];
  readonly labels: Record<string, string>;
  readonly imageIds: ReadonlyMap<string, string>;
  readonly holderImage: string;
  readonly disks: ReadonlyMap<string, Disk>;
  readonly nodeSysctls: Record<string, string>;
  /** Returns the path of the copy of a file or folder of this machine. */
  copyOf(path: string): string;
  /** Returns the address of the client's holder, which is the name server of services without a holder. */
  nameServerIn(network: string): string;
}

/** These belong to the network namespace, and so to the holder of a node. */
const NETWORK_SETTINGS = ['networks', 'hostname', 'domainname', 'mac_address', 'extra_hosts'];
const STARTED = { condition: 'service_started' };

/** Returns the Compose file of a copy, which shares no name, port, network or data with the user's stack. Its networks must exist. */
export function isolate(config: Config, options: IsolateOptions): Config {
  const { project, nodes, labels, disks, copyOf } = options;
  const services: Record<string, Service> = {};
  for (const name of Object.keys(config.services)) {
    const service = isolateService(config, name, options);
    if (!nodes.includes(name)) services[name] = service;
    else [services[holderOf(config, name)], services[name]] = splitNode(config, name, service, options);
  }
  const copyFile = ({ file, environment, content }: Config['secrets'][string]) =>
    file ? { file: copyOf(file) } : environment ? { environment } : { content };
  return {
    services,
    networks: mapValues(config.networks, (_, name) => ({ external: true, name: networkName(project, name) })),
    volumes: {
      ...mapValues(config.volumes, () => ({ labels })),
      ...Object.fromEntries(
        [...disks.values()].map(({ volume }) => [volume, { external: true, name: volume }]),
      ),
    },
    secrets: mapValues(config.secrets, copyFile),
    configs: mapValues(config.configs, copyFile),
  };
}

function isolateService(config: Config, name: string, options: IsolateOptions): Service {
  const original = config.services[name]!;
  const { links = [], network_mode, networks, extra_hosts = [], security_opt = [], deploy } = original;
  const host = serviceIn(network_mode);
  const linked = [...links.map((link) => link.split(':')[0]!), ...(host ? [host] : [])];
  const disk = options.disks.get(name);
  const isReplaced = (path: string) => disk && withoutLastSlash(path) === withoutLastSlash(disk.target);
  const mounts = (original.volumes ?? []).filter(({ target }) => !isReplaced(target));
  return {
    ...(filterKeys(original, isKept) as Service),
    image: options.imageIds.get(name)!,
    labels: { ...options.labels, [SERVICE_LABEL]: name },
    logging: { driver: 'json-file' },
    depends_on: { ...Object.fromEntries(linked.map((one) => [one, STARTED])), ...original.depends_on },
    volumes: [
      ...mounts.map((mount) => isolateMount(config, mount, options)),
      ...(disk
        ? [diskMount(disk, mountAt(config, name, disk) ?? { type: 'volume', target: disk.target })]
        : []),
    ],
    tmpfs: original.tmpfs?.filter((one) => !isReplaced(one.split(':')[0]!)),
    security_opt: security_opt.map((option) =>
      option.replace(/(?<=^seccomp[:=])(?!unconfined$|builtin$).+/, (file) => resolve(options.folder, file)),
    ),
    ...(deploy && { deploy: filterKeys(deploy, (key) => key !== 'labels') }),
    ...(host && options.nodes.includes(host) && { network_mode: `service:${holderOf(config, host)}` }),
    ...(networks && {
      networks: mapValues(networks, (attachment) => ({
        ...attachment,
        aliases: [...new Set([...namesOf(config, name), ...(attachment.aliases ?? [])])],
      })),
      extra_hosts: extra_hosts.filter((line) => !line.endsWith('host-gateway')),
      dns: [options.nameServerIn(Object.keys(networks)[0]!)],
      dns_search: ['.'],
    }),
  };
}

function isolateMount(config: Config, mount: Mount, { disks, copyOf }: IsolateOptions): Mount {
  const { type, source, target, read_only = false, bind } = mount;
  const use = { target, read_only, ...(bind?.selinux && { bind: { selinux: bind.selinux } }) };
  // a service that shares the data folder of a node, as to prepare it, gets the node's disk too
  const [, disk] =
    [...disks].find(([node, one]) => source && mountAt(config, node, one)?.source === source) ?? [];
  if (disk) return diskMount(disk, mount);
  // a read-only mount is copied too, because the user may change the file while the campaign runs
  return type === 'bind' ? { type, source: copyOf(source!), ...use } : mount;
}

/** Docker fills a disk from the image only if it would have filled what the disk replaces. */
function diskMount({ volume }: Disk, { type, target, read_only = false, volume: options }: Mount): Mount {
  const nocopy = type === 'bind' || Boolean(options?.nocopy);
  return { type: 'volume', source: volume, target, read_only, volume: { nocopy } };
}

/** Returns the mount that a disk replaces. */
export function mountAt({ services }: Config, node: string, disk: Disk): Mount | undefined {
  return services[node]?.volumes?.find(({ target }) => target === withoutLastSlash(disk.target));
}

/** Splits a node into its holder and the rest, so that its names and addresses stay when it dies. */
function splitNode(config: Config, name: string, node: Service, options: IsolateOptions): [Service, Service] {
  const isOfNetwork = (sysctl: string) => sysctl.startsWith('net.');
  const sysctls = { ...node.sysctls, ...options.nodeSysctls };
  const hasFixedAddress = (one: string) =>
    Object.values(config.services[one]!.networks ?? {}).some(({ ipv4_address }) => ipv4_address);
  // Docker could give this holder the address that another one is about to ask for
  const earlier = hasFixedAddress(name) ? [] : options.nodes.filter(hasFixedAddress);
  const holder: Service = {
    ...filterKeys(node, (key) => NETWORK_SETTINGS.includes(key)),
    image: options.holderImage,
    entrypoint: holderCommand(LOOPBACK),
    user: '0',
    labels: { ...options.labels, [HOLDER_LABEL]: name },
    logging: { driver: 'json-file' },
    depends_on: Object.fromEntries(earlier.map((one) => [holderOf(config, one), STARTED])),
    sysctls: filterKeys(sysctls, isOfNetwork),
    // no fault cuts a node off from this name server
    dns: [LOOPBACK],
    dns_search: ['.'],
  };
  const rest: Service = {
    ...filterKeys(node, (key) => ![...NETWORK_SETTINGS, 'dns', 'dns_search'].includes(key)),
    network_mode: `service:${holderOf(config, name)}`,
    sysctls: filterKeys(sysctls, (sysctl) => !isOfNetwork(sysctl)),
  };
  return [holder, rest];
}

function holderOf({ services }: Config, node: string): string {
  let name = `${node}-address`;
  while (name in services) name += '-2';
  return name;
}

/** Returns the names by which others may call a service: its own, that of its container, and those of links to it. */
function namesOf({ services }: Config, name: string): string[] {
  const links = Object.values(services).flatMap(({ links = [] }) => links.map((link) => link.split(':')));
  const aliases = links.flatMap(([target, alias]) => (target === name && alias ? [alias] : []));
  return [name, services[name]!.container_name ?? name, ...aliases];
}
