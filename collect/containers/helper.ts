import { rethrowBugs } from '../../src/common/environment-error.js';
import { openShell, quoted, type Shell } from '../docker/network-shell.js';
import type { EndingSignal } from '../model/cluster.js';
import type { CgroupFolders } from '../observe/cgroup.js';

export const HELPER_OPTIONS = [
  ...['--pid', 'host', '--cgroupns', 'host', '-v', '/sys/fs/cgroup:/sys/fs/cgroup'],
  // AppArmor lets a container signal only those that have the same profile
  ...['--security-opt', 'apparmor=unconfined', '--security-opt', 'label=disable'],
  // with the largest CPU weight, a fault comes on time even if the host is busy
  ...['--cpu-shares', '262144'],
];

/**
 * Opens a shell of root in a container that sees the processes and control groups of its machine. Faults go through it, whoever the user
 * is, because the engine takes up to a third of a second for the same, and tells only when it has cleaned up.
 */
export async function openHelperShell(
  image: string,
  label: string,
  options: readonly string[],
  engineOptions: readonly string[] = [],
): Promise<Shell> {
  const run = ['run', '--rm', '-i', '--label', label, ...HELPER_OPTIONS, ...options];
  // with `detached`, Ctrl-C reaches only this program, which then lifts the faults
  return openShell('docker', [...engineOptions, ...run, image, 'sh'], { detached: true }).catch((cause) => {
    throw new Error(`the container that injects faults could not start: ${rethrowBugs(cause).message}`, {
      cause,
    });
  });
}

/** Sends a signal to the first process of a container. Returns when, in ms on that machine's clock; undefined if the process is no longer the container's. */
export async function sendSignal(
  run: Shell['runBuffered'],
  { id, pid, group }: { id: string; pid: number; group: CgroupFolders },
  signal: EndingSignal,
): Promise<number | undefined> {
  // the kernel would kill the others only once the first has had the CPU, and they would serve until then
  const killOthers = `while read -r other; do kill -s KILL $other; done <${quoted(`${group('freezer')}/cgroup.procs`)}`;
  const output = await run(`exec 2>/dev/null; grep -q ${id} /proc/${pid}/cgroup || exit 0
    now=$(date +%s%3N); kill -s ${signal.slice('SIG'.length)} ${pid} || exit 0
    ${signal === 'SIGKILL' ? killOthers : ''}
    echo $now`);
  return Number(output) || undefined;
}
