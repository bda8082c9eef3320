import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { readIfThere } from '../../src/common/read-if-there.js';
import { cgroupVersion, type ReadFile } from './cgroup.js';

/** Returns the device number (major:minor) of the disk that holds a path. */
export function diskOf(path: string): string {
  const { dev } = statSync(path);
  const major = (dev >> 8) & 0xfff;
  const minor = (dev & 0xff) | ((dev >> 12) & 0xfff00);
  return wholeDisk(`${major}:${minor}`, readIfThere);
}

/** From within a container, returns the disk of the engine's files. The container's /etc/hostname is one of them. */
export function diskOfOwnContainer(read: ReadFile): string {
  const [, device = ''] =
    /^\d+ \d+ (\d+:\d+) \S+ \/etc\/hostname /m.exec(read('/proc/self/mountinfo') ?? '') ?? [];
  return wholeDisk(device, read);
}

/** A partition cannot be limited on its own. */
function wholeDisk(device: string, read: ReadFile): string {
  const folder = `/sys/dev/block/${device}`;
  if (read(`${folder}/partition`) === undefined) return device;
  return read(`${folder}/../dev`)?.trim() ?? device;
}

export function diskOfVolume({ device }: { device: string }, read: ReadFile = readIfThere): string {
  return read(`/sys/block/${basename(device)}/dev`)?.trim() ?? device;
}

/** Returns the disk to which a node writes: its own, if it has one, and else that of `folder`. */
export function diskOfNode(volume: { device: string } | undefined, folder: string): string {
  return volume ? diskOfVolume(volume) : diskOf(folder);
}

/** Returns undefined for a device number that is of no disk, as that of Btrfs, ZFS or tmpfs. */
export function ifBlockDevice(disk: string, read: ReadFile = readIfThere): string | undefined {
  return read(`/sys/dev/block/${disk}/dev`) === undefined ? undefined : disk;
}

/** Returns the write limit of the cgroup in `folder` for one disk, in bytes per second; null if there is none. */
export function diskLimitIn(folder: string, disk: string, read: ReadFile = readIfThere): number | null {
  const limits = read(`${folder}/io.max`) ?? read(`${folder}/blkio.throttle.write_bps_device`) ?? '';
  const limit = new RegExp(`^${disk} (?:.*wbps=)?(\\d+)`, 'm').exec(limits);
  return limit && Number(limit[1]);
}

export function whyNoDiskController(read: ReadFile, version: 1 | 2): string | undefined {
  if (version === 1 && read('/sys/fs/cgroup/blkio/blkio.throttle.write_bps_device') === undefined)
    return 'disks cannot be limited here, because the control groups have no blkio.throttle';
  if (version === 2 && !/\bio\b/.test(read('/sys/fs/cgroup/cgroup.controllers') ?? ''))
    return 'disks cannot be limited here, because the control groups have no controller io';
  return undefined;
}

export function whyNoDiskLimit(path: string): string | undefined {
  const whyNoController = whyNoDiskController(readIfThere, cgroupVersion);
  if (whyNoController) return whyNoController;
  if (!existsSync(path))
    return `the disk of ${path} cannot be found, because this user may not enter the folder above it`;
  if (!existsSync(`/sys/dev/block/${diskOf(path)}`)) {
    return `the file system of ${path} (${diskOf(path)}) has no disk device of its own, as with tmpfs or overlay: move this folder to a disk`;
  }
  return undefined;
}
