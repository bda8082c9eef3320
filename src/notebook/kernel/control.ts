import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { ZmqServer } from 'tslab/dist/jupyter.js';
import { packagePath } from '../../common/paths.js';

export interface ControlSettings {
  address: string;
  key: string;
  /** The thread sets it to 1 once it has closed its socket. */
  closed: Int32Array;
  /** 1 from an Interrupt until the main thread has handled it. A message would come too late to protect the next cell. */
  pending: Int32Array;
}

/** An array has the frames of a message. */
export type ToControl = 'close' | (Uint8Array | string)[];
export type FromControl = 'interrupt' | Uint8Array[];

/** The thread also sends SIGINT, which may arrive a little after its message. */
const SIGNAL_DELAY_MS = 20;
const CLOSE_PATIENCE_MS = 2000;

/** Replaces the control socket by the thread of control-main.ts, which passes on all requests but `interrupt_request`. */
export function startControlThread(server: ZmqServer, port: number): void {
  const { transport, ip, key } = server.connInfo;
  const [closed, pending] = [sharedFlag(), sharedFlag()];
  const workerData: ControlSettings = { address: `${transport}://${ip}:${port}`, key, closed, pending };
  const thread = new Worker(packagePath('dist/src/notebook/kernel/control-main.js'), { workerData });
  const tellThread = (message: ToControl): void => thread.postMessage(message);
  server.control.close();
  server.control = { send: tellThread, close: () => tellThread('close') } as unknown as ZmqServer['control'];
  let handled = Promise.withResolvers<void>();
  thread.on('message', async (message: FromControl) => {
    if (message !== 'interrupt')
      return server.handleShellMessage(server.control, ...message.map((frame) => Buffer.from(frame)));
    process.emit('SIGINT');
    await pause(SIGNAL_DELAY_MS);
    Atomics.store(pending, 0, 0);
    handled.resolve();
    handled = Promise.withResolvers();
  });
  // an Interrupt must not hit a cell that was sent after it
  const handleShellMessage = server.handleShellMessage.bind(server);
  server.handleShellMessage = async (...message) => {
    if (Atomics.load(pending, 0) === 1) await handled.promise;
    return handleShellMessage(...message);
  };
  // zeromq aborts the process if a thread ends while it waits for a message, as after `process.exit` in a cell
  process.on('exit', () => {
    tellThread('close');
    Atomics.wait(closed, 0, 0, CLOSE_PATIENCE_MS);
  });
}

function sharedFlag(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}
