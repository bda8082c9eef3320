import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { win32 } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { requireFromPackage, typesPath } from './module-resolution.js';

test('a module with the name of an inherited property is looked up like any other', () => {
  const require = requireFromPackage(createRequire(import.meta.url));
  assert.throws(() => require('constructor'), /Cannot find module 'constructor'/);
});

const withSlashes = (path: string) => path.replaceAll('\\', '/');
const onWindows = (path: string) =>
  typesPath(path, 'C:\\paper\\node_modules', (one) => existsSync(withSlashes(one)), win32);

test('on Windows, the compiler finds the types of this package and of its dependencies', () => {
  assert.equal(
    onWindows('C:/paper/node_modules/dqlite-reliability/package.json'),
    withSlashes(packagePath('package.json')),
  );
  assert.equal(
    onWindows('C:/paper/node_modules/@types/node'),
    withSlashes(packagePath('node_modules/@types/node')),
  );
  assert.equal(onWindows('C:/paper/mine.ts'), 'C:/paper/mine.ts');
});

test('also if the package is on another drive than the notebook', () => {
  assert.equal(
    onWindows('D:/kit/node_modules/tslab/D:/kit/dist/src/index.d.ts'),
    'D:/kit/dist/src/index.d.ts',
  );
});
