import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';
import { pageFromData } from '../pages/readme/dataset-page.js';
import { packedPage } from '../pages/readme/packed-page.js';
import { answerOf } from '../pages/report/answer.js';
import { writeFiles } from '../tools/testing/logs.js';

const HEADER = 'fault,role,throughput';

test.for([
  [
    'the worst fault on each role leads',
    `${HEADER}\nnone,,100\ncpu-limit,leader,88\nmemory-limit,leader,5\ncpu-limit,follower,99`,
    /^Memory limit on the leader, the worst of 2 results: throughput was 5\.0% of the baseline \(one run\)\. CPU limit on a follower: throughput was 99% /,
  ],
  [
    'two noisy trials give an interval, and without a follower the baseline follows',
    `${HEADER}\nnone,,60\nnone,,140\ncpu-limit,leader,20\ncpu-limit,leader,40`,
    /^CPU limit on the leader: throughput was 30% \(.+\) of the baseline .* Throughput reached 100\/s without a fault \(mean of 2 trials\)\.$/,
  ],
  [
    'each number names its system',
    `system,${HEADER}\nAlpha,none,,100\nAlpha,flood,leader,80\nBeta,none,,200\nBeta,flood,leader,50`,
    /throughput for Beta was 25% .* Throughput for Beta reached 200\/s/,
  ],
  [
    'latency stands in for throughput that did not fall',
    `${HEADER},p99_ms\nnone,,100,10\nflood,follower,100,30`,
    /^Flood on a follower: p99 latency was 3\.0× the baseline/,
  ],
] as const)('%s', async ([, table, expected], context) => {
  const folder = writeFiles(context, { 'runs.csv': `${table}\n` });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  assert.match(await withDataset(join(folder, 'data'), answerOf), expected);
});

test('a new page starts with its answer, also in a package', async (context) => {
  const folder = writeFiles(context, {
    'runs.csv': 'fault,role,throughput\nnone,,100\ncpu-limit,leader,40\ncpu-limit,follower,80\n',
  });
  const out = join(folder, 'data');
  await ingest({ paths: [join(folder, 'runs.csv')], out });
  const answer =
    /<!-- \/title -->\n\n<!-- answer -->\n.* leader: throughput was 40% .* follower: throughput was 80% /;
  assert.match((await pageFromData(out)).after, answer);
  assert.match(await packedPage(out), answer);
});
