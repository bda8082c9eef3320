import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import { Engine } from '../../docker/api.js';
import { pollUntil } from '../../observe/clock.js';
import { type Host, readHosts } from './hosts-file.js';

/** An ssh connection to a host. It forwards the host's Docker engine to a local Unix socket. */
export type Tunnel = Awaited<ReturnType<typeof openTunnel>>;

const RECONNECT_MS = 500;
const SSH_OPTIONS = {
  BatchMode: 'yes',
  ControlMaster: 'no',
  ControlPath: 'none',
  ExitOnForwardFailure: 'yes',
  StreamLocalBindUnlink: 'yes',
  ConnectTimeout: '10',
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

/** Connects to a host with one ssh process. If the connection is lost, ssh is started again. */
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
  let sshError = '';
  const keepConnected = async () => {
    while (!closing.signal.aborted) {
      // ssh is detached so that it survives Ctrl-C, because the clean-up needs it
      const ssh = await execa('/bin/sh', ['-c', SSH_UNTIL_INPUT_ENDS, folder, ...args], {
        detached: true,
        reject: false,
        all: true,
        cancelSignal: closing.signal,
      });
      sshError = ssh.all.trim().split('\n').at(-1) ?? '';
      await sleep(RECONNECT_MS, undefined, { signal: closing.signal }).catch(() => {});
    }
    rmSync(folder, { recursive: true, force: true });
  };
  const connectionLoop = keepConnected();
  const engine = new Engine(async () => socket, host.name, ['-H', `unix://${socket}`]);
  const whyUnusable = () =>
    engine.bytes('GET', '/_ping').then(
      () => undefined,
      (error: Error) => (existsSync(socket) || !sshError ? error.message : `ssh ${host.ssh}: ${sshError}`),
    );
  const hasConnectedOrFailed = async () => (await whyUnusable()) === undefined || sshError !== '';
  await pollUntil(hasConnectedOrFailed, { everyMs: 50, forMs: 10_000 });
  const close = () => {
    closing.abort();
    return connectionLoop;
  };
  return { host, engine, whyUnusable, close };
}

export const reportOn = async ({ host, whyUnusable }: Tunnel) => ({ host, problem: await whyUnusable() });

/** @throws UserError that names every host that cannot be used */
export function requireUsableHosts(reports: readonly Awaited<ReturnType<typeof reportOn>>[]): void {
  const problems = reports.flatMap(({ host, problem }) => (problem ? [`host ${host.name}: ${problem}`] : []));
  if (problems.length > 0) throw new UserError(problems.join('\n'));
}
