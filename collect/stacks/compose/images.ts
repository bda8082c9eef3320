import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import type { Engine } from '../../docker/api.js';
import { filterKeys, mapValues, type Service } from './config.js';
import type { StackCompose } from './read.js';
import { lastLines, runCompose } from './run-compose.js';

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
): Promise<ServiceImage[]> {
  const services = Object.entries(compose.config.services);
  const builders = services.filter(([, service]) => service.build);
  const built = new Set<string>();
  for (const [name, service] of builders) {
    if (built.has(tagOf(service))) continue;
    say(`building the image of ${name}`);
    await build(compose, name, service);
    built.add(tagOf(service));
  }
  const images: ServiceImage[] = [];
  for (const [name, service] of services) {
    const sharesImage = ([, other]: [string, Service]) => withTag(other.image) === withTag(service.image);
    const builder = service.build ? service : builders.find(sharesImage)?.[1];
    const reference = builder ? tagOf(builder) : service.image!;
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

const withTag = (image = '') => (/:[^/]*$/.test(image) ? image : `${image}:latest`);

/** Services with the same `build` share a tag. */
function tagOf({ build, platform }: Service): string {
  const digest = createHash('sha256')
    .update(JSON.stringify([build, platform]))
    .digest('hex');
  return `dqlite-reliability/stack-${digest.slice(0, 12)}`;
}

/** Names the source of a build without the folders of this machine, and without the user and password that a URL may have. */
function contextOf({ stack }: StackCompose, service: Service): string {
  const { context } = service.build!;
  return isAbsolute(context) ? relative(dirname(stack.path), context) || '.' : basename(context);
}

async function build(compose: StackCompose, name: string, service: Service): Promise<void> {
  // `tags` would move tags of the user, and `cache_to` would write to the user's cache or registry
  const settings = filterKeys(service.build!, (key) => !['tags', 'cache_to'].includes(key));
  const used = service.build!.secrets?.map(({ source }) => source) ?? [];
  const secrets = filterKeys(compose.config.secrets, (secret) => used.includes(secret));
  const file = {
    services: { [name]: { image: tagOf(service), build: settings, platform: service.platform } },
    secrets: mapValues(secrets, ({ file, environment }) => ({ file, environment })),
  };
  // the folder is empty, because the user's `.env` could send Compose to another engine
  const cwd = await mkdtemp(join(tmpdir(), 'dqlite-reliability-build-'));
  const options = { cwd, file, env: secretVariables(compose) };
  const { failed, all } = await runCompose(['-p', 'dqlite-reliability-stack', 'build'], options).finally(() =>
    rm(cwd, { recursive: true, force: true }),
  );
  if (!failed) return;
  throw new UserError(
    `the image of ${name} could not be built from ${contextOf(compose, service)}:\n${compose.redact(lastLines(all, 15))}`,
  );
}

/** Returns the variables from which secrets and configs take their content. Compose reads them only when it needs them. */
export function secretVariables({ config, variables }: StackCompose): Record<string, string> {
  const sources = [...Object.values(config.secrets), ...Object.values(config.configs)];
  return filterKeys(variables, (name) => sources.some(({ environment }) => environment === name));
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
