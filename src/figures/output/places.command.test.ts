import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { writeSyntheticDataset } from '../../../test/helpers/data/synthetic-dataset.js';
import { packagePath } from '../../common/paths.js';

const PLACES = [
  { TZ: 'UTC', LANG: 'C', LC_ALL: 'C' },
  // half an hour off, with daylight saving time, a decimal comma, and other rules for letters
  { TZ: 'America/St_Johns', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
];

test('the files of figures do not depend on time zone and language', async (context) => {
  const folder = temporaryFolder(context);
  const data = join(folder, 'data');
  await writeSyntheticDataset(data, { operations: 40_000 });
  const hashes: Record<string, string>[] = [];
  for (const env of PLACES) {
    const out = join(folder, env.TZ.replace('/', '-'), 'figures');
    const main = packagePath('dist/src/cli/main.js');
    await execa(process.execPath, [main, 'figures', '--data', data, '--out', out], { env });
    const names = (await readdir(out)).sort();
    assert.ok(names.filter((name) => /\.(svg|pdf|png|vl\.json)$/.test(name)).length >= 4 * 14);
    const found = names.map(async (name) => {
      const content = await readFile(join(out, name));
      return [name, createHash('sha256').update(content).digest('hex')] as const;
    });
    hashes.push(Object.fromEntries(await Promise.all(found)));
  }
  for (const other of hashes.slice(1)) assert.deepEqual(other, hashes[0]);
});
