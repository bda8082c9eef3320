// https://jupyter-client.readthedocs.io/en/latest/messaging.html#the-wire-protocol
// tslab does not export its class for messages, and loading tslab takes too long for the control thread.

import { createHmac, randomUUID } from 'node:crypto';

const DELIMITER = '<IDS|MSG>';

export interface Request {
  /** Tells the socket who gets the reply. */
  identity: Buffer[];
  header: { msg_type: string };
  content: object;
}

/** Returns undefined if the signature is wrong. */
export function readRequest(frames: readonly Buffer[], key: string): Request | undefined {
  const delimiterAt = frames.findIndex((frame) => String(frame) === DELIMITER);
  const [signature, ...parts] = frames.slice(delimiterAt + 1, delimiterAt + 6).map(String);
  if (signature !== sign(parts, key)) return undefined;
  const [header, , , content] = parts.map((part) => JSON.parse(part));
  return { identity: frames.slice(0, delimiterAt), header, content };
}

export function replyFrames(
  request: Request,
  type: string,
  content: object,
  key: string,
): (Buffer | string)[] {
  const header = {
    ...request.header,
    msg_type: type,
    msg_id: randomUUID(),
    date: new Date(),
    version: '5.3',
  };
  const parts = [header, request.header, {}, content].map((part) => JSON.stringify(part));
  return [...request.identity, DELIMITER, sign(parts, key), ...parts];
}

function sign(parts: readonly string[], key: string): string {
  return createHmac('sha256', key).update(parts.join('')).digest('hex');
}
