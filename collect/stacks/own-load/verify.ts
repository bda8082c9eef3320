import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { csv } from '../../../src/common/csv.js';
import { CAPTURE } from '../../capture/format.js';
import type { ReadKeys } from '../../model/stack.js';
import type { FinalRead } from '../agent/own-load-reads.js';
import type { WatcherCalls } from '../agent/watcher-calls.js';
import type { StackCompose } from '../compose/read.js';
import { MARK } from '../parts/redact.js';
import { resultsRedactor } from './redact-results.js';

const COLUMNS = ['sent_ms', 'latency_ms', 'outcome', 'error', 'kind', 'key', 'value', 'final'];

/** Reads the keys that the files in a folder have written, and adds these reads to the folder. */
export type Verify = (folder: string) => Promise<FinalRead[]>;

/** Returns undefined if the stack has no `connectToVerify`. */
export function verifierOf(
  compose: StackCompose,
  watcher: WatcherCalls,
  readKeys: ReadKeys | undefined,
): Verify | undefined {
  const load = compose.stack.description.load;
  if (!load?.canVerify || !readKeys) return undefined;
  return async (folder) => {
    // a key from which a secret was removed is no longer the one in the database, and would seem lost
    const keys = (await readKeys(folder, load)).filter((key) => !key.includes(MARK));
    const reads = keys.length > 0 ? await watcher.finalReads(keys) : [];
    const rows = reads.map((read) => ({
      ...read,
      outcome: read.error === null ? 'ok' : 'unknown',
      kind: 'read',
      final: true,
    }));
    const [header, ...lines] = csv(COLUMNS, rows).split(/(?<=\n)/);
    if (rows.length > 0)
      await writeFile(
        join(folder, CAPTURE.finalReads),
        header + resultsRedactor(compose.secrets)(lines.join('')),
      );
    return reads;
  };
}

/** Returns what is wrong with final reads that were made without any fault; undefined if they found all writes. */
export function whyNotVerified(reads: readonly FinalRead[]): string | undefined {
  const lastOfEach = new Map(reads.map((read) => [read.key, read]));
  const bad = [...lastOfEach.values()].find(({ value }) => value === null);
  return (
    bad &&
    `wrote the key ${bad.key}, but read(key) of connectToVerify ${bad.error === null ? 'does not find it' : `fails: ${bad.error}`}`
  );
}
