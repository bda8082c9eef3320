import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import { Engine } from '../../docker/api.js';
import { pollUntil } from '../../observe/clock.js';
import { type Host, readHosts } from './hosts-file.js';

/** An ssh connection to a host. It forwards the host's Docker engine to a local Unix socket. */
export type Tunnel = Awaited<ReturnType<typeof openTunnel>>;

const RECONNECT_MS = 500;
/** Longer than `ConnectTimeout`, so that ssh can say why it has failed. */
const FIRST_ANSWER_MS = 15_000;
const REFUSED_LOGIN = /Permission denied \(|Too many authentication failures|Host key verification failed/;
/** OpenSSH uses the same words whether forwarding is forbidden, or the socket is missing or not the user's. */
const FAILED_FORWARDING = /channel \d+: open failed/;
const SSH_OPTIONS = {
  BatchMode: 'yes',
  ControlMaster: 'no',
  ControlPath: 'none',
  ExitOnForwardFailure: 'yes',
  StreamLocalBindUnlink: 'yes',
  ConnectTimeout: '10',
  // at a lower level, ssh does not report a failed forwarding
  LogLevel: 'INFO',
  // ssh ends when the host has been silent for about 9 s
  ServerAliveInterval: '3',
  ServerAliveCountMax: '3',
};

/** If this program is killed, the input ends. The script then stops ssh, and removes the folder `$0`. */
const SSH_UNTIL_INPUT_ENDS = `exec 3<&0
  (read -r line <&3; kill $$ && rm -r "$0") >/dev/null 2>&1 &
  exec ssh "$@" </dev/null 3<&-`;

export function openTunnels(file: string): Promise<Tunnel[]> {
  const { hosts, ssh_config } = readHosts(file);
  return Promise.all(hosts.map((host) => openTunnel(host, ssh_config)));
}

/**
 * Connects to a host with one ssh process. If a connection that has worked is lost, ssh is started again.
 * A refused login is never repeated, because sshd blocks a client after a few.
 */
async function openTunnel(host: Host, sshConfig: string | undefined) {
  const folder = mkdtempSync(join(tmpdir(), 'dqlite-reliability-ssh-'));
  const socket = join(folder, 'engine');
  const args = [
    ...(sshConfig ? ['-F', sshConfig] : []),
    ...Object.entries(SSH_OPTIONS).flatMap(([name, value]) => ['-o', `${name}=${value}`]),
    '-L',
    `${socket}:${host.socket}`,
    '-N',
    host.ssh,
  ];
  const closing = new AbortController();
  let hasWorked = false;
  /** The latest line of the ssh that is running, and the last words of one that has ended. */
  let sshSays = '';
  let whySshEnded = '';
  const keepConnected = async () => {
    while (!closing.signal.aborted) {
      // ssh is detached so that it survives Ctrl-C, because the clean-up needs it
      const ssh = execa('/bin/sh', ['-c', SSH_UNTIL_INPUT_ENDS, folder, ...args], {
        detached: true,
        reject: false,
        cancelSignal: closing.signal,
      });
      createInterface({ input: ssh.stderr }).on('line', (line) => {
        sshSays = line.trim() || sshSays;
      });
      const { stderr, exitCode, signal } = await ssh;
      const lines = stderr.trim().split(/[\r\n]+/);
      whySshEnded = lines.slice(-2).join('; ') || `it has ended (${signal ?? `exit code ${exitCode}`})`;
      sshSays = '';
      if (!hasWorked || REFUSED_LOGIN.test(whySshEnded)) break;
      await sleep(RECONNECT_MS, undefined, { signal: closing.signal }).catch(() => {});
    }
    rmSync(folder, { recursive: true, force: true });
  };
  const connectionLoop = keepConnected();
  const engine = new Engine(async () => socket, host.name, ['-H', `unix://${socket}`]);
  const explain = (error: Error) => {
    if (FAILED_FORWARDING.test(sshSays)) return `ssh ${host.ssh}: ${sshSays}. ${forwardingAdvice(host)}`;
    if (whySshEnded) return `ssh ${host.ssh}: ${whySshEnded}`;
    return sshSays ? `${error.message} (ssh ${host.ssh}: ${sshSays})` : error.message;
  };
  const noteSuccess = () => {
    hasWorked = true;
    sshSays = '';
    whySshEnded = '';
    return undefined;
  };
  const whyUnusable = () => engine.bytes('GET', '/_ping').then(noteSuccess, explain);
  const hasConnectedOrFailed = async () =>
    (await whyUnusable()) === undefined || whySshEnded !== '' || FAILED_FORWARDING.test(sshSays);
  await pollUntil(hasConnectedOrFailed, { everyMs: 50, forMs: FIRST_ANSWER_MS });
  const close = () => {
    closing.abort();
    return connectionLoop;
  };
  return { host, engine, whyUnusable, close };
}

function forwardingAdvice({ ssh, socket }: Host): string {
  return (
    `The login works, but ${socket} cannot be forwarded. If \`ssh ${ssh} docker ps\` fails, start the engine there, ` +
    'or add the user to the group docker. Otherwise check `socket` in the hosts file, and set AllowTcpForwarding ' +
    'and AllowStreamLocalForwarding to yes in the host’s sshd_config'
  );
}

export const reportOn = async ({ host, whyUnusable }: Tunnel) => ({ host, problem: await whyUnusable() });

/** @throws UserError that names every host that cannot be used */
export function requireUsableHosts(reports: readonly Awaited<ReturnType<typeof reportOn>>[]): void {
  const problems = reports.flatMap(({ host, problem }) => (problem ? [`host ${host.name}: ${problem}`] : []));
  if (problems.length > 0) throw new UserError(problems.join('\n'));
}
