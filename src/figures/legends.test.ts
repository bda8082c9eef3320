import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { textLayoutOf } from '../tools/testing/text-boxes.js';

for (const [figure, named] of [
  ['figures/baseline', ['2022', 'published', 'recomputed', 'dqlite 1.18.1', 'Reads/s', 'Mean latency (ms)']],
  ['figures/leader-throughput', ['No fault', '2022', 'dqlite 1.18.1', 'Reads/s']],
  ['figures/faults/leader-throughput', ['No fault', 'Reads/s', 'Writes/s']],
  ['figures/leader-latency', ['No fault', '2022', 'dqlite 1.18.1', 'Mean latency (ms)']],
  ['figures/published', ['dqlite 1.18.1', '95 % interval', '2022']],
  ['figures/faults/every-request', ['reads', 'writes', 'failed', 'while the fault lasts']],
  ['figures/load-curve', ['reads', '2022, published', '2022, recomputed', '95 % interval']],
  ['figures/evidence', ['node with the fault', 'nodes without a fault']],
  ['figures/leader-lost/outage-anatomy', ['no leader', 'no answer', 'some answers']],
  ['figures/faults/leader-or-follower', ['fault on the leader', 'on a follower']],
  ['figures/lengths/danger-zone', ['% not served within 1 s, by the severity of the fault']],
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
  const spec = JSON.parse(await readFile(packagePath(`${figure}.vl.json`), 'utf8'));
  return (await textLayoutOf(spec)).texts.map(({ text }) => text);
}
