import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { shellWord } from './reduce-run.js';

test('a shell reads a path in the printed command as one word', async () => {
  for (const path of ['my runs/reduced.yml', "Ann's/reduced.yml", '/builds/$new (2)']) {
    const { stdout } = await execa('sh', ['-c', `printf '<%s>' ${shellWord(path)}`]);
    assert.equal(stdout, `<${path}>`);
  }
});

test('a plain path is printed without quotes', () => {
  assert.equal(shellWord('../data/run-1/reduced.yml'), '../data/run-1/reduced.yml');
});
