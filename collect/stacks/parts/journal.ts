import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { readIfThere } from '../../../src/common/read-if-there.js';

/** What must still be undone in a cluster. It outlives the command, so that the next one can do that. */
export interface Journal {
  /** The stack's file that knows how. */
  readonly file: string;
  /** The watcher that keeps the journal, as `processIdentity` gives it. */
  readonly process?: string | undefined;
  readonly fault?: { readonly label: string; readonly node: string; readonly at: string } | undefined;
  /** The prefixes of the keys that `removeKeys` has not removed yet. */
  readonly prefixes: readonly string[];
}

/** A cluster has one journal for each user, whichever file or folder a command has. */
export function journalPath(cluster: string): string {
  const state = process.env['XDG_STATE_HOME'] || join(homedir(), '.local', 'state');
  return join(state, 'dqlite-reliability', `${encodeURIComponent(cluster)}.json`);
}

export function readJournal(path: string): Journal | undefined {
  return JSON.parse(readIfThere(path) ?? 'null') ?? undefined;
}

/** Writes at once and whole, so that a kill finds it written. A journal with nothing to undo is removed. */
export function writeJournal(path: string, journal: Journal): void {
  if (!journal.fault && journal.prefixes.length === 0) {
    rmSync(path, { force: true });
    return;
  }
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.tmp`, `${JSON.stringify(journal, null, 2)}\n`, { mode: 0o600, flush: true });
  renameSync(`${path}.tmp`, path);
}
