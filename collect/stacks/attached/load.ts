import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { DriverProcess } from '../../model/cluster.js';
import { CLIENT_NODE } from '../../model/node.js';
import type { LoadConfig } from '../agent/config.js';
import { exchange, type LoadNews } from '../agent/protocol.js';
import type { Agent } from './agents.js';
import type { Session } from './session.js';

/** The load of a run, as a process of this machine. It is not started yet. */
export function localLoad(session: Session, config: LoadConfig) {
  let agent: Agent | undefined;
  let events = '';
  let servedMs = 0;
  let onStart: (started: Agent) => void;
  const ownExit = new Promise<Agent>((resolve) => {
    onStart = resolve;
  }).then(({ exit }) => exit);
  // without its watcher, a run could not lift its fault
  const exit = Promise.race([ownExit, session.ended.then((error) => Promise.reject(error))]);
  exit.catch(() => {}); // the watcher also ends after the run
  const driver: DriverProcess = {
    node: CLIENT_NODE,
    exit,
    copyOutput: (folder) => cp(join(agent!.folder, 'results'), folder, { recursive: true }),
  };
  return {
    driver,
    start() {
      agent = session.start({ role: 'load', config, keyPrefix: session.keyPrefix });
      exchange<LoadNews, never>(agent.socket, (news) => {
        if ('event' in news) events += `${JSON.stringify(news.event)}\n`;
        else servedMs = news.servedMs;
      });
      onStart(agent);
    },
    signal: (signal: NodeJS.Signals) => void agent?.child.kill(signal),
    /** For how long all requests have succeeded in time. */
    servedMs: () => servedMs,
    log: () => events + (agent?.log() ?? ''),
    async kill() {
      agent?.child.kill('SIGKILL');
      await agent?.exit;
    },
  };
}
