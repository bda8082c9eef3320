import { execa } from 'execa';
import type { NetworkShell, TraceShell } from '../model/cluster.js';
import type { Engine } from './api.js';

/**
 * Opens a shell in a container's network namespace. The shell runs in a second container, which has the network tools. All commands share
 * the shell, because starting one for each command would take too long.
 */
export function openNetworkShell(
  { cpus, cliOptions }: Engine,
  container: string,
  image: string,
  label: string,
): Promise<NetworkShell> {
  const options = ['--network', `container:${container}`, '--cap-add', 'NET_ADMIN', '--label', label];
  // the shell gets the largest CPU weight, so that nfq-delay, which runs in it, delays packets precisely even if the host is busy
  options.push('--cpu-shares', '262144');
  if (cpus) options.push('--cpuset-cpus', cpus);
  return openShell('docker', [...cliOptions, 'run', '--rm', '-i', ...options, image, 'sh']);
}

/** Opens a shell that can see and trace the processes of a container. The shell runs in a second container. */
export async function openTraceShell(
  { cpus, cliOptions }: Engine,
  container: string,
  image: string,
  label: string,
): Promise<TraceShell> {
  const options = ['--network', 'none', '--pid', `container:${container}`, '--cap-add', 'SYS_PTRACE'];
  options.push('--label', label, '--tmpfs', '/trace');
  if (cpus) options.push('--cpuset-cpus', cpus);
  const shell = await openShell('docker', [...cliOptions, 'run', '--rm', '-i', ...options, image, 'sh']);
  return {
    ...shell,
    folder: '/trace',
    // process 1 is the container's init, whose child is the node
    pid: async () => Number(await shell.run('pgrep -P 1')),
  };
}

export type Shell = Awaited<ReturnType<typeof openShell>>;

/** Makes a text one word of a shell's command. */
export const quoted = (text: string | number): string => `'${String(text).replaceAll("'", `'\\''`)}'`;

/** Runs a command that starts a shell, and returns the shell. Concurrent calls of `run` and `runBuffered` are queued. */
export async function openShell(
  command: string,
  args: readonly string[],
  options: { env?: Record<string, string>; detached?: boolean } = {},
) {
  const shell = execa(command, args, { ...options, reject: false, buffer: false });
  let complaint = '';
  shell.stderr.setEncoding('utf8').on('data', (text: string) => {
    complaint = text.trim();
  });
  let received = '';
  let onData = () => {};
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    received += text;
    onData();
  });
  const runNow = (line: string, input: string) =>
    new Promise<string>((resolve, reject) => {
      received = '';
      const onExit = () =>
        reject(new Error(`the shell ended before it could run: ${line}${complaint && ` (${complaint})`}`));
      if (shell.nodeChildProcess.exitCode !== null || shell.nodeChildProcess.signalCode !== null)
        return onExit();
      shell.nodeChildProcess.once('exit', onExit);
      onData = () => {
        const end = /\n<end (\d+)>\n$/.exec(received);
        if (!end) return;
        shell.nodeChildProcess.off('exit', onExit);
        const output = received.slice(0, end.index);
        if (end[1] === '0') resolve(output);
        else reject(new Error(`${line}: ${output.trim()}`));
      };
      shell.stdin.write(`${input}\n`);
    });
  let queue: Promise<unknown> = Promise.resolve();
  const enqueue = (line: string, input: string) => {
    const start = () => runNow(line, input);
    const result = queue.then(start, start);
    queue = result;
    return result;
  };
  const run = (line: string) => enqueue(line, `{ ${line} ; } 2>&1; printf '\\n<end %s>\\n' $?`);
  await run('true');
  return {
    run,
    /**
     * Like `run`, but faster over ssh, because the output is sent in one piece. Nagle's algorithm would delay a second small piece by
     * 40 ms. Variables that the command sets are lost.
     */
    runBuffered: (line: string) =>
      enqueue(line, `reply=$( { ${line} ; } 2>&1 ); printf '%s\\n<end %s>\\n' "$reply" $?`),
    ended: shell.then(() => {}),
    async close() {
      shell.stdin.end();
      await shell;
    },
  };
}
