import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../../src/common/errors.js';
import { packagePath } from '../../src/common/paths.js';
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

/** @throws UserError if a folder has no dqlite */
export async function readOwnBuilds(folders: Readonly<Record<string, string>> = {}) {
  const builds: Record<string, OwnBuild> = {};
  for (const [name, folder] of Object.entries(folders)) builds[name] = await readOwnBuild(folder);
  return builds;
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
  // the tar of macOS lacks these options
  const gnuTar = process.platform === 'darwin' ? 'gtar' : 'tar';
  const { stdout } = await execa(gnuTar, args, { encoding: 'buffer' }).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
    throw new UserError(
      `your own build needs GNU tar, but ${gnuTar} was not found. On macOS: brew install gnu-tar`,
    );
  });
  return Buffer.from(stdout);
}

const digestOf = (tar: Buffer) => createHash('sha256').update(tar).digest('hex').slice(0, 16);
