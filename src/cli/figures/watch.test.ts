import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { watchSources } from './watch.js';

test('each replacement of a file is noticed', async (context) => {
  const root = await mkdtemp(join(tmpdir(), 'watch-'));
  await mkdir(join(root, 'figures/parts'), { recursive: true });
  const file = join(root, 'figures/parts/a.ts');
  await writeFile(file, '0');
  let heard = () => {};
  const watchers = watchSources(root, () => heard());
  context.onTestFinished(() => {
    for (const watcher of watchers) watcher.close();
    return rm(root, { recursive: true });
  });
  for (let round = 1; round <= 3; round++) {
    const told = new Promise<void>((done) => {
      heard = done;
    });
    await writeFile(`${file}.new`, String(round));
    await rename(`${file}.new`, file);
    await told;
  }
});
