// Installs the npm packages of a checkout: all of them, or only those that draw figures.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasStamp, root } from './checkout.mjs';
import { discardPendingInstall, NPM_STAMP, replacePackages } from './staged-install.mjs';

// A stamp is a file that marks a finished installation. It contains the hash of package-lock.json.
const FULL_STAMP = 'node_modules/.dqlite-reliability';
const DRAWING_STAMP = `${FULL_STAMP}-for-drawing`;

/** Drawing needs these too. They are development dependencies because the build bundles them. */
const BUNDLED_PACKAGES = ['fonteditor-core', 'zod'];

/** The kernel, and the types that cells need. */
const NOTEBOOK_PACKAGES = ['tslab', '@types/node'];

/** Installs all packages, unless they are up to date. */
export function installPackages() {
  if (isInstalled()) return;
  const manifest = readManifest();
  manifest.scripts = {}; // the script `prepare` would look for the sources in the staging folder
  replacePackages(manifest, { path: FULL_STAMP, text: lockFileHash() });
}

/**
 * Installs only the packages that draw figures. npm has no option for a part of a project, but with a shorter
 * package.json, it takes only the listed packages from the lock file.
 */
export function installForDrawing() {
  if (isInstalledForDrawing()) return;
  const { dependencies, devDependencies } = readManifest();
  for (const name of NOTEBOOK_PACKAGES) delete dependencies[name];
  for (const name of BUNDLED_PACKAGES) dependencies[name] = devDependencies[name];
  const stamp = { path: DRAWING_STAMP, text: lockFileHash() };
  replacePackages({ dependencies }, stamp, ['--ignore-scripts']);
}

/** Accepts the packages that the user has installed with npm. */
export function markInstalled() {
  discardPendingInstall();
  rmSync(join(root, DRAWING_STAMP), { force: true });
  writeFileSync(join(root, FULL_STAMP), lockFileHash());
}

/** Whether the installed packages are those of the lock file. */
export function isInstalled() {
  return hasStamp(FULL_STAMP, lockFileHash());
}

export function isInstalledForDrawing() {
  return hasStamp(DRAWING_STAMP, lockFileHash());
}

/**
 * Whether the checkout has no packages, or only those for drawing. It is false even for an outdated full
 * installation, which must never be replaced by a smaller one.
 */
export function lacksDevelopmentTools() {
  const hasPackages = [FULL_STAMP, NPM_STAMP].some((stamp) => existsSync(join(root, stamp)));
  return !hasPackages || existsSync(join(root, DRAWING_STAMP));
}

function readManifest() {
  return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
}

function lockFileHash() {
  const lock = readFileSync(join(root, 'package-lock.json'));
  return createHash('sha256').update(lock).digest('hex');
}
