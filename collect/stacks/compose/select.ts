import { UserError, unknownName } from '../../../src/common/errors.js';
import type { StackDescription } from '../../model/stack.js';
import { type Config, filterKeys, mapValues, type Service } from './config.js';

type Selection = Pick<StackDescription, 'nodes' | 'proxies' | 'profiles' | 'load'>;

export const replicasOf = ({ scale, deploy }: Service) => scale ?? deploy?.replicas ?? 1;

/** Returns the service in a setting such as `network_mode: service:db`. */
export const serviceIn = (mode: string | null | undefined) => /^service:(.+)/.exec(mode ?? '')?.[1];

/** Returns an error for the first node, proxy, load or profile that the Compose file lacks. */
export function findUnknownName({ services }: Config, { nodes, proxies, profiles, load }: Selection) {
  const knownProfiles = [...new Set(Object.values(services).flatMap((one) => one.profiles ?? []))];
  const lists = [
    ['service in `nodes`', nodes, Object.keys(services)],
    ['service in `proxies`', proxies, Object.keys(services)],
    ['service in `load`', load ? [load.service] : [], Object.keys(services)],
    ['profile', profiles, knownProfiles],
  ] as const;
  for (const [kind, names, known] of lists) {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) return unknownName(kind, unknown, known);
  }
  return undefined;
}

/** Keeps the services that are to run, and the networks, volumes, secrets and configs that they use. */
export function selectServices(config: Config, selection: Selection): Config {
  const unknown = findUnknownName(config, selection);
  if (unknown) throw unknown;
  const { nodes, proxies, profiles, load } = selection;
  const active =
    profiles.length > 0 ? profiles : nodes.flatMap((node) => config.services[node]!.profiles ?? []);
  const isActive = (one: Service) =>
    replicasOf(one) > 0 && (!one.profiles?.length || one.profiles.some((name) => active.includes(name)));
  const activeNames = Object.keys(config.services).filter((name) => isActive(config.services[name]!));
  const names = new Set([...nodes, ...proxies, ...(load ? [load.service] : []), ...activeNames]);
  for (const name of names) {
    const service = config.services[name];
    if (!service) throw new UserError(`a service depends on ${name}, which the Compose file does not have`);
    for (const needed of neededBy(service)) names.add(needed);
  }
  const services = mapValues(
    filterKeys(config.services, (name) => names.has(name)),
    (service): Service => ({
      ...withNetworks(service),
      depends_on: filterKeys(service.depends_on ?? {}, (name) => names.has(name)),
    }),
  );
  const used = <T>(all: Record<string, T>, namesOf: (service: Service) => (string | undefined)[]) =>
    filterKeys(all, (name) => Object.values(services).flatMap(namesOf).includes(name));
  const sources = (list: readonly { source?: string | undefined }[] = []) => list.map(({ source }) => source);
  return {
    services,
    networks: used({ default: {}, ...config.networks }, (one) => Object.keys(one.networks ?? {})),
    volumes: used(config.volumes, (one) => sources(one.volumes)),
    secrets: used(config.secrets, (one) => [...sources(one.secrets), ...sources(one.build?.secrets)]),
    configs: used(config.configs, (one) => sources(one.configs)),
  };
}

/** Names the networks of a service that has none. Docker's own network `bridge` is shared, so the stack's default network replaces it. */
function withNetworks({ network_mode, ...service }: Service): Service {
  if (network_mode && !['bridge', 'default'].includes(network_mode)) return { ...service, network_mode };
  return Object.keys(service.networks ?? {}).length > 0 ? service : { ...service, networks: { default: {} } };
}

export function neededBy({
  depends_on = {},
  links = [],
  volumes_from = [],
  network_mode,
  pid,
  ipc,
}: Service): string[] {
  const ownVolumes = volumes_from.filter((one) => !one.startsWith('container:'));
  return [
    ...Object.keys(depends_on).filter((name) => depends_on[name]!.required !== false),
    ...[...links, ...ownVolumes].map((one) => one.replace(/^service:/, '').split(':')[0]!),
    ...[network_mode, pid, ipc].flatMap((mode) => serviceIn(mode) ?? []),
  ];
}
