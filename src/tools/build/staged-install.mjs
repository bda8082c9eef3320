// `npm ci` empties node_modules before it downloads anything. So it runs in another folder, and only a complete result is moved into place.
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { fail, root, say } from './checkout.mjs';

/** npm writes this at the end of an installation. */
export const NPM_STAMP = 'node_modules/.package-lock.json';
const MODULES = join(root, 'node_modules');
const STAGING = join(root, 'dist/.install');
/** A complete installation that has not yet replaced node_modules. */
const PENDING = join(root, 'dist/.pending-modules');

/**
 * Replaces node_modules with the locked versions of what `manifest` needs.
 * @param {object} manifest stands in for package.json
 * @param {{ path: string, text: string }} stamp a file that appears together with the packages
 * @param {string[]} flags for `npm ci`
 */
export function replacePackages(manifest, stamp, flags = []) {
  const folder = createStagingProject(manifest);
  if (!npmCi(folder, flags)) {
    remove(folder);
    fail('npm ci failed, so node_modules was left unchanged. Fix the error above, and run the command again');
  }
  redirectJunctions(folder);
  writeFileSync(join(folder, stamp.path), stamp.text);
  renameSync(join(folder, 'node_modules'), PENDING);
  finishPendingInstall();
}

export function hasPendingInstall() {
  return existsSync(PENDING);
}

/** Can be repeated after an interruption at any point, and needs no network. */
export function finishPendingInstall() {
  if (!hasPendingInstall()) return;
  try {
    movePendingIntoPlace();
  } catch (error) {
    fail(
      `cannot replace ${MODULES}: ${/** @type {Error} */ (error).message}\nCheck that you can write to it and that no program, such as Jupyter, is using it. Then run the command again`,
    );
  }
  discardPendingInstall();
}

export function discardPendingInstall() {
  remove(STAGING);
  if (!hasPendingInstall()) return;
  renameSync(PENDING, STAGING); // a partly deleted folder must not count as pending
  remove(STAGING);
}

function movePendingIntoPlace() {
  try {
    remove(MODULES);
    renameSync(PENDING, MODULES);
  } catch {
    // in a container, node_modules or dist may be a volume
    mkdirSync(MODULES, { recursive: true });
    for (const name of readdirSync(MODULES)) remove(join(MODULES, name));
    cpSync(PENDING, MODULES, { recursive: true, verbatimSymlinks: true });
  }
}

/** @param {object} manifest */
function createStagingProject(manifest) {
  // npm outlives an interrupted command. If its folder were removed now, it would discard cache entries that the next npm is reading
  mkdirSync(STAGING, { recursive: true });
  const folder = mkdtempSync(join(STAGING, 'project-'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  for (const path of ['package-lock.json', '.npmrc', ...localPackages().map(({ source }) => source)])
    if (existsSync(join(root, path)))
      cpSync(join(root, path), join(folder, path), { recursive: true, dereference: true });
  return folder;
}

/** The `file:` dependencies. Paths are relative to the project. */
function localPackages() {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
  return Object.entries(packages).flatMap(([path, { link, resolved }]) =>
    link ? [{ path, source: String(resolved) }] : [],
  );
}

/**
 * On Windows, npm links local packages by absolute paths, which lead into the staging folder.
 * @param {string} folder
 */
function redirectJunctions(folder) {
  for (const { path, source } of localPackages()) {
    const link = join(folder, path);
    if (!existsSync(link) || !isAbsolute(readlinkSync(link))) continue;
    unlinkSync(link);
    symlinkSync(join(root, source), link, 'junction');
  }
}

/** @param {string} path */
function remove(path) {
  rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

/**
 * Returns whether it succeeded.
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
  return status === 0 && existsSync(join(cwd, NPM_STAMP));
}
