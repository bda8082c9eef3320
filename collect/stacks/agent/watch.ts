import { lookup } from 'node:dns/promises';
import type { Socket } from 'node:net';
import type { Stack } from '../stack.js';
import { nodeFinder } from './node-names.js';
import { exchange, type Message, type Question } from './protocol.js';
import { becomeReady } from './readiness.js';
import { errorText, oneLine } from './values.js';

const MAX_REASON_LENGTH = 1000;

/** Tells the collector when the stack is ready, and then answers its questions. */
export async function watch(
  loadStack: () => Promise<Stack>,
  addresses: Readonly<Record<string, readonly string[]>>,
  collector: Socket,
  redact: (text: string) => string,
): Promise<void> {
  let stack: Stack;
  const clean = (text: string) => oneLine(redact(text), MAX_REASON_LENGTH);
  const findNode = nodeFinder(addresses, async (host) =>
    (await lookup(host, { all: true })).map(({ address }) => address),
  );
  const send = exchange<Question, Message>(collector, async ({ id, call, node }) => {
    try {
      const answer = await stack[call]?.(node);
      const version = call === 'version' && answer ? clean(String(answer)) : undefined;
      send({ kind: 'answer', id, text: call === 'leader' ? await findNode(answer) : version });
    } catch (error) {
      send({ kind: 'error', id, text: clean(errorText(error)) });
    }
  });
  const tell = (kind: 'waiting' | 'mistake', reason: string) => {
    console.log(`${kind}: ${reason}`);
    send({ kind, text: clean(reason) });
  };
  try {
    tell('waiting', 'the file has not finished loading');
    stack = await loadStack();
    await becomeReady(stack, findNode, (reason) => tell('waiting', reason));
    console.log('ready');
    send({ kind: 'ready' });
  } catch (error) {
    tell('mistake', errorText(error));
  }
}
