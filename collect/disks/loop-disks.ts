import type { Engine } from '../docker/api.js';
import { openShell } from '../docker/network-shell.js';
import type { Disks } from '../model/disks.js';
import { pollUntil } from '../observe/clock.js';
import { disksOver } from './disks.js';

/** The file is sparse, so a disk takes only the space that is written. */
const SIZE = '8G';
const UNMOUNT_TIMEOUT_MS = 30_000;

/** What a container needs to make loop devices, which have the major number 7. */
export const LOOP_OPTIONS = ['--device', '/dev/loop-control', '--device-cgroup-rule', 'b 7:* rmw'];

/**
 * Makes an ext4 file system on a loop device, and prints the device. Several databases refuse a folder that has lost+found. Another
 * program may take the free device first, hence the tries. While `sleep` has the device open, `losetup -d` only marks it. The kernel then
 * frees it with its last user, so nothing is left behind even if the campaign is killed.
 */
export const MAKE_DISK = `(
  set -e; image=$(mktemp -p /disks); truncate -s ${SIZE} $image
  mkfs.ext4 -q -F -b 4096 -m 0 -E lazy_journal_init=1 $image; debugfs -w -R 'rmdir lost+found' $image >/dev/null 2>&1
  for try in $(seq 20); do
    name=$(losetup -f | grep -o 'loop[0-9]*')
    [ -b /dev/$name ] || mknod /dev/$name b $(tr : ' ' </sys/block/$name/dev)
    losetup /dev/$name $image || continue
    exec 9</dev/$name; sleep infinity <&9 >/dev/null 2>&1 &
    losetup -d /dev/$name; rm $image; echo /dev/$name; exit
  done
  exit 1)`;

export interface LoopPlace {
  readonly engine: Engine;
  /** An image with e2fsprogs, losetup and Perl. */
  readonly image: string;
  readonly label: string;
  /** The labels of the volumes and helper containers. */
  readonly labels: Record<string, string>;
}

/**
 * Creates Docker volumes of these names, each on a loop device of a helper container, so that the user need not be root. The engine mounts
 * a volume while a container uses it, and fills it from the image as any other.
 */
export async function makeLoopDisks(place: LoopPlace, names: readonly string[]): Promise<Disks> {
  const { engine, image, labels } = place;
  const labelOptions = Object.entries(labels).flatMap(([name, value]) => ['--label', `${name}=${value}`]);
  const shellWith = (...options: string[]) =>
    openShell('docker', ['run', '--rm', '-i', '--network', 'none', ...labelOptions, ...options, image, 'sh']);
  const keeper = await shellWith(...LOOP_OPTIONS, '-v', '/disks');
  const devices: string[] = [];
  for (const Name of names) {
    const device = (await keeper.run(MAKE_DISK)).trim().split('\n').at(-1)!;
    devices.push(device);
    await engine.call('POST', '/volumes/create', {
      Name,
      DriverOpts: { type: 'ext4', device },
      Labels: labels,
    });
  }

  // this shell is opened late, because it keeps the volumes mounted. It needs SYS_ADMIN only to stop them
  const mounts = names.flatMap((name, i) => ['-v', `${name}:/d/${i}:nocopy`]);
  let shell: ReturnType<typeof shellWith> | undefined;
  const run = async (script: string) => {
    shell ??= shellWith('--cap-add', 'SYS_ADMIN', ...mounts);
    return (await shell).run(`(set -e; set -- /d/*; ${script})`);
  };
  // a device cannot be opened exclusively while it is mounted
  const openEach = `perl -MFcntl -e 'sysopen F, $_, O_RDONLY|O_EXCL or exit 1 for @ARGV' ${devices.join(' ')}`;
  const areUnmounted = () =>
    keeper.run(openEach).then(
      () => true,
      () => false,
    );
  return disksOver(run, async () => {
    await (await shell)?.close();
    shell = undefined;
    if (!(await pollUntil(areUnmounted, { everyMs: 50, forMs: UNMOUNT_TIMEOUT_MS })))
      throw new Error(`a volume is still mounted ${UNMOUNT_TIMEOUT_MS / 1000} s after the power cut`);
  });
}
