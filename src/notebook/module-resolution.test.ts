import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'vitest';
import { requireFromPackage } from './module-resolution.js';

test('a module with the name of an inherited property is looked up like any other', () => {
  const require = requireFromPackage(createRequire(import.meta.url));
  assert.throws(() => require('constructor'), /Cannot find module 'constructor'/);
});
