import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { cgroupVersion } from './cgroup.js';

/** Returns the device number (major:minor) of the whole disk that holds a path, because a partition cannot be limited on its own. */
function diskOf(path: string): string {
  const { dev } = statSync(path);
  const major = (dev >> 8) & 0xfff;
  const minor = (dev & 0xff) | ((dev >> 12) & 0xfff00);
  const folder = `/sys/dev/block/${major}:${minor}`;
  if (!existsSync(`${folder}/partition`)) return `${major}:${minor}`;
  return readFileSync(`${folder}/../dev`, 'utf8').trim();
}

/** Returns the disk to which a node writes: its own, if it has one, and else that of `folder`. */
export function diskOfNode(volume: { device: string } | undefined, folder: string): string {
  if (!volume) return diskOf(folder);
  return readFileSync(`/sys/block/${basename(volume.device)}/dev`, 'utf8').trim();
}

/** Returns the write limit of the cgroup in `folder` for one disk, in bytes per second; null if there is none. */
export function diskLimitIn(folder: string, disk: string): number | null {
  const file = cgroupVersion === 2 ? 'io.max' : 'blkio.throttle.write_bps_device';
  const limits = readFileSync(`${folder}/${file}`, 'utf8');
  const limit = new RegExp(`^${disk} (?:.*wbps=)?(\\d+)`, 'm').exec(limits);
  return limit && Number(limit[1]);
}

export function whyNoDiskLimit(path: string): string | undefined {
  const folder = cgroupVersion === 2 ? '/sys/fs/cgroup' : '/sys/fs/cgroup/blkio';
  if (!existsSync(folder)) return `disks cannot be limited here, because ${folder} does not exist`;
  if (cgroupVersion === 1 && !existsSync(`${folder}/blkio.throttle.write_bps_device`)) {
    return 'disks cannot be limited here, because the control groups have no blkio.throttle';
  }
  if (cgroupVersion === 2 && !/\bio\b/.test(readFileSync(`${folder}/cgroup.controllers`, 'utf8'))) {
    return 'disks cannot be limited here, because the control groups have no controller io';
  }
  if (!existsSync(path))
    return `the disk of ${path} cannot be found, because this user may not enter the folder above it`;
  if (!existsSync(`/sys/dev/block/${diskOf(path)}`)) {
    return `the file system of ${path} (${diskOf(path)}) has no disk device of its own, as with tmpfs or overlay: move this folder to a disk`;
  }
  return undefined;
}
