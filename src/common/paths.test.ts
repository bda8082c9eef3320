import assert from 'node:assert/strict';
import { posix, win32 } from 'node:path';
import { test } from 'vitest';
import { isInside, relativeWithSlashes } from './paths.js';

test('a relative path has slashes on Windows, and keeps a backslash in a name elsewhere', () => {
  assert.equal(relativeWithSlashes('C:\\data', 'C:\\data\\results\\impact.csv', win32), 'results/impact.csv');
  assert.equal(relativeWithSlashes('/data', '/data/a\\b', posix), 'a\\b');
});

test('neither a neighbour nor another drive is inside a folder', () => {
  for (const path of ['C:\\src\\a\\b.ts', 'c:/src/b.ts', 'C:\\src\\..b'])
    assert.equal(isInside('C:\\src', path, win32), true, path);
  for (const path of ['C:\\src', 'C:\\', 'C:\\src2\\b.ts', 'C:\\src\\..\\b.ts', 'D:\\src\\b.ts'])
    assert.equal(isInside('C:\\src', path, win32), false, path);
});
