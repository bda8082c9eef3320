import { closeSync, mkdtempSync, openSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { AGENT_FILES, COLLECTOR_FD, type LocalTask, type Role } from '../agent/protocol.js';
import { type Driver, writeAgent } from '../driver.js';
import { journalPath } from '../parts/journal.js';
import { environmentRedactor } from '../parts/secrets.js';

export type Agent = ReturnType<ReturnType<typeof localAgents>['start']>;

/** Starts the agents of a stack as processes of this machine, in a private folder. @param fault the label of the run's fault */
export function localAgents(driver: Driver, fault?: string) {
  const { path, description } = driver.stack;
  const { name } = description.cluster!;
  const publicNames = [name, ...description.nodes];
  const redact = environmentRedactor(publicNames);
  const parent = mkdtempSync(join(tmpdir(), 'dqlite-reliability-agents-'));
  const file = realpathSync(path);
  const shared = {
    file,
    journal: journalPath(name),
    folder: parent,
    collector: process.pid,
    fault,
    publicNames,
  };
  return {
    start(role: (Role & { keyPrefix: string }) | { role: 'clean-up' }) {
      const folder = writeAgent(driver, parent, { ...role, ...shared } satisfies LocalTask);
      const logPath = join(folder, 'log');
      const log = openSync(logPath, 'a');
      const child = execa(process.execPath, ['--enable-source-maps', join(folder, AGENT_FILES.agent)], {
        cwd: dirname(file),
        // Node looks names up on the threads that also write files, and by default has only 4
        env: { UV_THREADPOOL_SIZE: '64', ...process.env },
        // execa's types lack descriptors. A pipe would end with this process, which the watcher outlives
        stdio: ['ignore', log as 3, log as 3, 'pipe'],
        buffer: false,
        reject: false,
        forceKillAfterDelay: false,
        // Ctrl-C must reach neither the watcher, which still has to lift the fault, nor the programs that it runs
        detached: true,
      });
      closeSync(log);
      const exit = new Promise<number>((resolve, reject) =>
        child.nodeChildProcess.on('error', reject).on('exit', (code) => resolve(code ?? 1)),
      );
      return {
        child,
        folder,
        exit,
        socket: child.stdio[COLLECTOR_FD] as Socket,
        /** The programs that an agent starts write to its log unfiltered. */
        log: () => redact(readFileSync(logPath, 'utf8')),
      };
    },
    remove: () => rmSync(parent, { recursive: true, force: true }),
  };
}
