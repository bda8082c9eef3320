import { type Node, runningNodes, type TraceShell } from '../runtimes/parts/runtime.js';
import type { Fault, Measurement } from './parts/fault.js';

/** The fault is confirmed if writes take at least this share of the delay. */
const MIN_DELAY_SHARE = 0.9;
/** How much of the end of the trace each measurement reads: about a hundred writes. */
const TAIL_BYTES = 40_000;
/** How many times the threads are inspected, to find those that wait for the network. */
const INSPECTIONS = 20;

/**
 * Makes each disk write slow with strace, which delays the return of `io_getevents`, the system call in which dqlite waits for a write to
 * complete. A severity close to 0 shows the overhead of strace itself.
 */
export default {
  needs: ['volumes', 'tracing'],
  needsDqlite: true,
  needsClientNodes: true,
  async prepare({ cluster, severity }) {
    const processes = new Map<string, TracedProcess>();
    const openShell = async (node: Node) => {
      const shell = await cluster.traceShell(node);
      const pid = await shell.pid();
      processes.set(node.name, { shell, pid, networkThreads: await findNetworkThreads(shell, pid) });
    };
    /** Whether the node has no shell for its current process. A shell in a container ends with its node, and `shell.pid` then rejects. */
    const needsNewShell = async (node: Node) => {
      const traced = processes.get(node.name);
      return !traced || (await traced.shell.pid().catch(() => null)) !== traced.pid;
    };
    await Promise.all((await runningNodes(cluster)).map(openShell));
    let target: Node;
    const shell = () => processes.get(target.name)!.shell;
    const traceFile = () => `${shell().folder}/${target.name}.trace`;
    const isTraced = async () => {
      const pid = await shell().pid();
      const status = await shell().run(`grep -hs TracerPid /proc/${pid}/task/*/status || true`);
      return /TracerPid:\s+[1-9]/.test(status);
    };
    const lift = () => shell().run('pkill -TERM -P $$ strace || true');
    return {
      async inject(node) {
        if (await needsNewShell(node)) {
          await processes.get(node.name)?.shell.close();
          await openShell(node);
        }
        target = node;
        const { pid, networkThreads } = processes.get(node.name)!;
        const threads = (await shell().run(`ls /proc/${pid}/task`)).trim().split(/\s+/).map(Number);
        const threadsToDelay = threads.filter((thread) => !networkThreads.has(thread));
        const straceOptions = `-e trace=io_submit,io_getevents,write -e inject=io_getevents:delay_exit=${Math.round(severity * 1000)}`;
        await shell().run(
          `strace -q -ttt -s 8 -o ${traceFile()} ${straceOptions} ${threadsToDelay.map((thread) => `-p ${thread}`).join(' ')} </dev/null >/dev/null 2>&1 & sleep 0.05`,
        );
      },
      async measure(): Promise<readonly Measurement[]> {
        const trace = await shell().run(`tail -c ${TAIL_BYTES} ${traceFile()} 2>/dev/null || true`);
        const times = writeTimesMs(trace);
        if (times.length === 0 || !(await isTraced())) return [];
        const during = times[Math.floor(times.length / 2)]!;
        const threshold = MIN_DELAY_SHARE * severity;
        return [{ metric: 'write_time', node: target.name, before: null, during, threshold }];
      },
      lift,
      hasEnded: async () => !(await isTraced()),
      async cleanUp() {
        if (target) await lift();
        await Promise.all([...processes.values()].map((one) => one.shell.close()));
      },
    };
  },
} satisfies Fault;

interface TracedProcess {
  readonly shell: TraceShell;
  readonly pid: number;
  /** The threads that wait for the network. The fault does not delay them. */
  readonly networkThreads: ReadonlySet<number>;
}

async function findNetworkThreads(shell: TraceShell, pid: number): Promise<ReadonlySet<number>> {
  const inspection = `for t in /proc/${pid}/task/*; do echo "\${t##*/} $(cat $t/wchan)"; done; sleep 0.01;`;
  const output = await shell.run(`for i in $(seq ${INSPECTIONS}); do ${inspection} done`);
  return new Set([...output.matchAll(/^(\d+) \w*ep_poll/gm)].map(([, thread]) => Number(thread)));
}

const TRACE_LINE = /^(\d+)\s+(\d+\.\d+)\s+(?:<\.\.\. )?(\w+)/;

/** Returns the durations of disk writes, sorted. A disk write begins with `io_submit`, and ends when `write` wakes the event loop. */
function writeTimesMs(trace: string): number[] {
  const pendingWrites = new Map<string, { startMs: number; hasWaited: boolean }>();
  const times: number[] = [];
  for (const line of trace.split('\n')) {
    const [, thread, seconds, syscall] = TRACE_LINE.exec(line) ?? [];
    if (thread === undefined || line.includes('<...')) continue;
    const atMs = Number(seconds) * 1000;
    const pending = pendingWrites.get(thread);
    if (syscall === 'io_submit') pendingWrites.set(thread, { startMs: atMs, hasWaited: false });
    else if (syscall === 'io_getevents' && pending) pending.hasWaited = true;
    else if (syscall === 'write' && pending?.hasWaited) {
      times.push(atMs - pending.startMs);
      pendingWrites.delete(thread);
    }
  }
  return times.sort((a, b) => a - b);
}
