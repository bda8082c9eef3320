import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';

export function replaceInFile(path: string, from: string | RegExp, to: string): void {
  const before = readFileSync(path, 'utf8');
  const after = before.replace(from, to);
  assert.notEqual(after, before, `${path} lacks ${from}`);
  writeFileSync(path, after);
}
