import { execa } from 'execa';
import { findCompose } from '../../docker/compose-command.js';
import { filterKeys, printConfig } from './config.js';

interface Options {
  readonly cwd: string;
  /** A Compose file of ours, in place of the user's. */
  readonly file?: object;
  readonly env?: Record<string, string>;
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
}

/** Runs Compose, and does not throw if it fails. Variables of the shell such as COMPOSE_FILE are meant for other stacks, and are left out. */
export async function runCompose(args: readonly string[], { cwd, file, env, timeoutMs, signal }: Options) {
  const { command } = await findCompose();
  const shell = filterKeys(process.env, (key) => !/^COMPOSE_(FILE|PROFILES|ENV_FILES)$/.test(key));
  const { failed, timedOut, stdout, stderr, all } = await execa(
    command[0]!,
    [...command.slice(1), ...(file ? ['-f', '-'] : []), ...args],
    {
      cwd,
      input: file ? printConfig(file) : '',
      env: { ...shell, ...env, COMPOSE_ANSI: 'never' },
      extendEnv: false,
      reject: false,
      all: true,
      timeout: timeoutMs ?? 0,
      ...(signal && { cancelSignal: signal }),
    },
  );
  signal?.throwIfAborted();
  return { failed, timedOut, stdout, stderr, all };
}

/** Lines in which Compose tells its progress, such as `Creating x ... done` and `Container x Started`. */
const PROGRESS = /^(Creating |\s*(Container|Volume|Network) \S+ +(Creat|Start|Wait|Health|Exit)\w+\s*$)/;

/** Returns the end of a program's output, where the cause of a failure is. */
export function lastLines(output: string, count: number): string {
  const lines = output.split(/[\r\n]+/).filter((line) => line.trim() && !PROGRESS.test(line));
  return [...new Set(lines)].slice(-count).join('\n');
}
