// Starts vitest and the other development programs. Each function returns whether its program passed.

import { join } from 'node:path';
import { execa } from 'execa';
import { print } from '../../src/cli/terminal.js';
import { interruptible } from '../../src/common/interrupt.js';
import { packagePath, packageRoot } from '../../src/common/paths.js';
import type { Runner } from './docker-user.js';
import type { Kind } from './kinds.js';

export function passes(
  program: string,
  args: readonly string[],
  runner: Runner = { cwd: packageRoot },
): Promise<boolean> {
  return interruptible(async (cancelSignal) => {
    const options = { ...runner, stdio: 'inherit', cancelSignal, reject: false } as const;
    return !(await execa(join(runner.cwd, 'node_modules/.bin', program), args, options)).failed;
  });
}

export function vitest(kinds: readonly Kind[], args: readonly string[], runner?: Runner): Promise<boolean> {
  return passes('vitest', vitestArgs(kinds, args), runner);
}

/** Linux shares the CPU among sessions first, so the tests get a session of their own, with the lowest priority too. */
const WHEN_IDLE = 'echo 19 2>/dev/null >/proc/self/autogroup; exec chrt --idle 0 "$@"';

/** Runs tests in the CPU time that nothing else wants. Prints their output at the end. */
export function vitestWhenIdle(kinds: readonly Kind[], env: Runner['env']): Promise<boolean> {
  const command = [packagePath('node_modules/.bin/vitest'), ...vitestArgs(kinds, [])];
  return interruptible(async (cancelSignal) => {
    const options = {
      cwd: packageRoot,
      env,
      detached: true,
      all: true,
      cancelSignal,
      reject: false,
    } as const;
    const { failed, all } = await execa('sh', ['-c', WHEN_IDLE, 'sh', ...command], options);
    print(`${all}\n`);
    return !failed;
  });
}

function vitestArgs(kinds: readonly Kind[], args: readonly string[]): string[] {
  return ['run', ...kinds.map((kind) => `--project=${kind}`), ...args];
}
