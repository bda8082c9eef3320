import { existsSync, readFileSync } from 'node:fs';
import { execa, type Options } from 'execa';
import { addTo } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { textTable } from '../../common/table.js';

export type Command = readonly [string, ...string[]];

export interface Usage {
  /** The duration, including the start of the program. */
  s: number;
  /** Of all its threads and processes. */
  cpu_s: number;
  /** In units of 2^20 bytes, like all memory in this project. */
  peak_MB: number;
}

export const ROUNDS = Number(process.env['BENCH_REPEATS'] ?? 3);
const POLL_MS = 20;

/** The system's Python is preferred, because another Python on the PATH would not find Debian's packages, such as pandas. */
export const PYTHON = existsSync('/usr/bin/python3') ? '/usr/bin/python3' : 'python3';

export const ownCommand = (...args: string[]): Command => [
  process.execPath,
  packagePath('dist/src/cli/main.js'),
  ...args,
];

/**
 * Measures a command and its peers (other programs for the same job) in alternation, so that background load affects all of them equally.
 * Peers that fail are left out. `maxTimeRatio` limits the command's median time divided by that of each peer.
 */
export async function compareCommands(
  subject: Command,
  peers: Readonly<Record<string, Command>> = {},
  maxTimeRatio?: number,
): Promise<Omit<Usage, 'cpu_s'>> {
  const commands = new Map(Object.entries({ 'dqlite-reliability': subject, ...peers }));
  const usages = new Map<string, Usage[]>();
  for (let round = 0; round < ROUNDS; round++)
    for (const [name, command] of commands) {
      const usage = await measureCommand(command).catch((error) => {
        if (command === subject) throw error;
        console.log(`${name} is left out: ${error.stderr?.split('\n').at(-1) || error.shortMessage}`);
        commands.delete(name);
      });
      if (usage) addTo(usages, name, usage);
    }
  const rows = [...commands.keys()].map((command) => {
    const times = usages.get(command)!.map(({ s }) => s);
    const peaks = usages.get(command)!.map(({ peak_MB }) => peak_MB);
    return { command, s: percentile(times, 0.5), peak_MB: Math.max(...peaks) };
  });
  console.log(textTable(['command', 's', 'peak_MB'], rows, 2));
  const [first, ...others] = rows;
  for (const { command, s } of others) reportMetric(`time/${command}`, first!.s / s, '×', maxTimeRatio);
  return first!;
}

export async function measureCommand([program, ...args]: Command, options: Options = {}): Promise<Usage> {
  const start = performance.now();
  const cpuBeforeS = cpuOfEndedChildrenS();
  const child = execa(program, args, options);
  let peak_MB = 0;
  const poller = setInterval(() => {
    try {
      // VmHWM is the peak so far, so only an increase after the final poll is missed
      const [, kiB] = /^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))!;
      peak_MB = Math.round(Number(kiB) / 1024);
    } catch {} // the process has ended
  }, POLL_MS);
  await child.finally(() => clearInterval(poller));
  return { s: (performance.now() - start) / 1000, cpu_s: cpuOfEndedChildrenS() - cpuBeforeS, peak_MB };
}

const TICKS_PER_S = 100;

/** Adds the fields `cutime` and `cstime` of proc_pid_stat(5). */
function cpuOfEndedChildrenS(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fieldsFromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fieldsFromThird[13]) + Number(fieldsFromThird[14])) / TICKS_PER_S;
}

/** Prints a number with its limit, if there is one. If the number is above the limit, the exit code becomes 1. */
export function reportMetric(label: string, value: number, unit: string, limit?: number): void {
  const isOk = limit === undefined || value <= limit;
  const suffix = limit === undefined ? '' : ` (limit: ${limit} ${unit}) ${isOk ? 'holds' : 'DOES NOT HOLD'}`;
  console.log(`${label}: ${Number(value.toPrecision(3))} ${unit}${suffix}`);
  if (!isOk) process.exitCode = 1;
}

export function percentile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(share * values.length) - 1]!;
}
