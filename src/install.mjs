// Installs the npm packages of a checkout: all of them, or only those that draw figures.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasStamp, root } from './checkout.mjs';
import { discardPendingInstall, NPM_STAMP, replacePackages } from './staged-install.mjs';

const STAMP = 'node_modules/.dqlite-reliability';
const DRAWING_STAMP = `${STAMP}-for-drawing`;

/** Whether the installed packages are those of the lock file. */
export function isInstalled() {
  return hasStamp(STAMP, hashOfLock());
}

export function installPackages() {
  if (isInstalled()) return;
  // the script `prepare` would look for the sources in the staging folder
  replacePackages({ ...readManifest(), scripts: {} }, { path: STAMP, text: hashOfLock() });
}

/** Accepts the packages that the user has installed with npm. */
export function markInstalled() {
  discardPendingInstall();
  rmSync(join(root, DRAWING_STAMP), { force: true });
  writeFileSync(join(root, STAMP), hashOfLock());
}

/** Whether the checkout has no packages, or only those for drawing. A full installation is never replaced by a smaller one. */
export function lacksDevelopmentTools() {
  const hasPackages = [STAMP, NPM_STAMP].some((stamp) => existsSync(join(root, stamp)));
  return !hasPackages || existsSync(join(root, DRAWING_STAMP));
}

export function isInstalledForDrawing() {
  return hasStamp(DRAWING_STAMP, hashOfLock());
}

/** npm cannot install a chosen part of a project. But beside a shorter package.json, it takes only those packages from the lock file. */
export function installForDrawing() {
  if (isInstalledForDrawing()) return;
  const { dependencies, devDependencies } = readManifest();
  const { tslab: _kernel, ...needed } = dependencies;
  for (const bundled of ['fonteditor-core', 'zod']) needed[bundled] = devDependencies[bundled];
  replacePackages({ dependencies: needed }, { path: DRAWING_STAMP, text: hashOfLock() }, [
    '--ignore-scripts',
  ]);
}

function readManifest() {
  return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
}

function hashOfLock() {
  const lock = readFileSync(join(root, 'package-lock.json'));
  return createHash('sha256').update(lock).digest('hex');
}
