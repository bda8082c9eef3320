import { type Nodes, runningNodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** The fault is confirmed if writes take at least this share of the delay. */
const MIN_DELAY_SHARE = 0.9;
/** How much of the end of the trace each measurement reads: about a hundred writes. */
const TAIL_BYTES = 40_000;

/**
 * Stalls the node at each disk write with strace, which delays the return of `io_getevents`, the system call in which dqlite waits for a
 * write to complete. Its event loop makes that call, so reads wait too. A severity close to 0 shows the overhead of strace itself.
 */
export default {
  needs: ['volumes', 'tracing'],
  endsAtRestart: true,
  requires: ['traced-writes'],
  needsClientWorkload: true,
  async prepare({ cluster, severity }) {
    const nodes = await runningNodes(cluster);
    const tracers = nodes.map(async (node) => [node, await openTracer(cluster, node)] as const);
    const processes = new Map(await Promise.all(tracers));
    let target: Node;
    const shell = () => processes.get(target)!.shell;
    const traceFile = () => `${shell().folder}/${target.name}.trace`;
    const isTraced = async () => {
      const pid = await shell().pid();
      const status = await shell().run(`grep -hs TracerPid /proc/${pid}/task/*/status || true`);
      return /TracerPid:\s+[1-9]/.test(status);
    };
    const lift = () => shell().run('pkill -TERM -P $$ strace || true');
    return {
      async inject(node) {
        const known = processes.get(node);
        // the node may have started or restarted since `prepare`. In a container, a restart also ends the shell, and `pid()` rejects
        const nodePid = await known?.shell.pid().catch(() => null);
        if (!known || nodePid !== known.pid) {
          await known?.shell.close();
          processes.set(node, await openTracer(cluster, node));
        }
        target = node;
        const threads = (await shell().run(`ls /proc/${await shell().pid()}/task`)).trim().split(/\s+/);
        const straceOptions = `-e trace=io_submit,io_getevents,write -e inject=io_getevents:delay_exit=${Math.round(severity * 1000)}`;
        await shell().run(
          `strace -q -ttt -s 8 -o ${traceFile()} ${straceOptions} ${threads.map((thread) => `-p ${thread}`).join(' ')} </dev/null >/dev/null 2>&1 & sleep 0.05`,
        );
      },
      async measure() {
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

async function openTracer(cluster: Nodes, node: Node) {
  const shell = await cluster.traceShell(node);
  return { shell, pid: await shell.pid() };
}

const TRACE_LINE = /^(\d+)\s+(\d+\.\d+)\s+(?:<\.\.\. )?(\w+)/;

/** Returns the sorted durations of disk writes. A thread calls `io_submit`, waits, and then notifies the event loop by calling `write`. */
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
