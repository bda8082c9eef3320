import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import type { Engine } from '../../docker/api.js';
import { type Builds, builderOf, contextOf, imageBuilder } from './build.js';
import type { Service } from './config.js';
import type { StackCompose } from './read.js';
import { lastLines } from './run-compose.js';

export interface ServiceImage {
  readonly service: string;
  /** The user's name of the image, or `built from FOLDER`. */
  readonly name: string;
  readonly id: string;
}

type Say = (text: string) => void;

/** Builds the images that have a `build`, and pulls those that are missing. Copies then start these images, even if a tag moves. */
export async function prepareImages(
  compose: StackCompose,
  engine: Engine,
  say: Say,
  builds: Builds = { campaign: 'latest', done: new Set() },
): Promise<ServiceImage[]> {
  const services = Object.entries(compose.config.services);
  const whole = services.some(([, { build }]) => build) ? await compose.wholeConfig() : compose.config;
  const build = imageBuilder(compose, whole, builds, say);
  const images: ServiceImage[] = [];
  for (const [name, service] of services) {
    const builder = service.build ? name : builderOf(compose.config, service.image);
    const reference = builder ? await build(builder) : service.image!;
    if (!builder && !(await idOf(engine, reference))) await pull(compose, name, service, say);
    const id = await idOf(engine, reference);
    if (!id) throw new UserError(`the image ${reference} of ${name} has just been removed: try again`);
    compose.imageIds.set(name, id);
    const source = service.image ?? `built from ${contextOf(compose, service)}`;
    const isLiteral = compose.literalImages.includes(source);
    images.push({ service: name, name: isLiteral ? source : compose.redact(source), id });
  }
  return images;
}

async function pull(
  compose: StackCompose,
  name: string,
  { image, platform }: Service,
  say: Say,
): Promise<void> {
  say(`pulling ${image}`);
  // the command knows the user's logins, and the API does not
  const args = ['pull', '--quiet', ...(platform ? ['--platform', platform] : []), '--', image!];
  const { failed, all } = await execa('docker', args, { reject: false, all: true });
  if (!failed) return;
  throw new UserError(
    `the image ${image} of ${name} is not on this machine, and could not be pulled: ${compose.redact(lastLines(all, 3))}\nCheck its name, log in with \`docker login\`, or bring it here with \`docker load\``,
  );
}

async function idOf(engine: Engine, image: string): Promise<string | undefined> {
  try {
    return (await engine.call<{ Id: string }>('GET', `/images/${encodeURI(image)}/json`)).Id;
  } catch (error) {
    // the engine answers 400 to a name that no image can have, which the pull then explains
    if ([400, 404].includes((error as { status?: number }).status ?? 0)) return undefined;
    throw error;
  }
}
