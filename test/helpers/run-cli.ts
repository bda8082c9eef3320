import { newProgram } from '../../src/cli/program.js';
import { runCommand } from '../../src/cli/run-command.js';
import { type Output, withOutput } from '../../src/common/output.js';

/** What was written, without the last line end. `all` has both streams, in the order of writing. */
export type Written = Record<'stdout' | 'stderr' | 'all', string>;

/** Runs a command line of dqlite-reliability in this process. Only one command at a time can have another `cwd`. */
export async function runCli(
  args: readonly string[],
  { cwd }: { cwd?: string } = {},
): Promise<Written & { exitCode: number }> {
  const before = process.cwd();
  const { output, written } = recorder();
  if (cwd) process.chdir(cwd);
  try {
    return { exitCode: await runCommand(newProgram(), args, output), ...written() };
  } finally {
    if (cwd) process.chdir(before);
  }
}

/** Returns the result of `work`, and what it wrote. */
export async function recording<T>(work: () => Promise<T>): Promise<Written & { result: T }> {
  const { output, written } = recorder();
  return { result: await withOutput(output, work), ...written() };
}

function recorder(): { output: Output; written(): Written } {
  const texts = { stdout: '', stderr: '', all: '' };
  const stream = (name: 'stdout' | 'stderr') => ({
    write(text: string) {
      texts[name] += text;
      texts.all += text;
    },
  });
  const trimmed = (name: keyof Written) => texts[name].replace(/\n$/, '');
  return {
    output: { stdout: stream('stdout'), stderr: stream('stderr') },
    written: () => ({ stdout: trimmed('stdout'), stderr: trimmed('stderr'), all: trimmed('all') }),
  };
}
