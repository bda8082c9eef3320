import assert from 'node:assert/strict';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { journalPath, readJournal, writeJournal } from './journal.js';

test('a journal stays in the folder of state until nothing is left to undo', (t) => {
  const state = temporaryFolder(t);
  vi.stubEnv('XDG_STATE_HOME', state);
  const folder = join(state, 'dqlite-reliability');
  const path = journalPath('east/1');
  assert.equal(path, join(folder, 'east%2F1.json'));
  const journal = { file: 'db.ts', prefixes: ['old_'] };
  writeJournal(path, journal);
  assert.deepEqual(readJournal(path), journal);
  writeJournal(path, { ...journal, prefixes: [] });
  assert.deepEqual([readJournal(path), readdirSync(folder)], [undefined, []]);
});

test('a journal is written again and again, only for its owner, and need not exist to be removed', (t) => {
  const home = temporaryFolder(t);
  vi.stubEnv('XDG_STATE_HOME', '').stubEnv('HOME', home);
  const path = join(home, '.local/state/dqlite-reliability/staging.json');
  assert.equal(journalPath('staging'), path);
  for (const prefixes of [[], ['a_'], ['a_', 'b_']]) writeJournal(path, { file: 'db.ts', prefixes });
  assert.deepEqual([readJournal(path)?.prefixes, statSync(path).mode & 0o777], [['a_', 'b_'], 0o600]);
});
