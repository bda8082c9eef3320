import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { packUnchangedBuild, readOwnBuild, readOwnBuilds } from './own-build.js';

test('a build is identified by its sources, not by the output of builds or by its folder', async (t) => {
  const trees = ['one', 'two'].map((name) => join(temporaryFolder(t), name));
  for (const tree of trees) {
    mkdirSync(join(tree, 'src'), { recursive: true });
    writeFileSync(join(tree, 'configure.ac'), 'AC_INIT');
    writeFileSync(join(tree, 'src', 'raft.c'), 'int raft;');
  }
  writeFileSync(join(trees[1]!, 'src', 'raft.o'), 'compiled');
  const [one, two] = await Promise.all(trees.map(readOwnBuild));
  assert.equal(one!.content, two!.content);
  await packUnchangedBuild(one!);
  writeFileSync(join(trees[0]!, 'src', 'raft.c'), 'int mended;');
  await assert.rejects(packUnchangedBuild(one!), /one has changed since the campaign was planned/);
});

test('a folder without a dqlite is refused', async (t) => {
  const mine = temporaryFolder(t);
  await assert.rejects(readOwnBuilds({ mine }), /your own build: expected a source tree of dqlite/);
  writeFileSync(join(mine, 'libdqlite0.deb'), '');
  assert.equal((await readOwnBuilds({ mine }))['mine']?.path, mine);
});
