import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { importPath, pathsBelow } from './portable.mjs';

test('on Windows, the build names files with slashes', (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'figures'));
  writeFileSync(join(folder, 'figures\\mine.ts'), '');
  assert.deepEqual(pathsBelow(folder, win32).sort(), ['figures', 'figures/mine.ts']);
  assert.equal(importPath('C:\\dist\\index.d.ts', 'C:\\dist\\types\\absent', win32), './types/absent');
});
