import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, open, rm, statfs, truncate, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { requireSystemError } from '../../src/common/environment-error.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import type { Disks, Volume } from '../model/disks.js';
import { pollUntil } from '../observe/clock.js';
import { disksOver } from './disks.js';

const BALLAST_PREFIX = '.ballast';
const BLOCK = Buffer.alloc(4096);

/** A file system that is stored in a file on this host. */
export class HostVolume {
  private readonly image: string;

  constructor(readonly folder: string) {
    this.image = `${folder}.img`;
  }

  /** Creates and mounts an empty file system. Its image is a sparse file, which takes space on the host only as data is written. */
  async make(sizeMiB: number): Promise<void> {
    await writeFile(this.image, '');
    await truncate(this.image, sizeMiB * 2 ** 20);
    // 4096 is the usual block size of large disks. Nodes run as root, so without `-m 0` they could still write to the blocks that ext4
    // reserves for root when the file system reports no free space
    await execa('mkfs.ext4', ['-q', '-F', '-b', '4096', '-m', '0', this.image]);
    await this.mount();
  }

  async bytesLeft(): Promise<number> {
    const { bavail, bsize } = await statfs(this.folder);
    return bavail * bsize;
  }

  async fill(): Promise<void> {
    const ballast = join(this.folder, `${BALLAST_PREFIX}-${process.hrtime.bigint()}`);
    // leave one block for the file's own metadata
    const bytes = (await this.bytesLeft()) - BLOCK.length;
    if (bytes > 0) await execa('fallocate', ['-l', String(bytes), ballast], { reject: false });
    const file = await open(ballast, 'a');
    try {
      for (;;) await file.write(BLOCK);
    } catch (error) {
      if (requireSystemError(error).code !== 'ENOSPC') throw error;
    } finally {
      await file.close();
    }
  }

  /** Frees the space that {@link fill} has used. */
  async free(): Promise<void> {
    const names = readdirSync(this.folder).filter((name) => name.startsWith(BALLAST_PREFIX));
    for (const name of names) await rm(join(this.folder, name), { force: true });
  }

  /** Writes a block and removes it again. Returns the error code if that fails, such as ENOSPC or EROFS. */
  async tryWrite(): Promise<string | undefined> {
    const path = join(this.folder, '.probe');
    try {
      await writeFile(path, BLOCK, { flush: true });
      await rm(path);
      return undefined;
    } catch (error) {
      await rm(path, { force: true }).catch(requireSystemError);
      return requireSystemError(error).code;
    }
  }

  /** Simulates a failing disk: the file system detects an error, and then refuses all writes. */
  async turnReadOnly(): Promise<void> {
    const [device] = mountLines().find(([, folder]) => folder === this.folder)!;
    await writeFile(`/sys/fs/ext4/${basename(device!)}/trigger_fs_error`, 'fault injected');
  }

  /** Unmounts, repairs and mounts the file system. It must not be in use meanwhile. */
  async repair(): Promise<void> {
    await this.unmount();
    // e2fsck exits with status 1 if it has corrected errors, which is a success. Status 8 means that it could not run
    const { exitCode, all } = await execa('e2fsck', ['-p', this.image], { reject: false, all: true });
    if ((exitCode ?? 8) > 1) throw new Error(`the file system of ${this.folder} cannot be repaired: ${all}`);
    await this.mount();
  }

  async unmount(): Promise<void> {
    // a process that was just killed may keep the file system and its loop device busy for a moment
    const tryRelease = async () => {
      const isMounted = mountsBelow(this.folder).includes(this.folder);
      if (isMounted && (await execa('umount', [this.folder], { reject: false })).failed) return false;
      return loopDevicesOf(this.image).length === 0;
    };
    if (await pollUntil(tryRelease, { everyMs: 20, forMs: 5000 })) return;
    throw new Error(`the file system of ${this.folder} is still in use: end the programs that use it`);
  }

  private async mount(): Promise<void> {
    await mkdir(this.folder, { recursive: true });
    // with the option loop, unmounting also removes the loop device
    await execa('mount', ['-o', 'loop,errors=remount-ro', this.image, this.folder]);
  }
}

/** Returns these file systems as the disks of a power cut. */
export function hostDisks(volumes: readonly Volume[]): Disks[] {
  const run = async (script: string) =>
    (await execa('sh', ['-ec', script, 'sh', ...volumes.map(({ folder }) => folder)])).stdout;
  return volumes.length === 0 ? [] : [disksOver(run, () => Promise.all(volumes.map((one) => one.repair())))];
}

/** Lists the mount points at or below a folder, the innermost first. */
export function mountsBelow(folder: string): string[] {
  return mountLines()
    .map(([, mountPoint]) => mountPoint!)
    .filter((mountPoint) => mountPoint === folder || mountPoint.startsWith(`${folder}/`))
    .sort((a, b) => b.length - a.length);
}

/** Lists the loop devices whose backing file is `path`, or is inside the folder `path`. */
export function loopDevicesOf(path: string): string[] {
  return readdirSync('/sys/block').filter((name) => {
    const file = readIfThere(`/sys/block/${name}/loop/backing_file`)?.trim();
    return file === path || file?.startsWith(`${path}/`);
  });
}

function mountLines(): string[][] {
  return readFileSync('/proc/self/mounts', 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(' ').map((field) => field.replaceAll('\\040', ' ')));
}
