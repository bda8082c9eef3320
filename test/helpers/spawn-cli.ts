import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { packagePath } from '../../src/common/paths.js';
import type { Cleanup } from './data/made-up-runs.js';

export interface SpawnedCli {
  /** Waits for the command to end, asserts its exit status, and returns all of its output. */
  exitsWith(status: number): Promise<string>;
  /** Waits for a condition. Fails with the command's output if the command ends first. */
  runsUntil(condition: () => boolean | Promise<boolean>): Promise<void>;
  /** Like a terminal, signals the whole process group. */
  pressCtrlC(): void;
  /** Sends SIGKILL to the command, but not to its children. */
  kill(): Promise<void>;
}

/** Starts the real program. @param node the command that starts Node */
export function spawnCli(
  context: Cleanup,
  args: readonly string[],
  node: readonly string[] = [],
): SpawnedCli {
  const [program = process.execPath, ...nodeArgs] = node;
  const child = execa(program, [...nodeArgs, packagePath('dist/src/cli/main.js'), ...args], {
    env: { GITHUB_STEP_SUMMARY: '' },
    stdin: 'ignore',
    all: true,
    reject: false,
    detached: true,
    forceKillAfterDelay: 60_000,
  });
  const stop = async (signal: NodeJS.Signals) => {
    child.kill(signal);
    await child;
  };
  context.onTestFinished(() => stop('SIGTERM'));
  return {
    async exitsWith(status) {
      const { exitCode, all } = await child;
      console.log(all);
      assert.equal(exitCode, status, all);
      return all;
    },
    async runsUntil(condition) {
      while (!(await condition())) {
        const result = await Promise.race([child, sleep(500, undefined)]);
        if (result) assert.fail(`the command ended too early:\n${result.all}`);
      }
    },
    pressCtrlC() {
      assert.ok(child.pid);
      process.kill(-child.pid, 'SIGINT');
    },
    kill: () => stop('SIGKILL'),
  };
}
