import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertEachTells, assertTells } from './facts.js';

const TEXT = 'Crash (raft12): no response for 13.1 s in 2.5 runs.\nAdd --resume.';

test('facts are whole words and numbers, in their order', () => {
  assertTells(TEXT, '(raft12)', '13.1 s', '2.5', '--resume');
  for (const facts of [['3.1 s'], ['1 s'], ['2'], ['raft1'], ['--resume', 'Crash']])
    assert.throws(() => assertTells(TEXT, ...facts), facts.join());
  assert.throws(() => assertEachTells([TEXT, TEXT], ['Crash']));
});
