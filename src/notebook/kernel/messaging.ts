/** Corrects tslab where it departs from https://jupyter-client.readthedocs.io/en/latest/messaging.html. */
import { ZmqServer } from 'tslab/dist/jupyter.js';

type Request = Parameters<ZmqServer['handleExecute']>[1];
type Socket = ZmqServer['iopub' | 'shell'];

/** `lastFailure` returns the message of the latest cell that failed. */
export function correctMessaging(lastFailure: () => string): void {
  const { prototype } = ZmqServer;
  const bindSocket = prototype['bindSocket'];

  prototype['bindSocket'] = function (socket: Socket, port: number) {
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

  prototype.handleExecute = async function (socket, request) {
    const publish = (type: string, content: object) => send(this, this.iopub, request, type, content);
    const reply = await this.handler.handleExecute(
      request.content as Parameters<typeof this.handler.handleExecute>[0],
      (name, text) => publish('stream', { name, text }),
      (data, isUpdate) => publish(isUpdate ? 'update_display_data' : 'display_data', data),
    );
    const error = reply.status === 'error' ? errorContent(lastFailure()) : undefined;
    if (error) publish('error', error);
    send(this, socket, request, 'execute_reply', { ...reply, ...error });
  };
}

function send(server: ZmqServer, socket: Socket, request: Request, type: string, content: object): void {
  const message = request.createReply();
  message.header.msg_type = type;
  message.content = content;
  message.signAndSend(server.connInfo.key, socket);
}

/** Front ends only show the traceback, so it has the whole message. */
function errorContent(message: string): { ename: string; evalue: string; traceback: string[] } {
  const traceback = message.split('\n');
  const [firstLine = ''] = traceback;
  const [, ename = 'Error', evalue = firstLine] = /^(\w*Error): (.*)/.exec(firstLine) ?? [];
  return { ename, evalue, traceback };
}
