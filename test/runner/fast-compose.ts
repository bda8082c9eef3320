// Compose 1, which Debian 12 has, takes a second to start, and the tests start Compose hundreds of times.

import { chmod, mkdtempDisposable } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { DISK_FOLDER } from '../../collect/disks/host-disks.js';
import { findCompose } from '../../collect/docker/compose-command.js';
import { print } from '../../src/cli/terminal.js';
import { UserError } from '../../src/common/errors.js';
import { run } from '../../src/setup/command.js';
import { thisHost } from '../../src/setup/host.js';

const FROM_CONDA_FORGE = ['--override-channels', '--channel', 'conda-forge', 'docker-compose=5'];

/**
 * If this machine has Compose 1, installs Compose 5 for the time of some work, and passes it a PATH that finds that one first. The work
 * gets the usual PATH otherwise, also if the installation fails.
 */
export async function withFastCompose<T>(work: (path: string) => Promise<T>): Promise<T> {
  const usualPath = process.env['PATH'] ?? '';
  if (!(await findCompose()).version.startsWith('1.')) return work(usualPath);
  await using folder = await mkdtempDisposable(join(DISK_FOLDER, 'compose-'));
  await chmod(folder.path, 0o755); // some tests run as another user
  const prefix = join(folder.path, 'compose');
  try {
    await run(thisHost(), 'micromamba', ['create', '--yes', '--prefix', prefix, ...FROM_CONDA_FORGE]);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    print(`All tests run with Compose 1, and so take longer:\n${error.message}\n`);
    return await work(usualPath);
  }
  return await work([join(prefix, 'bin'), usualPath].join(delimiter));
}
