// A thread that owns the control socket, so that it hears Interrupt while a cell blocks the main thread.

import { type Runtime, Session } from 'node:inspector/promises';
import { createRequire } from 'node:module';
import { setTimeout as pause } from 'node:timers/promises';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { ZmqServer } from 'tslab/dist/jupyter.js';
import type { ControlSettings, FromControl, ToControl } from './control.js';
import { readRequest, replyFrames } from './wire.js';

/** Ending code by force is the last resort, so the main thread gets this long to stop by itself. */
const PATIENCE_MS = 300;

const { address, key, closed, pending } = workerData as ControlSettings;
const main = parentPort as MessagePort;
const tellMain = (message: FromControl): void => main.postMessage(message);
// the main thread has loaded this copy of zeromq already
const zeromq = createRequire(import.meta.resolve('tslab'))('zeromq');
const socket: ZmqServer['control'] = new zeromq.Router({ sendTimeout: 0 });
const isPending = (): boolean => Atomics.load(pending, 0) === 1;
let isWatching = false;

main.on('message', (message: ToControl) => {
  if (message === 'close') socket.close();
  else void socket.send(message);
});

await socket.bind(address);
for await (const frames of socket) {
  const request = readRequest(frames, key);
  if (request?.header.msg_type === 'interrupt_request') {
    if (!isPending()) void interrupt();
    await socket.send(replyFrames(request, 'interrupt_reply', { status: 'ok' }, key));
  } else if (request) tellMain(frames);
}
main.close();
Atomics.store(closed, 0, 1);
Atomics.notify(closed, 0);

async function interrupt(): Promise<void> {
  Atomics.store(pending, 0, 1);
  const session = inspectMainThread();
  // there is no answer while the cell waits in execSync
  await Promise.race([evaluate(session, '__stopAwaits()'), pause(PATIENCE_MS)]);
  session.disconnect();
  try {
    process.kill(-process.pid, 'SIGINT'); // also ends the programs that the cell has started
  } catch {} // Windows has no process groups
  tellMain('interrupt');
  // two debuggers would pause and resume the main thread at cross purposes
  if (!isWatching) await watch();
}

async function watch(): Promise<void> {
  isWatching = true;
  const session = inspectMainThread();
  // one request may cause several pauses. After `disconnect`, the main thread resumes by itself
  session.on('Debugger.paused', () => endCodeOfCell(session).catch(() => {}));
  await pause(PATIENCE_MS);
  while (isPending()) {
    await session.post('Debugger.enable');
    // without a pause, the cell could end after the look at the stack, and the kernel's code would be ended in its place
    await session.post('Debugger.pause');
    await pause(PATIENCE_MS);
  }
  session.disconnect();
  isWatching = false;
}

/** The inspector runs its commands in the main thread, even in the middle of a loop. */
function inspectMainThread(): Session {
  const session = new Session();
  session.connectToMainThread();
  return session;
}

/** Resumes the main thread. Leaves the compiler and the library's own tasks to finish. */
async function endCodeOfCell(session: Session): Promise<void> {
  const isInCell = await evaluate(session, 'new Error().stack.includes("evalmachine.")');
  await session.post('Debugger.resume', { terminateOnResume: isInCell === true && isPending() });
}

async function evaluate(session: Session, expression: string): Promise<unknown> {
  // if the main thread pauses within a command, Node delivers no more commands, not even the one to resume
  const command = { expression, disableBreaks: true } as Runtime.EvaluateParameterType;
  const answer = await session.post('Runtime.evaluate', command).catch(() => undefined);
  return answer?.result.value;
}
