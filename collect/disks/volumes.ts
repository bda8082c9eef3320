import { existsSync, realpathSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { HostVolume, loopDevicesOf, mountsBelow } from './volume.js';

/** The folder for the data of nodes. The default is not /tmp, which can be in memory, because nodes must write to a disk. */
export const DISK_FOLDER = process.env['TMPDIR'] || '/var/tmp';
const PROBE_MIB = 16;

/** The folder for the file systems of a campaign. Symbolic links are resolved, because the kernel lists mounts by their real paths. */
export const volumesFolder = (campaign: string) => {
  const disk = existsSync(DISK_FOLDER) ? realpathSync(DISK_FOLDER) : DISK_FOLDER;
  return join(disk, `dqlite-reliability-${campaign}-volumes`);
};

export async function makeVolumes(campaign: string, names: readonly string[], sizeMiB: number) {
  const folder = volumesFolder(campaign);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const volumes = names.map((name) => [name, new HostVolume(join(folder, name))] as const);
  await Promise.all(volumes.map(([, volume]) => volume.make(sizeMiB)));
  return new Map(volumes);
}

/** Unmounts and removes the file systems of a campaign. Returns the removed paths. */
export async function removeVolumes(campaign: string): Promise<string[]> {
  const folder = volumesFolder(campaign);
  const mountPoints = mountsBelow(folder);
  for (const mountPoint of mountPoints) await new HostVolume(mountPoint).unmount();
  // a campaign that was killed may have left loop devices that were never mounted
  for (const loop of loopDevicesOf(folder)) await execa('losetup', ['-d', `/dev/${loop}`], { reject: false });
  if (!existsSync(folder)) return mountPoints;
  await rm(folder, { recursive: true, force: true });
  return [...mountPoints, folder];
}

export async function whyNoVolumes(campaign: string): Promise<string | undefined> {
  const probeCampaign = `${campaign}-probe`;
  try {
    await makeVolumes(probeCampaign, ['probe'], PROBE_MIB);
    return undefined;
  } catch (error) {
    const reason = rethrowBugs(error).message.trim().split('\n').at(-1);
    return `this machine cannot mount a file as a disk (${reason}): run as root on a host with loop devices`;
  } finally {
    await removeVolumes(probeCampaign).catch(rethrowBugs);
  }
}
