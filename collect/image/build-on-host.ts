import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../../src/common/errors.js';
import { packagePath } from '../../src/common/paths.js';
import type { OwnBuild } from '../model/runtime.js';
import { buildLogTail, CLIENT_FOLDER, hashClientSources, type ImageTarget } from './build.js';
import { packUnchangedBuild } from './own-build.js';

/** Builds a program and returns its path. An earlier build is reused if the sources and the `version` of Debian's packages are the same. */
export async function buildOnHost(program: ImageTarget, version: string, say: (text: string) => void) {
  const isClient = program === 'client';
  const script = isClient
    ? join(CLIENT_FOLDER, 'build.sh')
    : packagePath('collect', 'image', 'build-2022.sh');
  const sources = isClient ? await hashClientSources() : await readFile(script, 'utf8');
  const sourceHash = createHash('sha256').update(sources).update(version).digest('hex').slice(0, 16);
  const advice =
    'choose scenarios with the workload kvreadwrite, which needs no build, or install what the build needs: npm run setup -- --for process';
  const label = `the program ${program}`;
  return buildCached(`${program}-${sourceHash}`, label, advice, say, (out, folder) => {
    const env = { GOPATH: join(folder, 'go'), GOCACHE: join(folder, 'cache'), GOTMPDIR: folder };
    return execa('sh', [script, out], { env, reject: false, all: true });
  });
}

/** Builds the user's own dqlite. Returns the `env` with which programs load it, and its version in the format of dpkg-query. */
export async function buildLibraryOnHost(userBuild: OwnBuild, say: (text: string) => void) {
  const advice =
    'packages may be missing: apt-get install autoconf automake libtool make gcc libc6-dev pkg-config libuv1-dev liblz4-dev libsqlite3-dev';
  const label = `the dqlite in ${userBuild.path}`;
  const name = `dqlite-${userBuild.content}`; // `content` is a digest of the build's files
  const cachedPath = await buildCached(name, label, advice, say, async (out, folder) => {
    await execa('tar', ['-x', '-C', folder], { input: await packUnchangedBuild(userBuild) });
    const args = [join(folder, 'build-dqlite.sh'), join(folder, 'source'), out];
    return execa('sh', args, { reject: false, all: true });
  });
  // search for the library, because its folder depends on the architecture
  const library = readdirSync(cachedPath, { recursive: true, encoding: 'utf8' }).find(
    (file) => basename(file) === 'libdqlite.so.0',
  );
  const env = { LD_LIBRARY_PATH: join(cachedPath, dirname(library!)) };
  return { env, packageVersion: (await execa(join(cachedPath, 'usr', 'bin', 'own-dqlite'), { env })).stdout };
}

/** Returns the path of `name` in the user's cache. If it is missing, `build` must write it to `out`, and can use a temporary `folder`. */
async function buildCached(
  name: string,
  label: string,
  advice: string,
  say: (text: string) => void,
  build: (out: string, folder: string) => Promise<{ failed: boolean; all?: string }>,
): Promise<string> {
  const cache = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'dqlite-reliability');
  const cachedPath = join(cache, name);
  if (existsSync(cachedPath)) return cachedPath;
  say(`building ${label}, which takes half a minute, but only once …`);
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(tmpdir(), 'dqlite-reliability-build-'));
  const temporaryPath = `${cachedPath}.${process.pid}.tmp`;
  try {
    const { failed, all = '' } = await build(temporaryPath, folder);
    if (failed) throw new UserError(`${label} could not be built:\n${buildLogTail(all)}\n${advice}`);
    await chmod(temporaryPath, 0o755);
    // the rename fails if another campaign has finished the same build meanwhile. In that case, the other build is used
    await rename(temporaryPath, cachedPath).catch((error) => {
      if (!existsSync(cachedPath)) throw error;
    });
    return cachedPath;
  } finally {
    await rm(temporaryPath, { recursive: true, force: true });
    await rm(folder, { recursive: true, force: true });
  }
}
