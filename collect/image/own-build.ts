import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../../src/common/errors.js';
import { packagePath } from '../../src/common/paths.js';
import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { OwnBuild } from '../model/runtime.js';

export async function readOwnBuild(folder: string): Promise<OwnBuild> {
  const path = resolve(folder);
  const names = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(path) : [];
  if (!names.some((name) => name === 'configure.ac' || name.endsWith('.deb'))) {
    throw new UserError(
      `your own build: expected a source tree of dqlite (with configure.ac) or a folder with its Debian packages, received ${folder}`,
    );
  }
  return { path, content: digestOf(await packFolder(path)) };
}

/** @throws UserError if a folder has no dqlite, or if the runtime is `hosts`, which supports only Debian's releases */
export async function readOwnBuilds(folders: Readonly<Record<string, string>> = {}, runtime: RuntimeName) {
  const builds: Record<string, OwnBuild> = {};
  for (const [name, folder] of Object.entries(folders)) builds[name] = await readOwnBuild(folder);
  if (runtime !== 'hosts' || Object.keys(builds).length === 0) return builds;
  throw new UserError('--build: expected --runtime compose or process, received hosts');
}

/** Packs what a build needs as a tar. @throws UserError if the files have changed since the plan was made */
export async function packUnchangedBuild({ path, content }: OwnBuild): Promise<Buffer> {
  const tar = await packFolder(path);
  if (digestOf(tar) === content) return tar;
  throw new UserError(
    `${path} has changed since the campaign was planned: restore its files, or start a new campaign with another --out`,
  );
}

/** Packs a folder as a tar, without version control files and build output. Equal files with equal modes give an identical tar. */
async function packFolder(path: string): Promise<Buffer> {
  const buildOutput = ['*.o', '*.lo', '*.la', '.libs', '.deps', 'autom4te.cache'];
  const excludes = buildOutput.map((name) => `--exclude=${name}`);
  const reproducibleArgs = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner'];
  const sources = ['--transform=s,^\\.,source,S', '-C', path, '.'];
  const script = ['-C', packagePath('collect', 'image'), 'build-dqlite.sh', 'own.Dockerfile'];
  const args = ['-c', '--exclude-vcs', ...excludes, ...reproducibleArgs, ...sources, ...script];
  return Buffer.from((await execa('tar', args, { encoding: 'buffer' })).stdout);
}

const digestOf = (tar: Buffer) => createHash('sha256').update(tar).digest('hex').slice(0, 16);
