import { lookup } from 'node:dns/promises';
import type { Socket } from 'node:net';
import type { AnyStack } from '../../model/stack.js';
import { Leaders } from './leaders.js';
import { nodeFinder } from './node-names.js';
import { readOwnKeys } from './own-load-reads.js';
import { type Answer, exchange, type Message, type Order, type Question } from './protocol.js';
import { becomeReady } from './readiness.js';
import { probe } from './trial.js';
import { errorText, oneLine } from './values.js';

const MAX_REASON_LENGTH = 1000;

/** Further calls that a watcher answers. Each gets the node of the question. */
export type Calls = Partial<Record<Question['call'], (node: string) => Promise<unknown>>>;

/** Tells the collector when the stack is ready, and then answers its questions. */
export async function watch(
  loadStack: () => Promise<AnyStack>,
  addresses: Readonly<Record<string, readonly string[]>>,
  collector: Socket,
  redact: (text: string) => string,
  ownCalls: Calls = {},
): Promise<void> {
  let stack: AnyStack;
  let leaders: Leaders;
  const clean = (text: string) => oneLine(redact(text), MAX_REASON_LENGTH);
  const findNode = nodeFinder(addresses, async (host) =>
    (await lookup(host, { all: true })).map(({ address }) => address),
  );
  const orders = new Map<number, (answer: Answer) => void>();
  const order = (action: Order['action']) => (node: string, command?: string) =>
    new Promise<string>((resolve, reject) => {
      const id = orders.size;
      orders.set(id, ({ kind, text = '' }) =>
        kind === 'answer' ? resolve(text) : reject(new Error(`${action}('${node}'): ${text}`)),
      );
      // `nodes.map(stop)` passes a number too
      send({ kind: 'order', id, action, node, command: action === 'shell' ? command : undefined });
    });
  const answerTo = async ({ id, call, node }: Question): Promise<string | undefined> => {
    if (ownCalls[call]) return (await ownCalls[call](node)) as string | undefined;
    if (call === 'leader') return leaders.ask(node);
    if (call === 'finalReads') return JSON.stringify(await readOwnKeys(stack, JSON.parse(node)));
    if (call === 'probe') await probe(stack, id);
    if (call === 'setUp') await stack.setUp?.();
    if (call === 'handOver') await stack.handOver?.(node);
    if (call === 'rescue')
      await stack.rescue?.({ stop: order('stop'), start: order('start'), shell: order('shell') });
    if (call === 'isReady' && (await stack.isReady?.(node)) === false) throw new Error('false');
    const version = call === 'version' && (await stack.version?.(node));
    return version ? clean(String(version)) : undefined;
  };
  const send = exchange<Question | Answer, Message>(collector, (message) => {
    const { id } = message;
    if (!('call' in message)) return orders.get(id)?.(message);
    answerTo(message).then(
      (text) => send({ kind: 'answer', id, text }),
      (error) => send({ kind: 'error', id, text: clean(errorText(error)) }),
    );
  });
  const tell = (kind: 'waiting' | 'mistake', reason: string) => {
    console.log(`${kind}: ${reason}`);
    send({ kind, text: clean(reason) });
  };
  try {
    tell('waiting', 'the file has not finished loading');
    stack = await loadStack();
    leaders = new Leaders(stack, findNode);
    const warning = await becomeReady(stack, leaders, (reason) => tell('waiting', reason));
    console.log('ready');
    send({ kind: 'ready', text: warning });
  } catch (error) {
    tell('mistake', errorText(error));
  }
}
