import { quoted, type Shell } from '../docker/network-shell.js';
import type { Nodes } from '../model/cluster.js';
import { type DiskSpec, type Disks, SPARSE_DISK_MB, type Volume } from '../model/disks.js';
import { pollUntil } from '../observe/clock.js';
import { flushesOf } from './flushes.js';
import { powerOf } from './power.js';
import { volumeOf } from './volume.js';

const UNMOUNT_TIMEOUT_MS = 30_000;

/**
 * Returns a script that makes an ext4 file system on a loop device, and prints the device. Nodes may run as root, so no blocks are reserved
 * for root. Several databases refuse a folder that has lost+found. Another program may take the free device first, hence the tries. While
 * `tail` has the device open, `losetup -d` only marks it. The kernel then frees it with its last user, so nothing is left behind even if the
 * campaign is killed.
 * @param fuseFolder if given, the device gets its file through delay-flushes, which is mounted there
 */
export const makeDiskScript = (
  folder: string,
  sizeMiB = SPARSE_DISK_MB,
  fuseFolder?: string,
  flushMs: number | null = null,
): string => `(
  set -e; image=$(mktemp -p ${quoted(folder)}); truncate -s ${sizeMiB}M "$image"
  mkfs.ext4 -q -F -b 4096 -m 0 -e remount-ro -E lazy_journal_init=1 "$image"
  debugfs -w -R 'rmdir lost+found' "$image" >/dev/null 2>&1
  ${fuseFolder ? serveThroughFuse(quoted(fuseFolder), flushMs) : 'file=$image'}
  for try in $(seq 20); do
    name=$(losetup -f | grep -o 'loop[0-9]*')
    [ -b /dev/$name ] || mknod /dev/$name b $(tr : ' ' </sys/block/$name/dev)
    losetup /dev/$name "$file" || continue
    exec 9</dev/$name; tail -f -s 0.5 --pid $$ /dev/null <&9 >/dev/null 2>&1 &
    losetup -d /dev/$name; rm "$image"; echo /dev/$name; exit
  done
  exit 1)`;

function serveThroughFuse(folder: string, flushMs: number | null): string {
  const flushUs = flushMs === null ? '' : Math.round(1000 * flushMs);
  return `mkdir ${folder}; delay-flushes "$image" ${folder} ${flushUs}; file=${folder}/disk`;
}

/** e2fsck ends with 1 if it has corrected errors. It makes a new lost+found, which stays only if it has files. */
const repairScript = (device: string) =>
  `{ e2fsck -p ${device} || [ $? = 1 ]; } && debugfs -w -R 'rmdir lost+found' ${device}`;

export interface Disk {
  readonly device: string;
  /** What a node mounts or opens: a Docker volume, or a folder. */
  readonly source: string;
  /** Where the shell of `mount` sees it. */
  readonly folder: string;
}

/** Who mounts the disks: Docker, or root on a machine without it. */
export interface DiskPlace {
  /** A shell of root. The devices last as long as it does. */
  readonly keeper: Shell;
  /** Where the keeper puts the files of the disks. */
  readonly imageFolder: string;
  /** Where the shell of `mount` sees /sys/fs/ext4. */
  readonly ext4Folder: string;
  add(name: string, device: string): Promise<Disk>;
  /** Returns a shell of root in which the disks are mounted. */
  mount(disks: readonly Disk[]): Promise<Shell>;
  /** Lets go of these disks, as far as no node uses them. */
  release(disks: readonly Disk[], shell: Shell): Promise<unknown>;
}

export interface NodeDisks {
  readonly power: Disks;
  /** By name. */
  readonly volumes: ReadonlyMap<string, Volume>;
}

/** Makes a disk for each name. */
export async function makeDisks(
  place: DiskPlace,
  names: readonly string[],
  { volumeMB, delaysFlushes, flushMs }: DiskSpec = {},
): Promise<NodeDisks> {
  const { keeper } = place;
  const fuseFolderOf = (name: string) => (delaysFlushes ? `${place.imageFolder}/${name}.fuse` : undefined);
  const byName = new Map<string, Disk>();
  for (const name of names) {
    const output = await keeper.run(
      makeDiskScript(place.imageFolder, volumeMB ?? undefined, fuseFolderOf(name), flushMs),
    );
    byName.set(name, await place.add(name, output.trim().split('\n').at(-1) ?? ''));
  }
  const all = [...byName.values()];

  // this shell is opened late, because Docker fills a volume from the image of the first container that uses it
  let shell: Promise<Shell> | undefined;
  const mounted = () => {
    shell ??= place.mount(all);
    return shell;
  };
  const runOn = (disks: readonly Disk[]) => async (script: string) => {
    const folders = disks.map(({ folder }) => quoted(folder)).join(' ');
    return (await mounted()).run(`(set -e; export LC_ALL=C; set -- ${folders}; ${script})`);
  };
  /** Scripts wait for the new shell, so that none mounts a disk while it is being repaired. */
  const remount = async (disks: readonly Disk[], repair?: string) => {
    shell = mounted().then(async (old) => {
      await unmount(place, disks, old);
      if (repair) await keeper.run(repair);
      return place.mount(all);
    });
    await shell;
  };
  const volumes = new Map<string, Volume>();
  for (const [name, disk] of byName) {
    const repair = () => remount([disk], repairScript(disk.device));
    const fuseFolder = fuseFolderOf(name);
    const flushes = fuseFolder ? flushesOf(keeper, fuseFolder) : undefined;
    volumes.set(name, { ...volumeOf(disk, place.ext4Folder, runOn([disk]), repair), flushes });
  }
  return { power: powerOf(runOn(all), () => remount(all)), volumes };
}

/** Returns what faults can do with the disks of a cluster, if it has any. */
export function diskControls(disks: NodeDisks | undefined): Pick<Nodes, 'volume' | 'power'> {
  return {
    volume({ name }) {
      const volume = disks?.volumes.get(name);
      if (!volume) throw new Error(`${name} has no disk of its own`);
      return volume;
    },
    power: { disks: disks ? [disks.power] : [] },
  };
}

async function unmount(place: DiskPlace, disks: readonly Disk[], shell: Shell): Promise<void> {
  const devices = disks.map(({ device }) => device).join(' ');
  // a device cannot be opened exclusively while it is mounted
  const openEach = `perl -MFcntl -e 'sysopen F, $_, O_RDONLY|O_EXCL or exit 1 for @ARGV' ${devices}`;
  const areFree = async () => {
    await place.release(disks, shell);
    return (await place.keeper.run(`${openEach} && echo free || true`)).includes('free');
  };
  if (!(await pollUntil(areFree, { everyMs: 50, forMs: UNMOUNT_TIMEOUT_MS })))
    throw new Error(`a disk is still in use ${UNMOUNT_TIMEOUT_MS / 1000} s after its node has ended`);
}
