import { randomBytes } from 'node:crypto';
import { rethrowBugs } from '../../../src/common/environment-error.js';
import { UserError } from '../../../src/common/errors.js';
import { StartError } from '../../capture/logs.js';
import { awaitWatcher } from '../agent/watcher-calls.js';
import type { Driver } from '../driver.js';
import { localAgents } from './agents.js';
import { awaitCleanUp } from './leftovers.js';

export interface SessionOptions {
  /** The label of the run's fault. */
  readonly fault?: string;
  readonly signal: AbortSignal | undefined;
  readonly say: (text: string) => void;
}

export type Session = Awaited<ReturnType<typeof openSession>>;

/**
 * Starts a watcher, with a new prefix for keys, and waits until the cluster is ready. `close` lifts an open fault and removes the keys.
 * @throws StartError with the watcher's log
 */
export async function openSession(driver: Driver, { fault, signal, say }: SessionOptions) {
  const { path, description } = driver.stack;
  const cluster = description.cluster!;
  const keyPrefix = `fo${randomBytes(5).toString('hex')}_`;
  const agents = localAgents(driver, fault);
  const addresses = Object.fromEntries(description.nodes.map((node) => [node, []]));
  const agent = agents.start({ role: 'watcher', addresses, keyPrefix });
  const log = () => `the keys of this run begin with ${keyPrefix}\n${agent.log()}`;
  const close = async () => {
    agent.socket.destroy();
    const undone = await awaitCleanUp(agent, cluster.name).finally(agents.remove);
    if (undone) say(undone);
    else if (!cluster.removesKeys)
      say(
        `the keys that begin with ${keyPrefix} stay in ${cluster.name}, because the stack has no removeKeys`,
      );
  };
  const ended = agent.exit.then(
    (code) => new UserError(`${path}: its process ended with the exit code ${code}`),
  );
  try {
    const watcher = await awaitWatcher(driver.stack, Promise.resolve(agent.socket), ended, signal);
    return { watcher, ended, keyPrefix, start: agents.start, log, close };
  } catch (error) {
    const logs = new Map([['watcher', log()]]);
    await close();
    signal?.throwIfAborted();
    throw new StartError(rethrowBugs(error).message, logs);
  }
}
