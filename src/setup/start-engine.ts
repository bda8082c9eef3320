import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { UserError } from '../common/errors.js';
import { readIfThere } from '../common/read-if-there.js';
import { indent } from '../common/say.js';
import { run, tail } from './command.js';
import type { Host } from './host.js';

const TIMEOUT_S = 60;

const PATHS = {
  log: '/var/log/dockerd.log',
  enginePid: '/var/run/docker.pid',
  containerdPid: '/var/run/docker/containerd/containerd.pid',
};

/** Starts the Docker engine and waits until it answers. Without systemd, the engine is a process that outlives this program. */
export async function startEngine(host: Host, isAnswering: () => Promise<boolean>, paths = PATHS) {
  if (host.hasSystemd) await run(host, 'systemctl', ['start', 'docker']);
  const hasExited = host.hasSystemd ? () => false : startWithoutSystemd(host, paths);
  const details = () => (host.hasSystemd ? 'to see why: systemctl status docker' : describeLog(paths.log));
  const deadline = Date.now() + TIMEOUT_S * 1000;
  while (!(await isAnswering())) {
    if (hasExited()) throw new UserError(`ended right after its start; ${details()}`);
    if (Date.now() > deadline) throw new UserError(`did not answer within ${TIMEOUT_S} s; ${details()}`);
    await sleep(200);
  }
}

function describeLog(log: string): string {
  const warningsAndErrors = (readIfThere(log) ?? '').replace(/^.*\blevel=(?:debug|info)\b.*\n/gm, '');
  return `the last lines of ${log}:\n${indent(tail(warningsAndErrors))}`;
}

/** Starts an engine unless one is running. Returns a function that tells whether the engine has exited. */
function startWithoutSystemd(host: Host, { log, enginePid, containerdPid }: typeof PATHS): () => boolean {
  const isEngineRunning = () => isRunning(enginePid, 'dockerd');
  // remove the PID files that killed processes left, or the engine refuses to start if another process now has the same number
  if (!isRunning(containerdPid, 'containerd')) rmSync(containerdPid, { force: true });
  if (isEngineRunning()) return () => !isEngineRunning();
  rmSync(enginePid, { force: true });
  const proxies = Object.entries(process.env).filter(([name]) => /^(https?|no)_proxy$/i.test(name));
  // a shell redirects the output to the log, because the engine outlives this process and so cannot write to a pipe
  const engine = execa('/bin/sh', ['-c', 'exec dockerd >>"$0" 2>&1', log], {
    env: { PATH: host.path, HOME: process.env['HOME'] ?? '/root', ...Object.fromEntries(proxies) },
    extendEnv: false,
    cwd: '/',
    detached: true,
    cleanup: false,
    reject: false,
    stdio: 'ignore',
  });
  engine.nodeChildProcess.unref();
  // another program may have started an engine a moment earlier. Then ours exits at once, but the other engine will answer
  return () =>
    (engine.nodeChildProcess.exitCode ?? engine.nodeChildProcess.signalCode) !== null && !isEngineRunning();
}

function isRunning(file: string, name: string): boolean {
  const pid = Number.parseInt(readIfThere(file) ?? '', 10);
  const [, command, state] = /^\d+ \((.*)\) (\S)/.exec(readIfThere(`/proc/${pid}/stat`) ?? '') ?? [];
  return command === name && state !== 'Z';
}
