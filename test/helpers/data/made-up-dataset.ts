import { createHash } from 'node:crypto';
import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ingest } from '../../../src/ingest/ingest.js';
import { openDataset } from '../../../src/open/dataset.js';
import { type Cleanup, contentsByPath, madeUpOutput, temporaryFolder, writeCapture } from './made-up-runs.js';
import { makeSharedFolder } from './shared-folders.js';

export async function ingestInto(folder: string, out: string): Promise<void> {
  await ingest({ paths: [join(folder, 'in')], out });
}

/** Opens the dataset that `write` makes. Tests that pass equal `inputs` share one dataset, so no test may change it. */
export async function openShared(context: Cleanup, inputs: object, write: (out: string) => Promise<void>) {
  const name = createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
  const data = await openDataset(await makeSharedFolder(context, name, write));
  context.onTestFinished(() => data.close());
  return data;
}

/** Makes a valid dataset of three runs in `<folder>/data`, from the captures in `<folder>/in`. */
export async function madeUpDataset(context: Cleanup): Promise<{ folder: string; data: string }> {
  const sharedFolder = await makeSharedFolder(context, 'three-runs', async (folder) => {
    writeCapture(join(folder, 'in/baseline-1'));
    writeCapture(join(folder, 'in/crash-1'), {
      run: { scenario: 'crash-leader', fault: 'crash', target_role: 'leader' },
    });
    writeCapture(join(folder, 'in/large-1'), {
      run: { workers: 1, trial: 2, status_reason: 'a "doubt", or two' },
      results: { '0-query-1700000060': madeUpOutput(70_000, ['EOF', 'a, "new" one', 'EOF']) },
    });
    await ingestInto(folder, join(folder, 'data'));
  });
  const folder = temporaryFolder(context);
  cpSync(sharedFolder, folder, { recursive: true });
  return { folder, data: join(folder, 'data') };
}

export function contentsByFileName(data: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(contentsByPath(data)).map(([path, content]) => [basename(path), content]),
  );
}
