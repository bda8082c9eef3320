import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import { UserError } from '../../src/common/errors.js';
import type { Engine } from '../docker/api.js';
import { containerLog, createContainer } from '../docker/containers.js';
import { AGENT_FILES } from './agent/protocol.js';
import { awaitWatcher, type WatcherCalls } from './agent/watcher-calls.js';
import { type Driver, type DriverPlace, prepareAgent } from './driver.js';

/** Calls a stack's functions in a container of its own, so that a busy load cannot delay them. It ends with this process. */
export interface Watcher extends WatcherCalls {
  /** The id of the container. */
  readonly id: string;
}

export interface WatcherPlace extends DriverPlace {
  readonly engine: Engine;
  readonly label: string;
  /** The IP addresses and other names of each node. */
  readonly addresses: Readonly<Record<string, readonly string[]>>;
  readonly signal?: AbortSignal;
}

/**
 * Resolves when the stack is ready, and its driver has been tried. The container is never removed here, so that its log can be kept.
 * @throws DriverError, or a UserError if the stack is not ready in time
 */
export async function startWatcher(driver: Driver, place: WatcherPlace): Promise<Watcher> {
  const { engine, label, addresses, signal } = place;
  signal?.throwIfAborted();
  const { folder, settings } = prepareAgent(driver, place, { role: 'watcher', addresses });
  const id = await createContainer(engine, label, {
    ...settings,
    Labels: { 'dqlite-reliability.node': 'watcher' },
  });

  const server = createServer();
  const connected = new Promise<Socket>((resolve) => server.once('connection', resolve));
  const explainExit = async () => {
    const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
    if (!server.listening) return undefined;
    const tail = (await containerLog(engine, id)).trim().split('\n').slice(-5).join('\n');
    return new UserError(
      `${driver.stack.path}: its process ended with the exit code ${StatusCode} before the stack was ready:\n${tail}`,
    );
  };
  // the path of a socket may only have 107 bytes, so it goes through the descriptor of its folder
  const handle = await open(folder);
  try {
    await once(server.listen(`/proc/self/fd/${handle.fd}/${AGENT_FILES.socket}`), 'listening');
    await engine.call('POST', `/containers/${id}/start`);
    return { id, ...(await awaitWatcher(driver.stack, connected, explainExit(), signal)) };
  } finally {
    server.close();
    await handle.close();
  }
}
