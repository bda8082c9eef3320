import assert from 'node:assert/strict';
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';

const checksumOf = async (folder: string) =>
  (await execa('bash', [packagePath('.ci/image-inputs'), folder])).stdout;

test('the checksum is the same in another clone, and changes only with an input of the images', async (context) => {
  const clone = temporaryFolder(context);
  for (const name of ['.dockerignore', 'client', 'databases', 'image'])
    cpSync(packagePath('collect', name), join(clone, name), { recursive: true });
  for (const file of ['client/README.md', 'client/final_test.go', 'databases/membership.ts'])
    appendFileSync(join(clone, file), '\n');
  assert.equal(await checksumOf(clone), await checksumOf(packagePath('collect')));
  for (const file of ['client/new.go', 'image/Dockerfile', 'image/nfq-delay.c', 'databases/etcd/index.ts']) {
    const before = await checksumOf(clone);
    appendFileSync(join(clone, file), '\n');
    assert.notEqual(await checksumOf(clone), before, file);
  }
});
