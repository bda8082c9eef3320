// What the agent's programs share. The watcher decides when the stack is ready (readiness.ts), and then answers the collector's questions
// until that ends. The load is described in docs/reference/client.md.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect } from 'node:util';
import type { AnyStack } from '../../model/stack.js';
import { placeOf } from './calls.js';
import { AGENT_FILES } from './protocol.js';
import { errorText, Mistake, show } from './values.js';

/** A client may log each failed request. Beyond this many characters, its output is left out. */
const MAX_LOG_LENGTH = 1_000_000;
const MAX_LOGGED_ERRORS = 100;

/** An agent is one bundle, which lies beside its other files. */
export const agentFile = (name: string): string => join(import.meta.dirname, name);

export const readTask = <T>(): T => JSON.parse(readFileSync(agentFile(AGENT_FILES.task), 'utf8'));

/** @param adviceFor says what to do about an error while the file loads */
export async function loadStack(
  adviceFor: (error?: NodeJS.ErrnoException) => string = () => '',
): Promise<AnyStack> {
  const { default: stack } = await import(pathToFileURL(agentFile(AGENT_FILES.stack)).href).catch((error) => {
    console.error(error);
    const advice = error?.code?.endsWith?.('MODULE_NOT_FOUND') ? '. Run npm install' : adviceFor(error);
    throw new Mistake(`the file cannot be loaded: ${errorText(error)}${placeOf(error)}${advice}`);
  });
  if (typeof stack?.connect === 'function' || stack?.load) return stack;
  throw new Mistake(`expected a default export with the function connect, received ${show(stack, 0)}`);
}

const writeUnfiltered = process.stdout.write.bind(process.stdout);
export const print = (line: string): boolean => writeUnfiltered(`${line}\n`);

/** Ends the process when the load has ended, because the user's client still has connections. */
export async function exitAfter(load: Promise<void>, redact: (text: string) => string): Promise<never> {
  try {
    await load;
    process.exit(0);
  } catch (error) {
    print(redact(`error: ${errorText(error)}`));
    process.exit(1);
  }
}

/** Hides the secrets in all that the user's code prints, and limits its length. */
export function filterOutput(redact: (text: string) => string): void {
  let length = 0;
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      if (length <= MAX_LOG_LENGTH) {
        const text = redact(Buffer.from(chunk).toString());
        length += text.length;
        // ends each text with a line break, because the collector reads the load's events as whole lines
        write(
          `${text.replace(/\n?$/, '\n')}${length > MAX_LOG_LENGTH ? 'further output is left out\n' : ''}`,
        );
      }
      const callback = rest.at(-1);
      if (typeof callback === 'function') process.nextTick(callback);
      return true;
    };
  }
}

/** Many clients emit the event `error` when a connection breaks, which would end the process. */
export function logUncaughtErrors(): void {
  let count = 0;
  const log = (error: unknown) => {
    if (++count <= MAX_LOGGED_ERRORS) console.error(`uncaught: ${inspect(error)}`);
    if (count === MAX_LOGGED_ERRORS) console.error('further uncaught errors are left out');
  };
  process.on('uncaughtException', log).on('unhandledRejection', log);
}
