import { Worker } from 'node:worker_threads';
import type { ZmqServer } from 'tslab/dist/jupyter.js';
import { packagePath } from '../../common/paths.js';

export interface ControlSettings {
  address: string;
  key: string;
  /** The thread sets it to 1 once it has closed its socket. */
  closed: Int32Array;
}

/** An array has the frames of a message. */
export type ToControl = 'interrupted' | 'close' | (Uint8Array | string)[];
export type FromControl = 'interrupt' | Uint8Array[];

const CLOSE_PATIENCE_MS = 2000;

/** Replaces the control socket by the thread of control-main.ts, which passes on all requests but `interrupt_request`. */
export function startControlThread(server: ZmqServer, port: number): void {
  const { transport, ip, key } = server.connInfo;
  const closed = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workerData: ControlSettings = { address: `${transport}://${ip}:${port}`, key, closed };
  const thread = new Worker(packagePath('dist/src/notebook/kernel/control-main.js'), { workerData });
  const tellThread = (message: ToControl): void => thread.postMessage(message);
  server.control.close();
  server.control = { send: tellThread, close: () => tellThread('close') } as unknown as ZmqServer['control'];
  thread.on('message', (message: FromControl) => {
    if (message === 'interrupt') {
      process.emit('SIGINT');
      tellThread('interrupted');
    } else void server.handleShellMessage(server.control, ...message.map((frame) => Buffer.from(frame)));
  });
  // zeromq aborts the process if a thread ends while it waits for a message, as after `process.exit` in a cell
  process.on('exit', () => {
    tellThread('close');
    Atomics.wait(closed, 0, 0, CLOSE_PATIENCE_MS);
  });
}
