import { statSync } from 'node:fs';
import type { StackDescription } from '../../model/stack.js';
import { type Config, type Mount, type Service, withoutLastSlash } from './config.js';

/** How all that a stack writes comes to stand on disks whose power can be cut. */
export interface DiskPlan {
  /** The Compose file, in which these places are named volumes. */
  readonly config: Config;
  /** The names of the volumes, each with the mounted folder that it replaces, if any. */
  readonly volumes: ReadonlyMap<string, string | undefined>;
  /** The services beside the nodes that lose their power, and need a holder to come back with the same address. */
  readonly held: readonly string[];
  readonly refusals: readonly string[];
}

const hasReplicas = ({ deploy, scale }: Service) => (deploy?.replicas ?? scale ?? 1) > 1;
const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;

/**
 * Gives a disk to each writable volume and mounted folder, but for those of the stack's own load.
 * @param folders where each service writes without a mount in the Compose file: in a VOLUME of its image, or in its own layer
 */
export function planDisks(
  original: Config,
  { nodes, load }: Pick<StackDescription, 'nodes' | 'load'>,
  folders: ReadonlyMap<string, readonly string[]>,
): DiskPlan {
  const config = structuredClone(original);
  const services = Object.entries(config.services).filter(([name]) => name !== load?.service);
  const ofLoad = (load && config.services[load.service]!.volumes) ?? [];
  const volumes = new Map<string, string | undefined>();
  const refusals: string[] = [];
  const addVolume = (folder?: string) => {
    let number = volumes.size;
    while (`disk${number}` in config.volumes) number++;
    config.volumes[`disk${number}`] = {};
    volumes.set(`disk${number}`, folder);
    return `disk${number}`;
  };
  const volumeOf = (folder: string | undefined) => [...volumes].find(([, one]) => one && one === folder)?.[0];

  for (const [name, service] of services) {
    const mounts = service.volumes ?? [];
    const taken = [
      ...mounts.map(({ target }) => target),
      ...(service.tmpfs ?? []).map((one) => one.split(':')[0]),
    ];
    const added = [...new Set(folders.get(name)?.map(withoutLastSlash))].filter(
      (one) => !taken.includes(one),
    );
    service.volumes = [...mounts, ...added.map((target): Mount => ({ type: 'volume', target }))];
    for (const mount of service.volumes.filter(({ read_only }) => !read_only)) {
      const { type, source, target } = mount;
      if (type === 'bind' && !isFile(source!) && !volumeOf(source)) addVolume(source);
      if (type !== 'volume') continue;
      if (source && ofLoad.some((one) => one.source === source)) {
        if (nodes.includes(name))
          refusals.push(
            `${name} shares the volume at ${target} with ${load!.service}, which keeps its power. Give that service a volume of its own`,
          );
      } else if (source) volumes.set(source, undefined);
      else if (hasReplicas(service))
        refusals.push(
          `${name} writes to ${target}, and its replicas cannot have a disk each. Make each replica a service`,
        );
      else mount.source = addVolume();
    }
  }
  // who only reads a mounted folder must see the same files
  for (const [, service] of services)
    service.volumes = service.volumes!.map((mount) => {
      const source = mount.type === 'bind' && volumeOf(mount.source);
      const { target, read_only = false } = mount;
      return source ? { type: 'volume', source, target, read_only, volume: { nocopy: true } } : mount;
    });
  const held = services.flatMap(([name, service]) => {
    const hasDisk = service.volumes!.some(({ source }) => source && volumes.has(source));
    return hasDisk && !nodes.includes(name) && service.networks && !hasReplicas(service) ? name : [];
  });
  return { config, volumes, held, refusals };
}
