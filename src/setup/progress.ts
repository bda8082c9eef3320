import { UserError } from '../common/errors.js';
import { run } from './command.js';
import type { Host } from './host.js';
import type { Say } from './satisfy.js';

const TICK_S = 10;

interface Watch {
  say: Say;
  cancelSignal: AbortSignal;
  /** The command is stopped once it has printed nothing for this long. */
  patienceS: number;
}

/** Runs a slow command, and regularly shows its latest line. @throws UserError if it fails, or makes no progress */
export async function runWithProgress(
  host: Host,
  command: string,
  args: readonly string[],
  watch: Watch,
): Promise<void> {
  const { say, cancelSignal, patienceS } = watch;
  const stalled = new AbortController();
  let newLine = '';
  let silentS = 0;
  const timer = setInterval(() => {
    silentS = newLine ? 0 : silentS + TICK_S;
    if (silentS >= patienceS) stalled.abort();
    else say(`  ${newLine || `no progress for ${silentS} s, giving up at ${patienceS} s`}`);
    newLine = '';
  }, 1000 * TICK_S);
  function* noteLine(line: unknown): Generator<unknown> {
    newLine = String(line).trim() || newLine;
    yield line;
  }
  const options = {
    stdout: noteLine,
    stderr: noteLine,
    cancelSignal: AbortSignal.any([cancelSignal, stalled.signal]),
  };
  try {
    await run(host, command, args, options);
  } catch (cause) {
    if (!stalled.signal.aborted) throw cause;
    throw new UserError(`${[command, ...args].join(' ')} made no progress for ${patienceS} s`, { cause });
  } finally {
    clearInterval(timer);
  }
}
