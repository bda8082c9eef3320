import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { filesBelow } from '../helpers/files-below.js';

test('only the vocabulary knows a fault such as crash by name', () => {
  const naming = filesBelow(packagePath('src'))
    .filter((file) => file.endsWith('.ts') && !/\.test\.ts$|^(vocabulary|evaluation-2022|tools)\//.test(file))
    .filter((file) => file !== 'ingest/totals/status.ts') // there it is what became of a run
    .filter((file) => names(readFileSync(packagePath('src', file), 'utf8')));
  assert.deepEqual(naming, []);
});

test('the name is found, however it is written, and examples of commands are let be', () => {
  assert.ok(names(`fault === 'crash'`));
  assert.ok(names(`WHERE fault IN ('stop', 'crash')`));
  assert.ok(names('/^crash-follower/'));
  assert.ok(names('runs.crash'));
  assert.ok(!names('npm run collect -- crash-leader pause-leader'));
});

function names(text: string): boolean {
  return /(?:['"`^(|.]|\bfault = )crash\b/.test(text);
}
