// Installs the npm packages and builds the project if necessary, and then runs the command of an npm script.
// It is plain JavaScript that only needs Node, because it runs before anything is installed.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { addedFigures, build, buildForDrawing, isBuilt, isBuiltForDrawing } from './build.mjs';
import { fail, root, say } from './checkout.mjs';
import {
  installForDrawing,
  installPackages,
  isInstalled,
  isInstalledForDrawing,
  lacksDevelopmentTools,
  markInstalled,
} from './install.mjs';
import { finishPendingInstall, hasPendingInstall } from './staged-install.mjs';

const [command = '', ...args] = process.argv.slice(2);
if (command === 'prepare') {
  await withBuildLock(() => {
    markInstalled();
    return build();
  });
} else {
  const isReady = onlyDraws() ? isInstalledForDrawing() && isBuiltForDrawing() : isInstalled() && isBuilt();
  if (!isReady || hasPendingInstall()) await withBuildLock(installAndBuild);
  const program = ['test', 'bench', 'readme'].includes(command) ? 'tools' : 'cli';
  if (command !== 'build') await import(pathToFileURL(join(root, `dist/src/${program}/main.js`)).href);
}

/** Whether the packages for drawing are enough. A user's own figure may need data frames, and the compiler's messages. */
function onlyDraws() {
  const mayRunOwnCode = args.some((arg) => /^--(paper|watch)\b|\.[cm]?[jt]sx?$/.test(arg));
  return command === 'figures' && !mayRunOwnCode && lacksDevelopmentTools() && addedFigures().length === 0;
}

async function installAndBuild() {
  finishPendingInstall();
  if (onlyDraws()) {
    installForDrawing();
    await buildForDrawing();
  } else {
    installPackages();
    await build();
  }
}

/**
 * Does `work` while no other command installs or builds. Two commands may start at once, for example in a new clone.
 * @param {() => Promise<void>} work
 */
async function withBuildLock(work) {
  const lock = join(root, 'dist/.lock');
  mkdirSync(dirname(lock), { recursive: true });
  for (let tries = 1; !tryLock(lock); tries++) {
    // only the second failure is announced, because the first try may just have removed a stale lock
    if (tries === 2) say('waiting for another command that installs or builds …');
    await sleep(300);
  }
  await work();
  rmSync(lock);
}

/**
 * Returns whether it got the lock. Removes a stale lock, whose process has ended, so that the next try succeeds.
 * @param {string} lock
 */
function tryLock(lock) {
  try {
    writeFileSync(lock, `${processIdentity(process.pid)}`, { flag: 'wx' });
    return true;
  } catch (error) {
    if (codeOf(error) !== 'EEXIST') {
      if (codeOf(error) === 'EACCES')
        fail(
          `${dirname(lock)} belongs to another user, probably due to sudo: type sudo chown -R "$USER" ${root}`,
        );
      rmSync(lock, { force: true }); // a full disk leaves an empty lock, for which other commands would wait forever
      throw error;
    }
  }
  try {
    const holder = readFileSync(lock, 'utf8');
    if (holder && holder !== processIdentity(Number.parseInt(holder, 10))) rmSync(lock, { force: true });
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error; // ENOENT means that the lock was released meanwhile
  }
  return false;
}

/**
 * Identifies a process by its PID and, on Linux, its start time, because PIDs are reused. Undefined if the process has ended.
 * @param {number} pid
 */
function processIdentity(pid) {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (codeOf(error) === 'ESRCH') return undefined;
  }
  const stat = `/proc/${pid}/stat`;
  return existsSync(stat) ? `${pid} ${readFileSync(stat, 'utf8').split(' ').at(21)}` : `${pid}`;
}

/** @param {unknown} error */
function codeOf(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code;
}
