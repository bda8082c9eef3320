import { isDeepStrictEqual } from 'node:util';
import { execa } from 'execa';
import { allOrFirstError } from '../../../src/common/all-or-first-error.js';
import { UserError } from '../../../src/common/errors.js';
import type { EngineInfo } from '../../containers/machine.js';
import type { Engine } from '../../docker/api.js';
import { buildImage, findImage, type ImageTarget, imageName } from '../../image/build.js';
import type { OwnBuild } from '../../model/runtime.js';
import type { Tunnel } from './tunnel.js';

type Say = (text: string) => void;
type Destination = Pick<Tunnel, 'host' | 'engine'>;

/** Builds images once for each architecture, and copies them to the hosts that lack them. */
export async function provideImages(
  local: Engine,
  hosts: readonly Destination[],
  { targets, release }: { targets: readonly ImageTarget[]; release: string | OwnBuild },
  say: Say,
): Promise<void> {
  const names = targets.map((target) => imageName(target, release));
  for (const { builder, destinations } of await chooseBuilders(local, hosts)) {
    for (const target of targets) await buildImage(builder, target, release, say);
    await allOrFirstError(destinations.map((destination) => copyImages(builder, destination, names, say)));
  }
}

/** The local engine builds, unless its images would not run on the hosts, as from an Arm laptop. The first such host then builds. */
export async function chooseBuilders(
  local: Engine,
  hosts: readonly Destination[],
): Promise<{ builder: Engine; destinations: Destination[] }[]> {
  const architectureOf = async (engine: Engine) =>
    (await engine.call<EngineInfo>('GET', '/info')).Architecture;
  const groups = new Map([
    [await architectureOf(local), { builder: local, destinations: [] as Destination[] }],
  ]);
  for (const host of hosts) {
    const architecture = await architectureOf(host.engine);
    const group = groups.get(architecture) ?? { builder: host.engine, destinations: [] };
    group.destinations.push(host);
    groups.set(architecture, group);
  }
  return [...groups.values()].filter(({ destinations }) => destinations.length > 0);
}

/** Copies missing or outdated images to a host. They are sent in one archive, so that shared layers are sent only once. */
export async function copyImages(
  from: Engine,
  { host, engine }: Destination,
  names: readonly string[],
  say: Say,
): Promise<void> {
  const missing: string[] = [];
  for (const name of names) {
    if (!isDeepStrictEqual(await contentOf(from, name), await contentOf(engine, name))) missing.push(name);
  }
  if (missing.length === 0) return;
  say(`copying ${missing.join(', ')} to ${host.name} …`);
  const save = execa('docker', [...from.cliOptions, 'save', ...missing], {
    buffer: { stdout: false },
    reject: false,
  });
  const load = await save.pipe('docker', [...engine.cliOptions, 'load'], { reject: false });
  const failures = Object.entries({ save: await save, load }).filter(([, { failed }]) => failed);
  if (failures.length === 0) return;
  const reasons = failures.map(([verb, { stderr }]) => `docker ${verb}: ${stderr.trim().split('\n').at(-1)}`);
  throw new UserError(
    `the images could not be copied to host ${host.name}: ${reasons.join('; ')}; check that both machines have enough disk space`,
  );
}

/** Ids cannot be compared, because an image gets another id in containerd's image store. */
async function contentOf(engine: Engine, name: string): Promise<object | undefined> {
  const image = await findImage(engine, name);
  return image && { layers: image.RootFS.Layers, labels: image.Config.Labels };
}
