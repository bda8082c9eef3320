import { readFile } from 'node:fs/promises';
import type { Containers } from '../../containers/containers.js';
import { type DriverProcess, MAX_EARLY_EXIT_MS } from '../../model/cluster.js';
import { CLIENT_NODE } from '../../model/node.js';
import type { StackCompose } from '../compose/read.js';
import { copyFiles } from './files.js';
import { resultsRedactor } from './redact-results.js';
import type { Verify } from './verify.js';

/** The exit code after SIGKILL, which leaves a program no time to write what it has buffered. */
export const KILLED = 137;

/** A load that ends by itself gets this long to do so. pgbench waits for its open transactions, and loses its buffer to any signal. */
const MAX_OWN_END_MS = 40_000;
/** Any other load gets this long for the requests that were due last. */
const DRAIN_MS = 2000;

interface Options {
  readonly compose: StackCompose;
  readonly durationS: number;
  /** Whether it did so in the trial. */
  readonly endsByItself: boolean;
  readonly verify?: Verify | undefined;
  /** Rejects when the run cannot go on. */
  readonly breakdown?: Promise<never>;
}

/** Returns the driver for a stack's own load, whose container has the name of the client, and is not started yet. */
export function ownLoadProcess(
  containers: Containers,
  options: Options,
): DriverProcess & Required<Pick<DriverProcess, 'own'>> {
  const { compose, durationS, endsByItself, verify, breakdown } = options;
  const { machine, id } = containers.of(CLIENT_NODE);
  let beganAt: number | undefined;
  const ownExit = containers.exitOf(CLIENT_NODE, 'next-exit').then((code) => {
    // tools tell by their exit code that requests failed, or that a signal came. That is no failure of a load that has lasted
    const hasLasted =
      beganAt !== undefined && performance.now() - beganAt >= 1000 * durationS - MAX_EARLY_EXIT_MS;
    return hasLasted && code !== KILLED ? 0 : code;
  });
  const exit = breakdown ? Promise.race([ownExit, breakdown]) : ownExit;
  exit.catch(() => {}); // avoids an unhandled rejection if the run has already failed
  const files = { engine: machine.engine, id, file: compose.stack.description.load!.file };
  return {
    node: CLIENT_NODE,
    exit,
    copyOutput: (folder) => copyFiles(files, folder, resultsRedactor(compose.secrets)),
    own: {
      async hasBegun() {
        if (await hasSentPackets(containers.of(CLIENT_NODE).pid)) beganAt ??= performance.now();
        return beganAt !== undefined;
      },
      patienceMs: endsByItself ? MAX_OWN_END_MS : DRAIN_MS,
      stop: () => containers.post(CLIENT_NODE, 'stop'),
      verify,
    },
  };
}

/** A tool may need seconds to start, and its file may stay empty until it ends. So its first packet marks its start. */
async function hasSentPackets(pid: number | undefined): Promise<boolean> {
  if (!pid) return false;
  // some machines hide the processes of other users
  const text = await readFile(`/proc/${pid}/net/snmp`, 'utf8').catch(() => undefined);
  if (text === undefined) return true;
  const counter = (protocol: string, name: string) => {
    const lines = text.split('\n').filter((line) => line.startsWith(`${protocol}:`));
    const [names = [], values = []] = lines.map((line) => line.split(' '));
    return Number(values[names.indexOf(name)]);
  };
  return counter('Tcp', 'OutSegs') > 0 || counter('Udp', 'OutDatagrams') > 0;
}
