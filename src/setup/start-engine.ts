import { existsSync, rmSync } from 'node:fs';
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
export async function startEngine(
  host: Host,
  isAnswering: () => Promise<boolean>,
  { log, enginePid, containerdPid } = PATHS,
): Promise<void> {
  if (host.hasSystemd) {
    await run(host, 'systemctl', ['start', 'docker']);
    const never = () => false;
    return waitForEngine(isAnswering, never, () => 'to see why, type systemctl status docker');
  }
  const isEngineRunning = () => isRunning(enginePid, 'dockerd');
  removeStalePidFile(enginePid, 'dockerd');
  removeStalePidFile(containerdPid, 'containerd');
  const hasOursEnded = isEngineRunning() ? () => true : spawnEngine(host, log);
  // another program may have started an engine a moment earlier. Then ours ends at once, but the other engine will answer
  const isGone = () => hasOursEnded() && !isEngineRunning();
  await waitForEngine(
    isAnswering,
    isGone,
    () => `the last lines of ${log}:\n${indent(tail(warningsAndErrors(readIfThere(log) ?? '')))}`,
  );
}

function warningsAndErrors(log: string): string {
  return log.replace(/^.*\blevel=(?:debug|info)\b.*\n/gm, '');
}

function spawnEngine(host: Host, log: string): () => boolean {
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
  let hasEnded = false;
  engine.finally(() => {
    hasEnded = true;
  });
  engine.unref();
  return () => hasEnded;
}

async function waitForEngine(
  isAnswering: () => Promise<boolean>,
  isGone: () => boolean,
  details: () => string,
): Promise<void> {
  const deadline = Date.now() + TIMEOUT_S * 1000;
  while (!(await isAnswering())) {
    if (isGone()) throw new UserError(`ended right after its start; ${details()}`);
    if (Date.now() > deadline) throw new UserError(`did not answer within ${TIMEOUT_S} s; ${details()}`);
    await sleep(200);
  }
}

/** Removes the PID file that a killed process left. Otherwise the engine refuses to start if another process now has the same number. */
function removeStalePidFile(file: string, name: string): void {
  if (existsSync(file) && !isRunning(file, name)) rmSync(file, { force: true });
}

function isRunning(file: string, name: string): boolean {
  const pid = Number.parseInt(readIfThere(file) ?? '', 10);
  const [, command, state] = /^\d+ \((.*)\) (\S)/.exec(readIfThere(`/proc/${pid}/stat`) ?? '') ?? [];
  return command === name && state !== 'Z';
}
