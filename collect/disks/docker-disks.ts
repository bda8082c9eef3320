import type { Engine } from '../docker/api.js';
import { CAMPAIGN_LABEL } from '../docker/containers.js';
import { openShell } from '../docker/network-shell.js';
import type { DiskSpec } from '../model/disks.js';
import { type DiskPlace, makeDiskScript, makeDisks, type NodeDisks } from './disks.js';
import { removeIfKilled } from './flushes.js';

const IMAGE_FOLDER = '/disks';
const EXT4_FOLDER = '/ext4';

/** SELinux denies a labelled container the use of loop devices and of the host's files. */
const UNLABELLED = ['--security-opt', 'label=disable'];
/** What a container needs to make loop devices, which have the major number 7. */
const KEEPER_OPTIONS = [
  ...UNLABELLED,
  '--device',
  '/dev/loop-control',
  '--device-cgroup-rule',
  'b 7:* rmw',
  '-v',
  IMAGE_FOLDER,
];
/** Docker's AppArmor profile denies mounts even with SYS_ADMIN. The largest CPU weight keeps the delays precise on a busy host. */
const FUSE_KEEPER_OPTIONS = [
  ...KEEPER_OPTIONS,
  ...['--device', '/dev/fuse', '--cap-add', 'SYS_ADMIN'],
  ...['--security-opt', 'apparmor=unconfined', '--cpu-shares', '262144'],
];
/** SYS_ADMIN is needed only to stop a file system, or to make it fail. */
const MOUNT_OPTIONS = [...UNLABELLED, '--cap-add', 'SYS_ADMIN', '-v', `/sys/fs/ext4:${EXT4_FOLDER}`];

/** A command that succeeds in a container with these options only if the engine can make disks. */
export const DISK_PROBE = { command: makeDiskScript(IMAGE_FOLDER), options: KEEPER_OPTIONS };
export const FUSE_PROBE = {
  command: makeDiskScript(IMAGE_FOLDER, undefined, `${IMAGE_FOLDER}/probe`),
  options: FUSE_KEEPER_OPTIONS,
};

export interface DockerPlace {
  readonly engine: Engine;
  /** An image with e2fsprogs, losetup and Perl. */
  readonly image: string;
  /** The labels of the volumes and helper containers. */
  readonly labels: Record<string, string>;
}

/**
 * Creates Docker volumes, each on a loop device of a helper container, so that the user need not be root. The engine mounts a volume while
 * a container uses it, and fills it from the image as any other.
 * @param prefix what the names of the volumes begin with in Docker
 */
export async function makeDockerDisks(
  { engine, image, labels }: DockerPlace,
  prefix: string,
  names: readonly string[],
  spec: DiskSpec = {},
): Promise<NodeDisks> {
  const labelOptions = Object.entries(labels).flatMap(([name, value]) => ['--label', `${name}=${value}`]);
  const run = ['run', '--rm', '-i', '--network', 'none', ...labelOptions];
  const shellWith = (options: readonly string[]) =>
    openShell('docker', [...run, ...options, image, 'sh'], { detached: true });
  const keeper = await shellWith(spec.delaysFlushes ? FUSE_KEEPER_OPTIONS : KEEPER_OPTIONS);
  if (spec.delaysFlushes) removeIfKilled(keeper, `${CAMPAIGN_LABEL}=${labels[CAMPAIGN_LABEL]}`);
  const place: DiskPlace = {
    keeper,
    imageFolder: IMAGE_FOLDER,
    ext4Folder: EXT4_FOLDER,
    async add(name, device) {
      const source = `${prefix}${name}`;
      await engine.call('POST', '/volumes/create', {
        Name: source,
        DriverOpts: { type: 'ext4', device },
        Labels: labels,
      });
      return { device, source, folder: `/d/${name}` };
    },
    mount: (disks) =>
      shellWith([
        ...MOUNT_OPTIONS,
        ...disks.flatMap(({ source, folder }) => ['-v', `${source}:${folder}:nocopy`]),
      ]),
    release: (_disks, shell) => shell.close(),
  };
  return makeDisks(place, names, spec);
}
