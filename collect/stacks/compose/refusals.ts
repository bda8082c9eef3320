import type { Config, Service } from './config.js';
import { replicasOf, serviceIn } from './select.js';

const words = (text: string) => text.trim().split(/\s+/);

/** Settings that act only within the copy, or that are examined below. A setting in no list is refused, because Compose gains new ones. */
const KEPT = words(`
  blkio_config cap_add cap_drop cgroup command configs cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares
  cpus cpuset depends_on deploy domainname entrypoint environment extra_hosts group_add healthcheck hostname image init ipc mac_address
  mem_limit mem_reservation mem_swappiness memswap_limit network_mode networks oom_kill_disable oom_score_adj pid pids_limit post_start
  pre_stop read_only restart runtime scale secrets security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs
  tty ulimits user userns_mode uts volumes volumes_from working_dir`);

/** Settings that the copy leaves out or replaces. */
const DROPPED = words(`
  annotations attach build cgroup_parent container_name develop dns dns_opt dns_search env_file expose extends isolation label_file labels
  links logging platform ports profiles pull_policy pull_refresh_after`);

const DEVICES = 'gives access to devices of this machine';
const REFUSED: Record<string, string> = {
  privileged: 'gives full access to this machine',
  devices: DEVICES,
  device_cgroup_rules: DEVICES,
  gpus: DEVICES,
  external_links: 'links to a container outside of the stack',
  use_api_socket: 'gives access to Docker, and so to all containers',
  provider: 'runs a program on this machine',
  models: 'uses a service of this machine',
  volume_driver: 'may keep data outside of the copy',
};

/** Docker's default capabilities, and those that act only on the container's own processes and network. */
const SAFE_CAPABILITIES = words(`
  AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE NET_RAW SETFCAP SETGID SETPCAP SETUID SYS_CHROOT
  IPC_LOCK IPC_OWNER NET_ADMIN NET_BROADCAST SYS_NICE SYS_PTRACE SYS_RESOURCE`);

export const isKept = (setting: string) => KEPT.includes(setting);

/** Lists the settings that cannot be isolated, each with its reason. */
export function refusalsOf(config: Config, nodes: readonly string[]): string[] {
  const services = Object.entries(config.services).flatMap(([name, service]) =>
    [...serviceRefusals(service), ...(nodes.includes(name) ? nodeRefusals(service) : [])].map(
      (reason) => `services.${name}.${reason}`,
    ),
  );
  return [...services, ...linkRefusals(config), ...resourceRefusals(config)];
}

function* serviceRefusals(service: Service): Generator<string> {
  for (const [key, value] of Object.entries(service)) {
    if (isKept(key) || DROPPED.includes(key) || key.startsWith('x-') || !isSet(value)) continue;
    yield `${key}: ${REFUSED[key] ?? 'is a setting whose reach is not known'}`;
  }
  for (const key of ['network_mode', 'pid', 'ipc', 'uts', 'userns_mode', 'cgroup']) {
    const mode = service[key];
    if (typeof mode !== 'string' || ['', 'none', 'private', 'shareable'].includes(mode) || serviceIn(mode))
      continue;
    const owner = mode === 'host' ? 'this machine' : 'something outside of the stack';
    yield `${key}: ${mode} shares a namespace with ${owner}`;
  }
  for (const source of service.volumes_from ?? [])
    if (source.startsWith('container:')) yield `volumes_from: ${source} has data outside of the stack`;
  for (const capability of service.cap_add ?? [])
    if (!SAFE_CAPABILITIES.includes(capability.toUpperCase().replace(/^CAP_/, '')))
      yield `cap_add: ${capability} reaches beyond the container`;
  for (const option of service.security_opt ?? [])
    if (option.startsWith('systempaths')) yield `security_opt: ${option} opens the kernel's settings`;
  for (const { type, target } of service.volumes ?? [])
    if (!['bind', 'volume', 'tmpfs'].includes(type))
      yield `volumes: ${target} has the type ${type}, which cannot be copied`;
  for (const key of ['post_start', 'pre_stop'] as const)
    if (service[key]?.some((hook) => hook.privileged)) yield `${key}.privileged: ${REFUSED['privileged']}`;
  for (const key of ['privileged', 'entitlements'])
    if (isSet(service.build?.[key])) yield `build.${key}: ${REFUSED['privileged']}`;
  if (isSet(service.deploy?.resources?.reservations?.['devices']))
    yield `deploy.resources.reservations.devices: ${DEVICES}`;
  if (service['runtime'] && service['runtime'] !== 'runc')
    yield `runtime: ${service['runtime']} is not runc, for which the isolation is made`;
  for (const [network, attachment] of Object.entries(service.networks ?? {}))
    for (const key of ['ipv6_address', 'link_local_ips', 'driver_opts'])
      if (isSet(attachment[key])) yield `networks.${network}.${key}: the copy has plain IPv4 networks`;
}

function* nodeRefusals(node: Service): Generator<string> {
  if (replicasOf(node) !== 1)
    yield `${node.scale === undefined ? 'deploy.replicas' : 'scale'}: a node is one container, so give each replica a service of its own`;
  if (node.network_mode === 'none' || serviceIn(node.network_mode))
    yield `network_mode: a node needs a network of its own, which faults can cut`;
}

/** In the copy, the alias of a link is known in the whole network, so it must mean one service. */
function* linkRefusals({ services }: Config): Generator<string> {
  const meanings = new Map(Object.keys(services).map((name) => [name, name]));
  for (const [name, { links = [] }] of Object.entries(services))
    for (const link of links) {
      const [target = '', alias = target] = link.split(':');
      const meaning = meanings.get(alias) ?? target;
      if (meaning !== target)
        yield `services.${name}.links: ${alias} means ${target} here, and ${meaning} elsewhere. Give each a name of its own`;
      meanings.set(alias, meaning);
    }
}

function* resourceRefusals(config: Config): Generator<string> {
  for (const kind of ['networks', 'volumes', 'secrets', 'configs'] as const)
    for (const [name, { external, driver, driver_opts = {} }] of Object.entries(config[kind])) {
      const advice = kind === 'secrets' || kind === 'configs' ? '. Give it a file instead' : '';
      if (external) yield `${kind}.${name}.external: belongs to something outside of the stack${advice}`;
      if (driver && driver !== (kind === 'networks' ? 'bridge' : 'local'))
        yield `${kind}.${name}.driver: ${driver} reaches outside of the stack`;
      // the networks of the copy do not get these options
      if (kind !== 'networks' && Object.keys(driver_opts).length > 0)
        yield `${kind}.${name}.driver_opts: may reach outside of the stack`;
    }
  for (const [name, { ipam }] of Object.entries(config.networks))
    if (ipam?.driver && ipam.driver !== 'default')
      yield `networks.${name}.ipam.driver: ${ipam.driver} takes addresses from outside of the stack`;
}

function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}
