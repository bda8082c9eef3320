import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { DISK_FOLDER } from '../../collect/disks/host-disks.js';
import { UserError } from '../../src/common/errors.js';
import { packageRoot } from '../../src/common/paths.js';

const NOBODY = 65_534;

/** Who runs a program, and in which checkout: options of execa. */
export interface Runner {
  readonly cwd: string;
  readonly uid?: number;
  readonly gid?: number;
  readonly env?: Record<string, string | undefined>;
}

/**
 * Does some work as a user whose only right is to use Docker, which is all that users need. Root takes the place of `nobody`, in a copy of
 * the checkout, because `nobody` may not even be able to read it.
 */
export async function asDockerUser<T>(work: (runner: Runner) => Promise<T>): Promise<T> {
  if (process.getuid?.() !== 0) return work({ cwd: packageRoot });
  const { stdout: group } = await execa('getent', ['group', 'docker'], { reject: false });
  const gid = Number(group.split(':')[2]);
  if (!gid)
    throw new UserError('these tests run as a user in the group docker: add that group, and restart Docker');
  const home = await mkdtemp(join(DISK_FOLDER, 'docker-user-'));
  try {
    const cwd = await mkdtemp(join(home, 'checkout-'));
    const names = (await readdir(packageRoot)).filter((name) => name !== '.git');
    await execa('cp', ['-a', ...names, cwd], { cwd: packageRoot });
    await execa('chown', ['-R', '-h', `${NOBODY}:${gid}`, home]);
    return await work({ cwd, uid: NOBODY, gid, env: await environmentAt(home) });
  } finally {
    await rm(home, { recursive: true, force: true });
  }
}

/** npm hands the paths of root's files to its scripts. The examples still install their packages from root's registry. */
async function environmentAt(home: string): Promise<Runner['env']> {
  const { stdout: registry } = await execa('npm', ['config', 'get', 'registry']);
  const ofRoot = Object.keys(process.env).filter((name) =>
    /^(npm_config_(cache|userconfig)|XDG_.*|SUDO_.*)$/i.test(name),
  );
  return {
    ...Object.fromEntries(ofRoot.map((name) => [name, undefined])),
    HOME: home,
    npm_config_registry: registry,
  };
}
