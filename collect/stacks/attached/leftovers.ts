import { realpathSync, rmSync } from 'node:fs';
import { UserError } from '../../../src/common/errors.js';
import { isAlive } from '../../../src/common/lock.js';
import { pollUntil } from '../../observe/clock.js';
import { MAX_STEP_MS } from '../agent/own-faults.js';
import { LATE, within } from '../agent/time.js';
import type { Driver } from '../driver.js';
import { type Journal, journalPath, readJournal } from '../parts/journal.js';
import { environmentRedactor } from '../parts/secrets.js';
import { type Agent, localAgents } from './agents.js';

const MAX_CLEAN_UP_MS = 4 * MAX_STEP_MS;

const formatFault = ({ fault }: Journal) =>
  `the fault “${fault!.label}” on ${environmentRedactor([])(fault!.node)}`;
const keyWords = ({ prefixes }: Journal) => `the keys that begin with ${prefixes.join(' or ')}`;

/** Waits until a watcher has cleaned up. Returns what it has left undone, and what to do about that. */
export async function awaitCleanUp(watcher: Agent, cluster: string): Promise<string | undefined> {
  if ((await within(MAX_CLEAN_UP_MS, watcher.exit)) === LATE) watcher.child.kill('SIGKILL');
  const path = journalPath(cluster);
  const journal = readJournal(path);
  if (!journal) return undefined;
  const [, why = 'its process has ended'] = [...watcher.log().matchAll(/^error: (.*)/gm)].at(-1) ?? [];
  return journal.fault
    ? `NOT LIFTED: ${formatFault(journal)} is still open in ${cluster}: ${why}\nThe next command tries again. If you lift it by hand, remove ${path}`
    : `${keyWords(journal)} are still in ${cluster}: ${why}\nThe next command tries again`;
}

/**
 * Finishes what an earlier command has left in a cluster, and returns what that was.
 * @param drivers those of the command that name this cluster
 * @throws UserError if a fault stays open
 */
export async function removeLeftovers(
  cluster: string,
  drivers: readonly Driver[],
  say: (text: string) => void,
) {
  const path = journalPath(cluster);
  // the watcher of a command that was killed may be at it just now
  await pollUntil(async () => !isAlive(readJournal(path)?.process ?? ''), {
    everyMs: 100,
    forMs: MAX_CLEAN_UP_MS,
  });
  const journal = readJournal(path);
  if (!journal) return [];
  const driver = drivers.find(({ stack }) => realpathSync(stack.path) === journal.file);
  if (!driver) {
    if (journal.fault)
      throw new UserError(
        `${formatFault(journal)} has been open in ${cluster} since ${journal.fault.at}. Only ${journal.file} knows how to lift it: run the command with that file, or lift the fault by hand and remove ${path}`,
      );
    say(`${keyWords(journal)} stay in ${cluster}: only ${journal.file} knows how to remove them`);
    rmSync(path);
    return [];
  }
  const agents = localAgents(driver);
  const undone = await awaitCleanUp(agents.start({ role: 'clean-up' }), cluster).finally(agents.remove);
  if (readJournal(path)?.fault) throw new UserError(undone!);
  if (undone) say(undone);
  return [
    ...(journal.fault ? [formatFault(journal)] : []),
    ...(journal.prefixes.length > 0 && !undone ? [keyWords(journal)] : []),
  ];
}
