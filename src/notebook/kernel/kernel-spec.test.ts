import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

test('Jupyter finds the kernel under one name', async (context) => {
  vi.spyOn(process, 'cwd').mockReturnValue(temporaryFolder(context));
  const [dataDir = ''] = (await installLocalKernel())['JUPYTER_PATH']!.split(delimiter);
  const kernels = join(dataDir, 'kernels');
  assert.deepEqual(readdirSync(kernels), [KERNEL]);
  const { argv } = JSON.parse(readFileSync(join(kernels, KERNEL, 'kernel.json'), 'utf8'));
  assert.match(argv.join(' '), /kernel-main\.js \{connection_file\}$/);
});
