import { readdirSync } from 'node:fs';
import { requireSystemError } from '../../src/common/environment-error.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import type { Usage } from '../model/node.js';
import { numberField } from './cgroup.js';
import { TICK_NS } from './host-cpu.js';

/** Reads a process's usage from /proc, without cgroups; undefined if the process has ended. CPU time grows in steps of 10 ms. */
export function processUsage(pid: number): Omit<Usage, 'received_bytes' | 'sent_bytes'> | undefined {
  const stat = readIfThere(`/proc/${pid}/stat`);
  const fields = stat && statFields(stat);
  if (!fields || /[ZX]/.test(fields[0]!)) return undefined;
  const io = readIfThere(`/proc/${pid}/io`);
  const residentKb = readIfThere(`/proc/${pid}/status`)?.match(/^VmRSS:\s+(\d+) kB$/m)?.[1];
  return {
    cpu_ns: (BigInt(fields[11]!) + BigInt(fields[12]!)) * BigInt(TICK_NS),
    cpu_throttled_ns: null,
    memory_bytes: residentKb === undefined ? null : Number(residentKb) * 1024,
    memory_limit_bytes: null,
    major_faults: Number(fields[9]),
    memory_limit_hits: null,
    oom_kills: null,
    read_bytes: numberField(io, 'read_bytes:'),
    written_bytes: numberField(io, 'write_bytes:'),
  };
}

export function isStopped(pid: number): boolean {
  const states = threadIds(pid).map((thread) => readIfThere(`/proc/${pid}/task/${thread}/stat`));
  return states.length > 0 && states.every((stat) => stat === undefined || statFields(stat)[0] === 'T');
}

/** Returns the distinct CPU affinity lists of a process's threads, such as `0-3`. */
export function allowedCpus(pid: number): Set<string> {
  const status = threadIds(pid).map((thread) => readIfThere(`/proc/${pid}/task/${thread}/status`) ?? '');
  return new Set(status.flatMap((text) => /^Cpus_allowed_list:\s+(\S+)$/m.exec(text)?.[1] ?? []));
}

/** Finds the processes whose environment has `variable=value`. Processes that this user cannot inspect are skipped. */
export function processesWith(variable: string, value: string): number[] {
  const entry = `${variable}=${value}`;
  const pids = readdirSync('/proc').map(Number); // other entries become NaN, and are dropped because /proc/NaN does not exist
  return pids.filter((pid) => readIfThere(`/proc/${pid}/environ`)?.split('\0').includes(entry));
}

function threadIds(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/task`);
  } catch (error) {
    requireSystemError(error);
    return [];
  }
}

/** Returns the fields of a stat file after the process's name, which may contain spaces and brackets. */
function statFields(stat: string): string[] {
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}
