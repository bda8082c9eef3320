import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingest } from '../../ingest/ingest.js';
import { withDataset } from '../../open/dataset.js';
import { writeFiles } from '../../tools/testing/logs.js';
import { answerOf } from './answer.js';

const HEADER = 'fault,role,throughput';

test.for([
  [
    'a CPU limit leads, although a delay costs more',
    `${HEADER}\nnone,,100\nnetwork-delay,leader,5\ncpu-limit,leader,40\ncpu-limit,follower,99`,
    /^CPU limit.* leader: throughput was 40% of the baseline \(one run\)\. No measured fault on a follower .* \(one run each\)\.$/,
  ],
  [
    'noise is no effect, and without a follower the baseline follows',
    `${HEADER}\nnone,,60\nnone,,140\ncpu-limit,leader,30\ncpu-limit,leader,130`,
    /^No measured fault on the leader caused a clear slowdown\. Throughput reached 100\/s without a fault \(mean of 2 trials\)\.$/,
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
