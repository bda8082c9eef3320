import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import { UserError } from '../../src/common/errors.js';
import type { Engine } from '../docker/api.js';
import { containerLog, createContainer } from '../docker/containers.js';
import {
  AGENT_FILES,
  type Answer,
  exchange,
  type Message,
  type Order,
  type Question,
  type Status,
} from './agent/protocol.js';
import { LATE, within } from './agent/time.js';
import { type Driver, type DriverPlace, prepareAgent } from './driver.js';
import { leaderQuestions } from './leader-questions.js';

const MAX_VERSION_MS = 10_000;
const MAX_HAND_OVER_MS = 30_000;
const MAX_CHECK_MS = 3000;
const MAX_RESCUE_MS = 90_000;

type Obey = (order: Order) => Promise<string>;

/**
 * Calls a stack's functions in a container of its own, so that a busy load cannot delay them. It ends with this process. Its functions
 * reject with a `code`: ETIMEDOUT, EDRIVER if the user's function threw, or EPIPE if the container has ended.
 */
export interface Watcher {
  /** The id of the container. */
  readonly id: string;
  /** Returns the node that `node` takes for the leader; undefined if it knows none. */
  leader(node: string, timeoutMs: number): Promise<string | undefined>;
  handOver(node: string): Promise<void>;
  /** Returns undefined if the call succeeds within a few seconds. */
  whyFails(call: 'setUp' | 'isReady' | 'probe', node?: string): Promise<string | undefined>;
  rescue(obey: Obey): Promise<void>;
  /** Returns the version of the first node; undefined if the stack does not tell it. */
  version(): Promise<string | undefined>;
}

export interface WatcherPlace extends DriverPlace {
  readonly engine: Engine;
  readonly label: string;
  /** The IP addresses and other names of each node. */
  readonly addresses: Readonly<Record<string, readonly string[]>>;
  readonly signal?: AbortSignal;
}

/** A mistake in a stack's file. Another start of the stack would not help. */
export class DriverError extends UserError {}

/**
 * Resolves when the stack is ready, and its driver has been tried. The container is never removed here, so that its log can be kept.
 * @throws DriverError, or a UserError if the stack is not ready in time
 */
export async function startWatcher(driver: Driver, place: WatcherPlace): Promise<Watcher> {
  const { engine, label, addresses, signal } = place;
  const { path, description } = driver.stack;
  signal?.throwIfAborted();
  const { folder, settings } = prepareAgent(driver, place, { role: 'watcher', addresses });
  const id = await createContainer(engine, label, {
    ...settings,
    Labels: { 'dqlite-reliability.node': 'watcher' },
  });

  let reason = 'the container of the driver has not started';
  let connection: ReturnType<typeof talkOver> | undefined;
  let end: (error?: unknown) => void;
  const outcome = new Promise((resolve) => {
    end = resolve;
  });
  const server = createServer((socket) => {
    connection = talkOver(socket, ({ kind, text }) => {
      if (kind === 'waiting') reason = text!;
      else end(kind === 'ready' ? undefined : new DriverError(`${path}: ${text}`));
    });
  });
  const onAbort = () => end(signal!.reason);
  const explainExit = async () => {
    const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
    if (!server.listening) return undefined;
    const tail = (await containerLog(engine, id)).trim().split('\n').slice(-5).join('\n');
    return new UserError(
      `${path}: its process ended with the exit code ${StatusCode} before the stack was ready:\n${tail}`,
    );
  };
  // the path of a socket may only have 107 bytes, so it goes through the descriptor of its folder
  const handle = await open(folder);
  try {
    await once(server.listen(`/proc/self/fd/${handle.fd}/${AGENT_FILES.socket}`), 'listening');
    await engine.call('POST', `/containers/${id}/start`);
    signal?.throwIfAborted();
    signal?.addEventListener('abort', onAbort);
    explainExit().then(end!, end!);
    const error = await within(1000 * description.readyWithinS, outcome);
    if (error === LATE)
      throw new UserError(
        `${path}: the stack was not ready after ${description.readyWithinS} s: ${reason}\nIf it only needs more time, raise readyWithinS`,
      );
    if (error) throw error;
  } catch (error) {
    connection?.close();
    throw error;
  } finally {
    signal?.removeEventListener('abort', onAbort);
    server.close();
    await handle.close();
  }

  const { ask, takeOrders } = connection!;
  const questions = new Map(
    description.nodes.map((node) => [node, leaderQuestions(node, () => ask('leader', node))]),
  );
  return {
    id,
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
  const ask = async (call: Question['call'], node: string) => {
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
  call === 'probe' ? 'a new connection' : `${call}(${node && `'${node}'`})`;

const errorWith = (code: string, message: string) => Object.assign(new Error(message), { code });
