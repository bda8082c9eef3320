import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { readIfThere } from '../common/read-if-there.js';

export interface Host {
  /** The folders with commands, in the format of PATH. */
  readonly path: string;
  readonly platform: NodeJS.Platform;
  readonly isRoot: boolean;
  /** Whether the system is Debian, Ubuntu or based on one of them, and has apt. */
  readonly isDebian: boolean;
  readonly hasSystemd: boolean;
  /** Where this toolkit installs programs for the user. */
  readonly cacheFolder: string;
}

/** Describes this machine. A plain `su` leaves folders such as /usr/sbin out of PATH, so `path` adds them. */
export function thisHost(): Host {
  const caches = process.env[process.platform === 'win32' ? 'LOCALAPPDATA' : 'XDG_CACHE_HOME'];
  return {
    path: [process.env['PATH'] ?? '', '/usr/local/sbin', '/usr/sbin', '/sbin'].join(delimiter),
    platform: process.platform,
    isRoot: process.getuid?.() === 0,
    isDebian: existsSync('/usr/bin/apt-get') && isDebian(readIfThere('/etc/os-release') ?? ''),
    hasSystemd: existsSync('/run/systemd/system'),
    cacheFolder: resolve(caches || join(homedir(), '.cache'), 'dqlite-reliability'),
  };
}

export function canInstall(host: Host): boolean {
  return host.isDebian && host.isRoot;
}

export function which(host: Host, command: string): string | undefined {
  const extensions = host.platform === 'win32' ? ['.exe', '.cmd', '.bat'] : [''];
  return host.path
    .split(delimiter)
    .filter((folder) => folder !== '')
    .flatMap((folder) => extensions.map((extension) => join(folder, command + extension)))
    .find(isExecutable);
}

export function isDebian(osRelease: string): boolean {
  return /^ID(_LIKE)?=.*\b(debian|ubuntu)\b/m.test(osRelease);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
