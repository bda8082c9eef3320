import type { Socket } from 'node:net';
import { UserError } from '../../../src/common/errors.js';
import type { StackFile } from '../../model/stack.js';
import { leaderQuestions } from './leader-questions.js';
import type { FinalRead } from './own-load-reads.js';
import { type Answer, exchange, type Message, type Order, type Question, type Status } from './protocol.js';
import { LATE, within } from './time.js';

const MAX_VERSION_MS = 10_000;
const MAX_HAND_OVER_MS = 30_000;
const MAX_CHECK_MS = 3000;
const MAX_RESCUE_MS = 90_000;

type Obey = (order: Order) => Promise<string>;

/** A mistake in a stack's file. Another start of the stack would not help. */
export class DriverError extends UserError {}

/** The functions of a stack. They reject with a `code`: ETIMEDOUT, EDRIVER if the user's function threw, or EPIPE if the watcher has ended. */
export interface WatcherCalls {
  /** A line for the user, if the trial has left a doubt about the driver. */
  readonly warning?: string | undefined;
  ask(call: Question['call'], node?: string): Promise<string | undefined>;
  /** Returns the node that `node` takes for the leader; undefined if it knows none. */
  leader(node: string, timeoutMs: number): Promise<string | undefined>;
  handOver(node: string): Promise<void>;
  /** Returns undefined if the call succeeds within a few seconds. */
  whyFails(call: 'setUp' | 'isReady' | 'probe', node?: string): Promise<string | undefined>;
  rescue(obey: Obey): Promise<void>;
  /** Returns the version of the first node; undefined if the stack does not tell it. */
  version(): Promise<string | undefined>;
  /** Reads the keys of a stack's own load. */
  finalReads(keys: readonly string[]): Promise<FinalRead[]>;
}

/**
 * Waits until a watcher says that its stack is ready.
 * @param connected the socket of the watcher
 * @param ended says why the watcher has ended, if it has
 * @throws DriverError, or a UserError if the stack is not ready in time. The socket is then closed
 */
export async function awaitWatcher(
  { path, description }: StackFile,
  connected: Promise<Socket>,
  ended: Promise<unknown>,
  signal: AbortSignal | undefined,
): Promise<WatcherCalls> {
  let reason = 'the process of the driver has not started';
  let warning: string | undefined;
  let connection: ReturnType<typeof talkOver> | undefined;
  let onAbort = () => {};
  const outcome = new Promise((end) => {
    connected.then((socket) => {
      connection = talkOver(socket, ({ kind, text }) => {
        if (kind === 'ready' && text) warning = `warning: ${path}: ${text}`;
        if (kind === 'waiting') reason = text!;
        else end(kind === 'ready' ? undefined : new DriverError(`${path}: ${text}`));
      });
    }, end);
    ended.then(end, end);
    onAbort = () => end(signal!.reason);
  });
  if (signal?.aborted) onAbort();
  signal?.addEventListener('abort', onAbort);
  const error = await within(1000 * description.readyWithinS, outcome);
  signal?.removeEventListener('abort', onAbort);
  if (error) connection?.close();
  if (error === LATE)
    throw new UserError(
      `${path}: the stack was not ready after ${description.readyWithinS} s: ${reason}\nIf it only needs more time, raise readyWithinS`,
    );
  if (error) throw error;

  const { ask, takeOrders } = connection!;
  const questions = new Map(
    description.nodes.map((node) => [node, leaderQuestions(node, () => ask('leader', node))]),
  );
  return {
    warning,
    ask,
    finalReads: async (keys) => JSON.parse((await ask('finalReads', JSON.stringify(keys)))!),
    leader: (node, timeoutMs) => questions.get(node)!(timeoutMs),
    async handOver(node) {
      if ((await within(MAX_HAND_OVER_MS, ask('handOver', node))) === LATE)
        throw errorWith(
          'ETIMEDOUT',
          `handOver('${node}') did not return within ${MAX_HAND_OVER_MS / 1000} s`,
        );
    },
    whyFails: (call, node = '') =>
      within(MAX_CHECK_MS, ask(call, node)).then(
        (answer) =>
          answer === LATE
            ? `${callWords(call, node)} did not return within ${MAX_CHECK_MS / 1000} s`
            : undefined,
        (error: Error) => error.message,
      ),
    async rescue(obey) {
      takeOrders(obey);
      const answer = await within(MAX_RESCUE_MS, ask('rescue', '')).finally(() => takeOrders(undefined));
      if (answer === LATE)
        throw errorWith('ETIMEDOUT', `rescue() did not return within ${MAX_RESCUE_MS / 1000} s`);
    },
    async version() {
      const node = description.nodes[0]!;
      const answer = await within(MAX_VERSION_MS, ask('version', node));
      if (answer !== LATE) return answer;
      throw errorWith('ETIMEDOUT', `version('${node}') did not return within ${MAX_VERSION_MS / 1000} s`);
    },
  };
}

function talkOver(socket: Socket, onStatus: (status: Status) => void) {
  const waiting = new Map<number, (answer: Answer | undefined) => void>();
  let obey: Obey | undefined;
  let lastId = 0;
  const send = exchange<Message, Question | Answer>(socket.unref(), (message) => {
    if (message.kind === 'order')
      obey?.(message).then(
        (text) => send({ kind: 'answer', id: message.id, text }),
        (error: Error) => send({ kind: 'error', id: message.id, text: error.message }),
      );
    else if ('id' in message) waiting.get(message.id)?.(message);
    else onStatus(message);
  });
  socket.on('close', () => {
    for (const resolve of waiting.values()) resolve(undefined);
  });
  const ask = async (call: Question['call'], node = '') => {
    const id = ++lastId;
    const answer = await new Promise<Answer | undefined>((resolve) => {
      if (socket.destroyed) return resolve(undefined);
      waiting.set(id, resolve);
      send({ id, call, node });
    });
    waiting.delete(id);
    if (!answer) throw errorWith('EPIPE', `${callWords(call, node)} cannot be called: the watcher has ended`);
    if (answer.kind === 'error') throw errorWith('EDRIVER', `${callWords(call, node)} threw ${answer.text}`);
    return answer.text;
  };
  const takeOrders = (next: Obey | undefined) => {
    obey = next;
  };
  return { ask, takeOrders, close: () => socket.destroy() };
}

const callWords = (call: Question['call'], node: string) =>
  call === 'probe'
    ? 'a new connection'
    : call === 'finalReads'
      ? 'the final reads'
      : `${call}(${node && `'${node}'`})`;

const errorWith = (code: string, message: string) => Object.assign(new Error(message), { code });
