import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { findTests, type Kind, testKindOf } from './kinds.js';
import { temporaryFolder } from './made-up-runs.js';

function found(t: TestContext, kinds: readonly Kind[], parts: readonly string[]) {
  const folder = temporaryFolder(t);
  for (const file of ['src/a.test.js', 'src/a.js', 'src/a.cluster.test.js', 'collect/b.test.js']) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), '');
  }
  return findTests(folder, kinds, parts).map(({ kind, files }) => [
    kind,
    ...files.map((file) => file.slice(folder.length + 1)),
  ]);
}

test('the name of a test file tells its kind', () => {
  assert.equal(testKindOf('src/a.test.js'), 'unit');
  assert.equal(testKindOf('src/start-engine.test.js'), 'unit');
  assert.equal(testKindOf('src/cut.cluster.test.js'), 'cluster');
  assert.equal(testKindOf('src/cluster.js'), undefined);
  assert.equal(testKindOf('src/a.test.js.map'), undefined);
  assert.throws(
    () => testKindOf('a.clutser.test.js'),
    /unknown kind of test: clutser \(did you mean cluster\?\)/,
  );
});

test('files are run kind by kind, those with clusters last', (t) => {
  assert.deepEqual(found(t, ['cluster', 'unit'], []), [
    ['unit', 'collect/b.test.js', 'src/a.test.js'],
    ['cluster', 'src/a.cluster.test.js'],
  ]);
});

test('a part of a path selects files, also written as its source', (t) => {
  assert.deepEqual(found(t, ['unit'], ['collect/']), [['unit', 'collect/b.test.js']]);
  assert.deepEqual(found(t, ['unit'], ['src/a.test.ts']), [['unit', 'src/a.test.js']]);
  assert.deepEqual(found(t, ['unit'], ['elsewhere']), []);
});
