import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';

const read = (path: string) => readFileSync(packagePath(path), 'utf8');
const patterns: string[] = JSON.parse(read('.ci/lint-exemptions.json')).overrides[0].includes;
const isMissing = (path: string) => !existsSync(packagePath(path));

test('apart from tests, only existing files are exempt from the strict lint rules', () => {
  assert.deepEqual(patterns.filter(isMissing), ['**/*.test.ts']);
});

test('the ten files to read first exist, and are not exempt', () => {
  const rows = read('.github/CONTRIBUTING.md').matchAll(/^\| \d+ \| `(\S+)`/gm);
  const files = [...rows].map(([, path = '']) => path);
  assert.equal(files.length, 10);
  assert.deepEqual(
    files.filter((path) => isMissing(path) || patterns.includes(path)),
    [],
  );
});
