import { execa } from 'execa';
import type { TestProject } from 'vitest/node';
import { packagePath } from '../../src/common/paths.js';
import { shareDatasets } from '../helpers/data/shared-folders.js';
import { installFor } from './install.js';
import { describeKind, hasContainers, type Kind } from './kinds.js';

/** vitest calls this before any test starts: once for the whole run, and once for each kind of test that the run has. */
export default async function setUpTests(project: TestProject) {
  // in watch mode, shared datasets would outlive the code that made them
  if (project.isRootProject()) return project.vitest.config.watch ? undefined : shareDatasets();
  const kind = project.name as Kind;
  if (kind === 'unit') return undefined;
  await execa(process.execPath, [packagePath('src/bootstrap.mjs'), 'build'], { stdio: 'inherit' });
  await installFor(kind);
  if (hasContainers(kind)) await (await import('../helpers/clusters/first-builds.js')).buildImages();
  const { needs = [] } = describeKind(kind);
  if (needs.includes('process') || needs.includes('long'))
    await (await import('../helpers/clusters/first-builds.js')).buildPrograms();
  return undefined;
}
