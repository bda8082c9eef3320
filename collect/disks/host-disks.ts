import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import { openShell, quoted, type Shell } from '../docker/network-shell.js';
import { pollUntil } from '../observe/clock.js';
import { type Disk, type DiskPlace, makeDisks, type NodeDisks } from './disks.js';

/** The folder for the data of nodes. The default is not /tmp, which can be in memory, because nodes must write to a disk. */
export const DISK_FOLDER = process.env['TMPDIR'] || '/var/tmp';
const PROBE_MIB = 16;
const REMOVAL = { everyMs: 20, forMs: 5000 };

/** The folder for the file systems of a campaign. Symbolic links are resolved, because the kernel lists mounts by their real paths. */
export const volumesFolder = (campaign: string): string => {
  const disk = existsSync(DISK_FOLDER) ? realpathSync(DISK_FOLDER) : DISK_FOLDER;
  return join(disk, `dqlite-reliability-${campaign}-volumes`);
};

/** Makes disks for nodes that run as processes. Without Docker, only root can mount them. They last as long as root's shell, `keeper`. */
export async function makeHostDisks(
  keeper: Shell,
  campaign: string,
  names: readonly string[],
  sizeMiB?: number,
): Promise<NodeDisks> {
  const imageFolder = volumesFolder(campaign);
  await mkdir(imageFolder, { recursive: true, mode: 0o700 });
  const mount = async (disks: readonly Disk[]) => {
    for (const { device, folder } of disks)
      if (mountsBelow(folder).length === 0) await keeper.run(`mount ${device} ${quoted(folder)}`);
    return keeper;
  };
  const place: DiskPlace = {
    keeper,
    imageFolder,
    ext4Folder: '/sys/fs/ext4',
    async add(name, device) {
      const folder = join(imageFolder, name);
      const disk = { device, source: folder, folder };
      await mkdir(folder, { recursive: true });
      await mount([disk]);
      return disk;
    },
    mount,
    release: (disks) => tryUnmount(disks.map(({ folder }) => folder)),
  };
  return makeDisks(place, names, { volumeMB: sizeMiB });
}

/** Unmounts and removes the file systems of a campaign, whose keeper must have ended. Returns the removed paths. */
export async function removeHostDisks(campaign: string): Promise<string[]> {
  const folder = volumesFolder(campaign);
  if (!existsSync(folder)) return [];
  const mountPoints = mountsBelow(folder);
  // a process that was just killed may keep a file system and its loop device busy for a moment
  const areGone = async () => {
    await tryUnmount(mountsBelow(folder));
    const loops = loopDevicesOf(folder).map((name) => `/dev/${name}`);
    // a campaign that was killed may have left loop devices that were never mounted
    if (loops.length > 0) await execa('losetup', ['-d', ...loops], { reject: false });
    return loops.length === 0;
  };
  if (!(await pollUntil(areGone, REMOVAL)))
    throw new Error(`a file system in ${folder} is still in use: end the programs that use it`);
  await rm(folder, { recursive: true, force: true });
  return [...mountPoints, folder];
}

export async function whyNoHostDisks(campaign: string): Promise<string | undefined> {
  const probeCampaign = `${campaign}-probe`;
  const keeper = await openShell('sh', []);
  try {
    await makeHostDisks(keeper, probeCampaign, ['probe'], PROBE_MIB);
    return undefined;
  } catch (error) {
    const reason = rethrowBugs(error)
      .message.trim()
      .split(/\n|exit 1\): /)
      .at(-1);
    return `this machine cannot mount a file as a disk (${reason}): use --runtime compose, or run as root on a host with loop devices`;
  } finally {
    await keeper.close();
    await removeHostDisks(probeCampaign).catch(rethrowBugs);
  }
}

async function tryUnmount(folders: readonly string[]): Promise<void> {
  if (folders.length > 0) await execa('umount', folders, { reject: false });
}

/** Lists the mount points at or below a folder, the innermost first. */
export function mountsBelow(folder: string): string[] {
  const lines = readFileSync('/proc/self/mounts', 'utf8').trim().split('\n');
  return lines
    .map((line) => (line.split(' ')[1] ?? '').replaceAll('\\040', ' '))
    .filter((mountPoint) => mountPoint === folder || mountPoint.startsWith(`${folder}/`))
    .sort((a, b) => b.length - a.length);
}

/** Lists the loop devices whose backing file is in a folder. */
export function loopDevicesOf(folder: string): string[] {
  return readdirSync('/sys/block').filter((name) =>
    readIfThere(`/sys/block/${name}/loop/backing_file`)?.startsWith(`${folder}/`),
  );
}
