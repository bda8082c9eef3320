import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { textLayoutOf } from '../helpers/figures/text-boxes.js';

for (const [figure, named] of [
  ['baseline', ['16 workers', 'Throughput (reads/s)', 'Mean latency (ms)']],
  ['leader-throughput', ['No fault', 'Throughput (reads/s)', 'Throughput (writes/s)']],
  ['published', ['Published in 2022 (4 cores)', 'Here (2 cores)', 'Relative read throughput']],
  ['load-curve', ['Reads', 'Writes', 'Workers']],
  ['evidence', ['node with the fault', 'nodes without a fault']],
] as const)
  test(`${figure} explains its marks: ${named.join(', ')}`, async () => {
    const texts = await textsOf(figure);
    assert.deepEqual(
      named.filter((name) => !texts.includes(name)),
      [],
    );
  });

/** Returns the texts in a committed figure. Another test compares its spec with the data. */
async function textsOf(figure: string): Promise<string[]> {
  const spec = JSON.parse(await readFile(packagePath(`test/figures/specs/${figure}.vl.json`), 'utf8'));
  return (await textLayoutOf(spec)).texts.map(({ text }) => text);
}
