import assert from 'node:assert/strict';
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { fileErrorMessage } from '../common/file-errors.js';
import { openDataset } from '../open/dataset.js';

const POINTER = `version https://git-lfs.github.com/spec/v1\noid sha256:${'0'.repeat(64)}\nsize 12345\n`;

const LEFT: Record<string, [leave: (path: string) => void, says: RegExp]> = {
  nothing: [
    () => {},
    /^cannot read .*operations\.parquet: it is missing, but datapackage\.json lists it: fetch/,
  ],
  'a link to nothing': [(path) => symlinkSync('../annex/content', path, 'junction'), /it is missing, but/],
  'a pointer of Git LFS': [
    (path) => writeFileSync(path, POINTER),
    /it is a pointer of Git LFS, .*"git lfs pull"/,
  ],
};

for (const [what, [leave, says]] of Object.entries(LEFT)) {
  test(`a query fails if ${what} replaces a table’s file`, async (context) => {
    const { data } = await madeUpDataset(context);
    rmSync(join(data, 'operations.parquet'));
    leave(join(data, 'operations.parquet'));
    const tables = await openDataset(data);
    context.onTestFinished(() => tables.close());
    await assert.rejects(tables.query('select count(*) from operations'), (error) =>
      says.test(fileErrorMessage(error)!),
    );
    assert.deepEqual(await tables.query('select count(*) as runs from runs'), [{ runs: 3 }]);
  });
}
