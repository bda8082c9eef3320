import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { answerOf } from '../format/answer.js';
import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';
import { pageFromData } from '../pages/readme/dataset-page.js';
import { packedPage } from '../pages/readme/packed-page.js';
import { writeFiles } from '../tools/testing/logs.js';

const HEADER = 'fault,role,throughput';

test.for([
  [
    'each role has its range',
    `${HEADER}\nnone,,100\ncpu-limit,leader,88\nmemory-limit,leader,5\ncpu-limit,follower,99`,
    'Faults on the leader leave 5.0 to 88% of the throughput. CPU limit on a follower leaves 99% of the throughput.',
  ],
  [
    'each range names its system',
    `system,${HEADER}\nBeta,none,,200\nBeta,flood,leader,50\nAlpha,none,,100\nAlpha,flood,leader,80`,
    'Flood on the leader leaves 80% of the throughput in Alpha and 25% in Beta.',
  ],
  [
    'latency stands in for throughput that did not fall',
    `${HEADER},p99_ms\nnone,,100,10\nflood,follower,100,30`,
    'Flood on a follower makes the p99 latency 3.0× as long.',
  ],
  [
    'without faults, the baseline is the answer',
    `${HEADER}\nnone,,60\nnone,,140`,
    'Without a fault, the system serves up to 100 requests/s (mean of 2 trials).',
  ],
] as const)('%s', async ([, table, expected], context) => {
  const folder = writeFiles(context, { 'runs.csv': `${table}\n` });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  assert.equal(await withDataset(join(folder, 'data'), answerOf), expected);
});

test('a new page starts with its answer, also in a package', async (context) => {
  const folder = writeFiles(context, {
    'runs.csv': 'fault,role,throughput\nnone,,100\ncpu-limit,leader,40\ncpu-limit,follower,80\n',
  });
  const out = join(folder, 'data');
  await ingest({ paths: [join(folder, 'runs.csv')], out });
  const answer = /<!-- \/title -->\n\n<!-- answer -->\n.* leader leaves 40% .* follower leaves 80% /;
  assert.match((await pageFromData(out)).after, answer);
  assert.match(await packedPage(out), answer);
});
