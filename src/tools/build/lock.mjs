// Lets only one command install or build at a time. Two may start at once, for example in a new clone.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fail, root, say } from './checkout.mjs';

/** The file contains the identity of the process that holds the lock. */
const LOCK_FILE = join(root, 'dist/.lock');
const RETRY_MS = 300;

/** The index of a process's start time in /proc/PID/stat. */
const START_TIME_FIELD = 21;

/** @param {() => Promise<void>} work */
export async function withBuildLock(work) {
  await waitForLock();
  await work();
  rmSync(LOCK_FILE);
}

async function waitForLock() {
  mkdirSync(dirname(LOCK_FILE), { recursive: true });
  for (let attempt = 1; !tryLock(); attempt++) {
    removeLockIfStale();
    // The first attempt may only have found a stale lock, so the message waits for the second.
    if (attempt === 2) say('waiting for another command that installs or builds …');
    await sleep(RETRY_MS);
  }
}

/** Returns whether this process got the lock. */
function tryLock() {
  try {
    writeFileSync(LOCK_FILE, `${processIdentity(process.pid)}`, { flag: 'wx' });
    return true;
  } catch (error) {
    if (errorCode(error) === 'EEXIST') return false;
    if (errorCode(error) === 'EACCES') {
      const folder = dirname(LOCK_FILE);
      fail(`${folder} belongs to another user, probably due to sudo: type sudo chown -R "$USER" ${root}`);
    }
    // A full disk leaves an empty lock file, for which other commands would wait forever.
    rmSync(LOCK_FILE, { force: true });
    throw error;
  }
}

/** A lock is stale if the process that holds it has ended. */
function removeLockIfStale() {
  try {
    const holder = readFileSync(LOCK_FILE, 'utf8');
    if (holder === '') return; // the holder is still writing the file
    const pid = Number.parseInt(holder, 10);
    if (holder !== processIdentity(pid)) rmSync(LOCK_FILE, { force: true });
  } catch (error) {
    if (errorCode(error) !== 'ENOENT') throw error; // ENOENT means that the lock was released meanwhile
  }
}

/**
 * Identifies a process by its PID and, on Linux, its start time, because PIDs are reused.
 * @param {number} pid
 * @returns {string | undefined} undefined if the process has ended
 */
function processIdentity(pid) {
  try {
    process.kill(pid, 0); // signal 0 only checks that the process exists
  } catch (error) {
    if (errorCode(error) === 'ESRCH') return undefined;
  }
  const statFile = `/proc/${pid}/stat`;
  if (!existsSync(statFile)) return `${pid}`;
  const startTime = readFileSync(statFile, 'utf8').split(' ').at(START_TIME_FIELD);
  return `${pid} ${startTime}`;
}

/** @param {unknown} error */
function errorCode(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code;
}
