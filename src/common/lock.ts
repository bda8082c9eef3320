import { existsSync, linkSync, readFileSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';
import { makeParent } from './make-parent.js';

/** Takes a lock, and returns a function that releases it. The lock is a file that names its holder, and is stale once that process ends. */
export function takeLock(path: string, busyError: (holder: number) => Error): () => void {
  makeParent(path);
  while (!tryCreate(path)) {
    const holder = holderOf(path);
    if (holder !== undefined && isAlive(holder)) throw busyError(Number.parseInt(holder, 10));
    // Only one process at a time may remove a stale lock. Otherwise, a slower process could remove the new lock of a faster process.
    const release = takeLock(`${path}.takeover`, busyError);
    try {
      const currentHolder = holderOf(path);
      if (currentHolder !== undefined && !isAlive(currentHolder)) unlinkSync(path);
    } finally {
      release();
    }
  }
  return () => rmSync(path, { force: true });
}

/** Creates the lock file atomically, so that a killed process leaves no empty one. Returns false if the file already exists. */
function tryCreate(path: string): boolean {
  const temporary = `${path}.${process.pid}`;
  const holder = processIdentity(process.pid) ?? '';
  writeFileSync(temporary, holder);
  try {
    try {
      linkSync(temporary, path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw error;
      // falls back to a write that is not atomic, because FAT and exFAT, as on USB sticks, have no hard links
      writeFileSync(path, holder, { flag: 'wx' });
    }
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    return false;
  } finally {
    rmSync(temporary, { force: true });
  }
}

function holderOf(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

export function isAlive(holder: string): boolean {
  return holder !== '' && holder === processIdentity(Number.parseInt(holder, 10));
}

/** Identifies a process by PID, start time and boot id, because PIDs are reused. Without /proc, as on macOS, the PID must do. Returns undefined if it has ended. */
export function processIdentity(pid: number): string | undefined {
  try {
    if (!existsSync('/proc/self')) return process.kill(pid, 0) && String(pid);
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    const [state = '', ...fields] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
    return /[ZX]/.test(state) ? undefined : `${pid} ${fields[18]} ${boot}`;
  } catch {
    return undefined;
  }
}
