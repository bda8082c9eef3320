import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'vitest';
import { installLocalKernel, KERNEL } from './kernel-spec.js';

test('Jupyter finds the kernel by its present and its former name', async () => {
  const [place] = (await installLocalKernel())['JUPYTER_PATH']!.split(delimiter);
  const [argv, former] = [KERNEL, 'tslab'].map(
    (name) => JSON.parse(readFileSync(join(place!, 'kernels', name, 'kernel.json'), 'utf8')).argv,
  );
  assert.match(argv.join(' '), /kernel-main\.js \{connection_file\}$/);
  assert.deepEqual(former, argv);
});
