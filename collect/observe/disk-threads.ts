import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The block layer's high-priority workers, the journal of ext4, and the servers of slow disks. No node is charged for them. */
const DISK_THREAD = /^\d+ \((kworker\/\d+:\d+H|jbd2\/|delay-flushes\))/;

/** Returns a function that reads how many ticks of CPU time the kernel's disk threads have used. A thread that has ended stays in the sum. */
export function diskThreadClock(proc = '/proc'): () => number {
  const ticksByPid = new Map<string, number>();
  return () => {
    const pids = existsSync(proc) ? readdirSync(proc).filter((name) => /^\d+$/.test(name)) : [];
    for (const pid of pids) {
      const stat = readStat(join(proc, pid, 'stat'));
      if (!DISK_THREAD.test(stat)) continue;
      const [userTicks, systemTicks] = stat.split(' ').slice(13, 15);
      ticksByPid.set(pid, Number(userTicks) + Number(systemTicks));
    }
    return [...ticksByPid.values()].reduce((sum, ticks) => sum + ticks, 0);
  };
}

function readStat(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return ''; // the process has ended, or is hidden from this user
  }
}
