import { print } from '../../src/cli/terminal.js';
import { Interrupted } from '../../src/common/interrupt.js';

export interface Stage {
  readonly passed: boolean;
  /** Its result, time and name. */
  readonly line: string;
}

export async function stage(name: string, work: () => Promise<boolean>): Promise<Stage> {
  const start = performance.now();
  const passed = await work();
  const line = `${passed ? 'passed' : 'FAILED'} in ${Math.round((performance.now() - start) / 1000)} s: ${name}\n`;
  print(line);
  return { passed, line };
}

/** Runs steps one after another, and prints the error of the first that fails. */
export async function allSucceed(steps: readonly (() => Promise<void>)[]): Promise<boolean> {
  try {
    for (const step of steps) await step();
    return true;
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    print(`${(error as Error).message}\n`);
    return false;
  }
}
