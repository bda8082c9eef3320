// Installs the npm packages of a checkout: all of them, or only those that draw figures.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fail, hasStamp, root, say } from './checkout.mjs';

const STAMP = 'node_modules/.dqlite-reliability';
const DRAWING_STAMP = `${STAMP}-for-drawing`;

/** Whether the installed packages are those of the lock file. */
export function isInstalled() {
  return hasStamp(STAMP, hashOfLock());
}

export function installPackages() {
  if (isInstalled()) return;
  npmCi(root, []);
  markInstalled();
}

export function markInstalled() {
  rmSync(join(root, DRAWING_STAMP), { force: true });
  writeFileSync(join(root, STAMP), hashOfLock());
}

/** Whether the checkout has no packages, or only those for drawing. A full installation is never replaced by a smaller one. */
export function lacksDevelopmentTools() {
  return !existsSync(join(root, 'node_modules')) || existsSync(join(root, DRAWING_STAMP));
}

export function isInstalledForDrawing() {
  return hasStamp(DRAWING_STAMP, hashOfLock());
}

/** npm cannot install a chosen part of a project. But beside a shorter package.json, it takes only those packages from the lock file. */
export function installForDrawing() {
  if (isInstalledForDrawing()) return;
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const { tslab: _kernel, ...needed } = dependencies;
  for (const bundled of ['fonteditor-core', 'zod']) needed[bundled] = devDependencies[bundled];
  const folder = join(root, 'dist/.install');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: needed }));
  for (const file of ['package-lock.json', '.npmrc'])
    if (existsSync(join(root, file))) copyFileSync(join(root, file), join(folder, file));
  npmCi(folder, ['--ignore-scripts']);
  writeFileSync(join(folder, DRAWING_STAMP), hashOfLock());
  rmSync(join(root, 'node_modules'), { recursive: true, force: true });
  renameSync(join(folder, 'node_modules'), join(root, 'node_modules'));
  rmSync(folder, { recursive: true });
}

/**
 * @param {string} cwd
 * @param {string[]} flags
 */
function npmCi(cwd, flags) {
  say('installing npm packages …');
  // The npm that started this script hands its own flags, such as --global or --omit=dev, down to `npm ci` in environment variables.
  // Cancel those that would keep the packages from being installed here.
  const overrides = ['--no-global', '--no-dry-run', '--include=dev'];
  const quietFlags = ['--no-audit', '--no-fund', '--loglevel=error'];
  const { status } = spawnSync(['npm', 'ci', ...overrides, ...quietFlags, ...flags].join(' '), {
    shell: true, // on Windows, npm is a batch file
    cwd,
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) fail('npm ci failed: see its message above');
}

function hashOfLock() {
  const lock = readFileSync(join(root, 'package-lock.json'));
  return createHash('sha256').update(lock).digest('hex');
}
