import { execa } from 'execa';
import { pollUntil } from '../../observe/clock.js';
import { isStopped, processUsage } from '../../observe/process.js';
import { makeGroup, removeGroup } from './process-cgroup.js';

/** A shell script that enters the cgroups listed before `--`, stops itself until SIGCONT, and then runs a busy loop. */
const HOG_SCRIPT =
  'while [ "$1" != -- ]; do echo $$ >"$1" || exit 125; shift; done; kill -STOP $$; while :; do :; done';
/** Kills a CPU hog when this program exits, even if this program is killed or the CPU hog is stopped. */
const DIE_WITH_PARENT = ['setpriv', '--pdeathsig', 'KILL'];
const START_TIMEOUT_MS = 5000;

/**
 * Starts paused CPU hogs as processes of this machine.
 * @param cpu the core to which all CPU hogs are pinned. Default: they can use all cores.
 * @param campaign the campaign's name, for the cgroups of the CPU hogs. Null if cgroups cannot be created on this machine.
 */
export async function hostCpuHogs(count: number, cpu: number | undefined, campaign: string | null) {
  const pinCommand = cpu === undefined ? [] : ['taskset', '-c', String(cpu)];
  const [command = '', ...args] = [...DIE_WITH_PARENT, ...pinCommand, 'sh', '-c', HOG_SCRIPT, 'cpu-hog'];
  const names = Array.from({ length: count }, (_, i) => `cpu-hog${i + 1}`);
  const processes = names.map((name) => {
    const procsFiles = campaign === null ? [] : makeGroup(campaign, name).procsFiles;
    // without control groups, Linux gives each session the same weight, and each node has a session of its own
    return execa(command, [...args, ...procsFiles, '--'], { reject: false, stdin: 'ignore', detached: true });
  });
  const signalAll = async (name: 'SIGCONT' | 'SIGSTOP') => {
    for (const { pid } of processes) if (pid) process.kill(pid, name);
  };
  const end = async () => {
    for (const child of processes) child.kill('SIGKILL');
    await Promise.all(processes);
    if (campaign !== null) for (const name of names) removeGroup(campaign, name);
  };
  const areReady = () => processes.every(({ pid }) => pid && isStopped(pid));
  if (!(await pollUntil(areReady, { everyMs: 2, forMs: START_TIMEOUT_MS }))) {
    await end();
    const results = await Promise.all(processes);
    if (results.some(({ code }) => code === 'ENOENT'))
      throw new Error(`the CPU hogs did not start: ${command} is not installed (Debian package util-linux)`);
    const reason = results.find(({ stderr }) => stderr)?.stderr ?? `timed out after ${START_TIMEOUT_MS} ms`;
    throw new Error(`the CPU hogs did not start: ${reason}`);
  }
  return {
    run: () => signalAll('SIGCONT'),
    pause: () => signalAll('SIGSTOP'),
    cpuNs: async () => processes.map(({ pid }) => Number((pid && processUsage(pid)?.cpu_ns) || 0)),
    end,
  };
}
