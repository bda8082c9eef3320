// The program of the two containers that run a user's file, on Debian's Node. The watcher decides when the stack is ready (readiness.ts), and
// then asks the nodes for the leader until the collector ends. The load is described in docs/reference/client.md. Both have the user's
// node_modules, read-only, and each file that the code or a variable names by a relative path.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { redactor } from '../compose/redact.js';
import type { Stack } from '../stack.js';
import { placeOf } from './calls.js';
import { runLoad } from './load.js';
import { AGENT_FILES, AGENT_FOLDER, RESULTS_FOLDER, type Task } from './protocol.js';
import { errorText, Mistake, show } from './values.js';
import { watch } from './watch.js';

/** A client may log each failed request. Beyond this many characters, its output is left out. */
const MAX_LOG_LENGTH = 1_000_000;
const MAX_LOGGED_ERRORS = 100;

const task: Task = JSON.parse(readFileSync(join(AGENT_FOLDER, AGENT_FILES.task), 'utf8'));
const redact = redactor([...task.secrets]);
const writeUnfiltered = process.stdout.write.bind(process.stdout);
const print = (line: string) => writeUnfiltered(`${line}\n`);

filterOutput();
logUncaughtErrors();
Object.assign(process.env, task.variables);

if (task.role === 'watcher') {
  // the socket also closes if the collector is killed
  const collector = createConnection(join(AGENT_FOLDER, AGENT_FILES.socket)).on('close', () =>
    process.exit(0),
  );
  await watch(loadStack, task.addresses, collector, redact);
} else {
  const stop = new AbortController();
  process.on('SIGTERM', () => stop.abort()).on('SIGINT', () => stop.abort());
  // without a listener, SIGUSR1 would start Node's inspector
  process.on('SIGUSR1', () => {});
  const settled = once(process, 'SIGUSR1');
  try {
    const announce = (event: object) => print(JSON.stringify(event));
    await runLoad(await loadStack(), task.config, {
      folder: RESULTS_FOLDER,
      stop: stop.signal,
      settled,
      announce,
      redact,
    });
    process.exit(0); // the user's client still has connections
  } catch (error) {
    print(redact(`error: ${errorText(error)}`));
    process.exit(1);
  }
}

async function loadStack(): Promise<Stack> {
  const { default: stack } = await import(join(AGENT_FOLDER, AGENT_FILES.stack)).catch((error) => {
    console.error(error);
    throw new Mistake(`the file cannot be loaded: ${errorText(error)}${placeOf(error)}${adviceFor(error)}`);
  });
  if (typeof stack?.connect === 'function' || stack?.load) return stack;
  throw new Mistake(`expected a default export with the function connect, received ${show(stack, 0)}`);
}

function adviceFor(error: NodeJS.ErrnoException | undefined): string {
  if (error?.code === 'ENOENT')
    return '. The container only has the files that the code names by a relative path, such as certs/ca.pem';
  if (error?.code?.endsWith?.('MODULE_NOT_FOUND')) return '. Run npm install';
  return `. It runs on Debian's Node ${process.version}`;
}

/** Hides the secrets in all that the user's code prints, and limits its length. */
function filterOutput(): void {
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
function logUncaughtErrors(): void {
  let count = 0;
  const log = (error: unknown) => {
    if (++count <= MAX_LOGGED_ERRORS) console.error(`uncaught: ${inspect(error)}`);
    if (count === MAX_LOGGED_ERRORS) console.error('further uncaught errors are left out');
  };
  process.on('uncaughtException', log).on('unhandledRejection', log);
}
