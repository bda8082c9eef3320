// `node --import ./like-a-mac.mjs` makes the collector see a Mac: no /proc, no /sys, none of Linux's own programs, other hardware, and
// a clock that is 7 s ahead of the Docker engine's.
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

const CLOCK_AHEAD_MS = 7000;
const LINUX_PATH = /^\/(proc|sys)(\/|$)/;
const LINUX_PROGRAM =
  /(^|\/)(apt-get|flock|ip|iptables|mkswap|nsenter|setpriv|setsid|swapon|taskset|unshare)$/;
const FILE_FUNCTIONS = [
  'access',
  'exists',
  'lstat',
  'open',
  'readdir',
  'readFile',
  'readlink',
  'stat',
  'writeFile',
];

for (const name of FILE_FUNCTIONS) {
  hide(LINUX_PATH, fs, `${name}Sync`);
  hide(LINUX_PATH, fs.promises, name);
}
hide(LINUX_PROGRAM, childProcess, 'spawn');
hide(LINUX_PROGRAM, childProcess, 'spawnSync');
replacePlatform();
replaceHardware();
advanceClock();
syncBuiltinESMExports();

/**
 * Gives a function a path that does not exist, if its first argument matches.
 * @param {RegExp} pattern
 * @param {object} owner
 * @param {string} name
 */
function hide(pattern, owner, name) {
  const original = Reflect.get(owner, name);
  if (!original) return;
  /** @type {(path: unknown, ...rest: unknown[]) => unknown} */
  const replacement = (path, ...rest) =>
    original(pattern.test(String(path)) ? `/not-on-a-mac/${path}` : path, ...rest);
  Reflect.set(owner, name, replacement);
}

/** Node and the packages still see the real platform, because they choose their binaries by it. */
function replacePlatform() {
  const { platform } = process;
  const toolkit = new URL('../../../dist/', import.meta.url).href;
  Object.defineProperty(process, 'platform', {
    get() {
      const caller = new Error().stack?.split('\n')[2] ?? '';
      return caller.includes(toolkit) ? 'darwin' : platform;
    },
  });
}

function replaceHardware() {
  const times = { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 };
  const cpus = Array.from({ length: 11 }, () => ({ model: 'Apple M3 Pro', speed: 2400, times }));
  Object.assign(os, {
    hostname: () => 'laptop',
    release: () => '24.1.0',
    cpus: () => cpus,
    availableParallelism: () => cpus.length,
    totalmem: () => 18 * 2 ** 30,
    // macOS does not count its caches as free
    freemem: () => 100 * 2 ** 20,
  });
}

function advanceClock() {
  const { now } = Date;
  Date.now = () => now() + CLOCK_AHEAD_MS;
  globalThis.Date = new Proxy(Date, {
    construct: (target, args, subclass) =>
      Reflect.construct(target, args.length > 0 ? args : [Date.now()], subclass),
  });
  Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + CLOCK_AHEAD_MS });
}
