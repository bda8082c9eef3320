import { statSync } from 'node:fs';
import type { Containers } from '../containers/containers.js';
import type { Engine } from '../docker/api.js';
import type { Power } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Copy } from './compose/copy.js';
import { type DiskPlan, planDisks } from './compose/disk-plan.js';
import { filesInOwnLayer, isWithin } from './compose/own-layer.js';
import type { StackCompose } from './compose/read.js';

/** Plans the disks for a power cut. A copy that is ready, and has taken the writes of its trial, shows where its services write. */
export async function planPower(compose: StackCompose, copy: Copy, engine: Engine): Promise<DiskPlan> {
  const { config, imageIds, stack } = compose;
  const foldersOf = async (name: string): Promise<[string, string[]]> => {
    const id = copy.services.get(name)?.id;
    if (!id) return [name, []];
    const { State } = await engine.call<{ State: { Running: boolean } }>('GET', `/containers/${id}/json`);
    if (!State.Running) return [name, []];
    type Image = { Config: { Volumes?: Record<string, object> | null } };
    const image = await engine.call<Image>('GET', `/images/${imageIds.get(name)}/json`);
    // with volumes_from, the volumes of the image are those of another service
    const ofImage = config.services[name]!.volumes_from ? [] : Object.keys(image.Config.Volumes ?? {});
    const written = [...(await filesInOwnLayer(engine, id)).keys()].filter((folder) => folder !== '/');
    const outermost = written.filter(
      (one) => !written.some((other) => other !== one && isWithin(one, other)),
    );
    return [name, [...ofImage, ...outermost]];
  };
  const folders = new Map(await Promise.all(Object.keys(config.services).map(foldersOf)));
  return planDisks(config, stack.description, folders);
}

/** Adds the copy's own disks to `power`. The services beside the nodes lose power too if they use one. */
export async function stackPower(
  power: Power,
  { loopDisks }: Copy,
  containers: Containers,
  { nodes, others }: Record<'nodes' | 'others', readonly Node[]>,
): Promise<Power> {
  if (!loopDisks) return power;
  const services: Node[] = [];
  for (const one of others) {
    const { State, Mounts } = await containers.inspect(one);
    if (State.Running && Mounts.some(({ Name }) => Name && loopDisks.names.includes(Name)))
      services.push(one);
  }
  const survivorOf = async (one: Node, sinceMs: number) => {
    const { machine, id } = containers.of(one);
    const [inLayer] = (await filesInOwnLayer(machine.engine, id, sinceMs)).values();
    // only a folder can be replaced by a disk
    const mounted = (await containers.inspect(one)).Mounts.find(({ Type, RW, Source }) => {
      const stats = Type === 'bind' && RW ? statSync(Source, { throwIfNoEntry: false }) : undefined;
      return stats?.isFile() && stats.mtimeMs >= sinceMs;
    });
    const path = inLayer ?? mounted?.Destination;
    return (
      path &&
      `${one.name} wrote ${path}, which is on no disk and has survived. Put it into a folder that is a volume`
    );
  };
  return {
    disks: [...power.disks, ...(loopDisks.names.length > 0 ? [loopDisks.disks] : [])],
    services,
    findSurvivor: async (sinceMs) =>
      (await Promise.all([...nodes, ...services].map((one) => survivorOf(one, sinceMs)))).find(Boolean),
  };
}
