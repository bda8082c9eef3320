import { ExecaError, execa, type Options, type Result } from 'execa';
import { UserError } from '../common/errors.js';
import { indent } from '../common/say.js';
import type { Host } from './host.js';

/** Runs a command and returns its standard output. @throws UserError with the command and the end of its output */
export async function run(host: Host, command: string, args: readonly string[], options: Options = {}) {
  try {
    const { stdout } = await execa(command, args, { ...execaOptionsFor(host), all: true, ...options });
    return String(stdout);
  } catch (error) {
    if (!(error instanceof ExecaError)) throw error;
    const output = tail(String(error.all ?? '')) || error.originalMessage;
    throw new UserError(`${error.escapedCommand} failed:\n${indent(output)}`, { cause: error });
  }
}

/** Returns options for execa, so that commands are found in the host's path and cannot wait for input. */
export function execaOptionsFor(host: Host): { env: { PATH: string }; stdin: 'ignore' } {
  return { env: { PATH: host.path }, stdin: 'ignore' };
}

/** Runs a read-only docker command. Never throws: the result says whether the command failed. */
export async function queryDocker(host: Host, ...args: string[]): Promise<Result<{ reject: false }>> {
  return execa('docker', args, { ...execaOptionsFor(host), timeout: 15_000, reject: false });
}

export function tail(text: string): string {
  return text.trimEnd().split('\n').slice(-15).join('\n');
}

export async function aptInstall(host: Host, packages: readonly string[]): Promise<void> {
  const options = ['-y', '--no-install-recommends', '--no-remove', '-o', 'DPkg::Lock::Timeout=300'];
  const env = { PATH: host.path, DEBIAN_FRONTEND: 'noninteractive', NEEDRESTART_MODE: 'l' };
  await run(host, 'apt-get', ['install', ...options, ...packages], { env });
}

/** Fetches the package lists. Ignores a failure, since it may concern sources that are not needed. */
export async function aptUpdate(host: Host): Promise<void> {
  await run(host, 'apt-get', ['update', '-o', 'DPkg::Lock::Timeout=300']).catch((error) => {
    if (!(error instanceof UserError)) throw error;
  });
}

export async function firstAvailable(host: Host, packages: readonly string[]): Promise<string | undefined> {
  // without LC_ALL=C, apt answers in the user's language
  const env = { PATH: host.path, LC_ALL: 'C' };
  const output = await run(host, 'apt-cache', ['policy', ...packages], { env });
  const available = new Set(
    [...output.matchAll(/^(\S+):\n(?:\s+.*\n)*?\s+Candidate: (?!\(none\))/gm)].map(([, name]) => name),
  );
  return packages.find((name) => available.has(name));
}
