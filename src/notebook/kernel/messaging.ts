/** Corrects tslab where it departs from https://jupyter-client.readthedocs.io/en/latest/messaging.html. */
import { JupyterHandlerImpl, ZmqServer } from 'tslab/dist/jupyter.js';
import { startControlThread } from './control.js';
import { type Request, readRequest, replyFrames } from './wire.js';

type Execution = Parameters<JupyterHandlerImpl['handleExecute']>[0];
type Socket = ZmqServer['iopub' | 'shell'];

/** `lastFailure` returns the message of the latest cell that failed. */
export function correctMessaging(lastFailure: () => string): void {
  const { prototype } = ZmqServer;
  const bindSocket = prototype['bindSocket'];

  prototype['bindSocket'] = function (socket: Socket, port: number) {
    if (socket === this.control) return startControlThread(this, port);
    // With any other time-out, zeromq defers every 513th message, and refuses others meanwhile. tslab never waits for a message to be sent.
    socket.sendTimeout = 0;
    // by default, zeromq drops messages while a thousand are queued
    socket.sendHighWaterMark = 0;
    return bindSocket.call(this, socket, port);
  };

  prototype.handleKernelInfo = function (socket, request) {
    send(this, socket, request, 'kernel_info_reply', { ...this.handler.handleKernel(), status: 'ok' });
  };

  prototype.handleCommInfoRequest = function (socket, request) {
    send(this, socket, request, 'comm_info_reply', { comms: {}, status: 'ok' });
  };

  prototype.handleShutdown = function (socket, request) {
    send(this, socket, request, 'shutdown_reply', { ...request.content, status: 'ok' });
  };

  answerHistory(correctExecution(lastFailure));
}

/** Returns the list to which each counted cell is added. */
function correctExecution(lastFailure: () => string): string[] {
  const history: string[] = [];
  const onStart = new WeakMap<Execution, (count: number) => void>();
  const handleExecuteImpl = JupyterHandlerImpl.prototype['handleExecuteImpl'];
  /** Tasks that run on after their cell print to this one. */
  let latestShown: Request | undefined;

  // tslab calls this when it is a cell's turn, and then raises the count
  JupyterHandlerImpl.prototype['handleExecuteImpl'] = function (execution: Execution, ...writers: unknown[]) {
    if (!execution.silent && execution.store_history !== false) history.push(execution.code);
    this['execCount'] = history.length - 1;
    onStart.get(execution)?.(history.length);
    return handleExecuteImpl.call(this, execution, ...writers);
  };

  ZmqServer.prototype.handleExecute = async function (socket, request) {
    const execution = request.content as Execution;
    let parent = execution.silent ? undefined : (request as Request);
    const publish = (type: string, content: object) =>
      parent && send(this, this.iopub, parent, type, content);
    onStart.set(execution, (count) => {
      latestShown = parent ?? latestShown;
      publish('execute_input', { code: execution.code, execution_count: count });
    });
    const reply = await this.handler.handleExecute(
      execution,
      (name, text) => publish('stream', { name, text }),
      (data, isUpdate) => publish(isUpdate ? 'update_display_data' : 'display_data', data),
    );
    const error = reply.status === 'error' ? errorContent(lastFailure()) : undefined;
    if (error) publish('error', error);
    send(this, socket, request, 'execute_reply', { ...reply, ...error });
    parent ??= latestShown;
  };
  return history;
}

/** Front ends ask for the last cells, so other kinds of request get none. */
function answerHistory(history: readonly string[]): void {
  const { handleShellMessage } = ZmqServer.prototype;
  ZmqServer.prototype.handleShellMessage = async function (socket, ...frames) {
    const request = readRequest(frames, this.connInfo.key);
    if (request?.header.msg_type !== 'history_request')
      return handleShellMessage.call(this, socket, ...frames);
    const { hist_access_type, n = history.length, output } = request.content as HistoryRequest;
    const cells = history.map((code, i) => [0, i + 1, output ? [code, null] : code]);
    const tail = hist_access_type === 'tail' ? cells.slice(Math.max(0, cells.length - n)) : [];
    send(this, this.iopub, request, 'status', { execution_state: 'busy' });
    send(this, socket, request, 'history_reply', { status: 'ok', history: tail });
    send(this, this.iopub, request, 'status', { execution_state: 'idle' });
  };
}

interface HistoryRequest {
  hist_access_type: string;
  n?: number;
  output: boolean;
}

function send(server: ZmqServer, socket: Socket, request: Request, type: string, content: object): void {
  void socket.send(replyFrames(request, type, content, server.connInfo.key));
}

/** Front ends only show the traceback, so it has the whole message. */
function errorContent(message: string): { ename: string; evalue: string; traceback: string[] } {
  const traceback = message.split('\n');
  const [firstLine = ''] = traceback;
  const [, ename = 'Error', evalue = firstLine] = /^(\w*Error): (.*)/.exec(firstLine) ?? [];
  return { ename, evalue, traceback };
}
