import { execa } from 'execa';
import type { TestProject } from 'vitest/node';
import { UserError } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';
import { describeKind, type Kind } from './kinds.js';
import { shareDatasets } from './shared-folders.js';

/** vitest calls this before any test starts: once for the whole run, and once for each kind of test that the run has. */
export default async function setUpTests(project: TestProject) {
  // in watch mode, shared datasets would outlive the code that made them
  if (project.isRootProject()) return project.vitest.config.watch ? undefined : shareDatasets();
  const kind = project.name as Kind;
  if (kind === 'unit') return undefined;
  await execa(process.execPath, [packagePath('src/bootstrap.mjs'), 'build'], { stdio: 'inherit' });
  const { needs } = describeKind(kind);
  if (needs) await install(needs);
  return undefined;
}

async function install(purpose: string): Promise<void> {
  const { setUp } = await import('../../setup/setup.js');
  const { buildImages, buildPrograms } = await import('./first-builds.js');
  try {
    await setUp(purpose);
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    throw new UserError(`${cause.message}\n\nTo run only the tests that need no set-up: npm run test:unit`, {
      cause,
    });
  }
  if (purpose === 'collect' || purpose === 'long') await buildImages();
  if (purpose === 'process' || purpose === 'long') await buildPrograms();
}
