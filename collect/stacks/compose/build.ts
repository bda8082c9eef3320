import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { UserError } from '../../../src/common/errors.js';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { type Config, filterKeys, mapValues, type Service } from './config.js';
import { replaceImages } from './dockerfile.js';
import type { StackCompose } from './read.js';
import { lastLines, runCompose } from './run-compose.js';

/**
 * What one command has built. Docker 29 drops an image when its tag moves, and each build moves it, even a cached one. So no image is built
 * twice, and its tag is the name of the campaign, which no other command on this machine has.
 */
export interface Builds {
  readonly campaign: string;
  readonly done: Set<string>;
}

/** These would move tags of the user, write to the user's cache or registry, or give a build access to this machine. */
const LEFT_OUT = ['tags', 'cache_to', 'privileged', 'entitlements'];

/** Returns the name of the service that builds an image. */
export function builderOf({ services }: Config, image: string | undefined): string | undefined {
  const full = (name = '') => name.replace(/^(docker\.io\/)?(library\/)?/, '').replace(/:latest$/, '');
  return Object.keys(services).find(
    (one) => services[one]!.build && image && full(services[one]!.image) === full(image),
  );
}

/**
 * Returns a function that builds the image of a service, and returns its name. If it is built from the image of another service, that one
 * is built first, and takes the place of the user's own build of it.
 */
export function imageBuilder(
  compose: StackCompose,
  whole: Config,
  builds: Builds,
  say: (text: string) => void,
) {
  return async function build(name: string, dependents: readonly string[] = []): Promise<string> {
    if (dependents.includes(name))
      throw new UserError(
        `the images of ${dependents.join(' and ')} are built from each other: let one begin with another image`,
      );
    const service = whole.services[name]!;
    // a service that names its own image builds on what was pulled
    const baseOf = (image: string) => [builderOf(whole, image)].find((one) => one !== name);
    const bases = new Map<string, string>();
    withBases(service, baseOf, (base) => bases.set(base, '') && base);
    for (const base of bases.keys()) bases.set(base, await build(base, [...dependents, name]));
    const digest = createHash('sha256').update(
      JSON.stringify([service.build, service.platform, ...bases.values()]),
    );
    const image = `dqlite-reliability/stack-${digest.digest('hex').slice(0, 12)}:${builds.campaign}`;
    if (builds.done.has(image)) return image;
    say(`building the image of ${name}`);
    const changes = bases.size > 0 ? withBases(service, baseOf, (base) => bases.get(base)!) : {};
    await runBuild(compose, whole, name, image, changes);
    builds.done.add(image);
    return image;
  };
}

const dockerfileOf = ({ build }: Service) =>
  resolve(build!.context, String(build!['dockerfile'] ?? 'Dockerfile'));

interface Changes {
  readonly dockerfile?: string | undefined;
  readonly contexts?: Record<string, string> | undefined;
}

/** Returns the Dockerfile and the additional contexts of a service, with other images in place of those that services build. */
function withBases(
  service: Service,
  baseOf: (image: string) => string | undefined,
  imageOf: (base: string) => string,
): Changes {
  const { args = {}, dockerfile_inline, additional_contexts } = service.build!;
  const replace = (image: string) => {
    const base = baseOf(image);
    return base && imageOf(base);
  };
  // the Dockerfile of a context that is a URL is not on this machine
  const text = dockerfile_inline ?? readIfThere(dockerfileOf(service));
  return {
    dockerfile: text && replaceImages(text, args, replace),
    contexts:
      additional_contexts &&
      mapValues(additional_contexts, (source) => {
        const [, kind, name = ''] = /^(service:|docker-image:\/\/)(.+)/.exec(source ?? '') ?? [];
        const image = kind === 'service:' ? imageOf(name) : kind && replace(name);
        return image ? `docker-image://${image}` : source!;
      }),
  };
}

async function runBuild(compose: StackCompose, whole: Config, name: string, image: string, changes: Changes) {
  const service = whole.services[name]!;
  const build = filterKeys(service.build!, (key) => !LEFT_OUT.includes(key));
  const used = service.build!.secrets?.map(({ source }) => source) ?? [];
  const secrets = filterKeys(whole.secrets, (secret) => used.includes(secret));
  // the folder has no `.env`, by which the user's could send Compose to another engine
  const cwd = await mkdtemp(join(tmpdir(), 'dqlite-reliability-build-'));
  try {
    if (changes.dockerfile) {
      const [path, ignored] = [join(cwd, 'Dockerfile'), `${dockerfileOf(service)}.dockerignore`];
      await writeFile(path, changes.dockerfile);
      if (existsSync(ignored)) await copyFile(ignored, `${path}.dockerignore`);
      // no registry has the image of a base
      Object.assign(build, { dockerfile: path, dockerfile_inline: undefined, pull: undefined });
    }
    if (changes.contexts) build['additional_contexts'] = changes.contexts;
    const file = {
      services: { [name]: { image, build, platform: service.platform } },
      secrets: mapValues(secrets, ({ file, environment }) => ({ file, environment })),
    };
    const options = { cwd, file, env: secretVariables({ ...compose, config: whole }) };
    const { failed, all } = await runCompose(['-p', 'dqlite-reliability-stack', 'build'], options);
    if (failed)
      throw new UserError(
        `the image of ${name} could not be built from ${contextOf(compose, service)}:\n${compose.redact(lastLines(all, 15))}`,
      );
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

/** Names the source of a build without the folders of this machine, and without the user and password that a URL may have. */
export function contextOf({ stack }: StackCompose, service: Service): string {
  const { context } = service.build!;
  return isAbsolute(context) ? relative(dirname(stack.path), context) || '.' : basename(context);
}

/** Returns the variables from which secrets and configs take their content. Compose reads them only when it needs them. */
export function secretVariables({ config, variables }: StackCompose): Record<string, string> {
  const sources = [...Object.values(config.secrets), ...Object.values(config.configs)];
  return filterKeys(variables, (name) => sources.some(({ environment }) => environment === name));
}
