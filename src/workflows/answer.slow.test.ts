import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { answerOf } from '../format/answer/answer.js';
import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';
import { pageFromData } from '../pages/readme/dataset-page.js';
import { packedPage } from '../pages/readme/packed-page.js';
import { writeFiles } from '../tools/testing/logs.js';
import { temporaryFolder } from '../tools/testing/made-up-runs.js';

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
    'Without a fault, throughput reaches 100 requests/s (mean of 2 trials).',
  ],
  [
    'a far larger loss of latency is stated, and so are failures',
    `${HEADER},p95_ms,failed_per_s\nnone,,100,10,0\nflood,leader,50,900,150`,
    'Flood on the leader leaves 50% of the throughput. Flood on the leader makes the p95 latency 90× as long. Up to 75% of the requests fail.',
  ],
  [
    'the largest fraction of failed requests is stated',
    `${HEADER},failed_per_s\nnone,,100,0\nflood,leader,50,150\nflood,follower,80,20`,
    'Flood on the leader leaves 50% of the throughput. Flood on a follower leaves 80% of the throughput. Up to 75% of the requests fail.',
  ],
  [
    'systems under different faults are not simply compared',
    `system,${HEADER}\nA,none,,100\nB,none,,100\nA,flood,leader,90\nB,cpu-limit,leader,10`,
    'Faults on the leader leave 90% of the throughput in A and 10% in B. The systems were not tested with the same faults and levels.',
  ],
  [
    'the longest stated outage is the answer',
    'fault,role,outage_s\ncrash,leader,5\ncrash,follower,70',
    'Crash, follower (the worst of 2 configurations): outage of 70 s, as stated.',
  ],
  [
    'a gap in a time series is the answer',
    `time_s,ops_per_sec\n${[9, 9, 9, 0, 0, 9, 9, 9].map((rate, i) => `${i},${rate}`).join('\n')}`,
    'Throughput is at zero for 2 s.',
  ],
] as const)('%s', async ([, table, expected], context) => {
  const folder = writeFiles(context, { 'runs.csv': `${table}\n` });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  assert.equal(await withDataset(join(folder, 'data'), answerOf), expected);
});

test.for([
  [
    "'crash' as fault, role as target_role, 10 as inject_at_s",
    "('leader', 2), ('follower', 15)",
    /^Crash of a follower \(the worst of 2 configurations\): down for 15 s/,
  ],
  [
    "role as database, 'pause' as fault, 'leader' as target_role, down as severity, 10 as inject_at_s",
    "('A', 3), ('B', 15)",
    /^Freeze of the leader in B \(the worst of 2 configurations\)/,
  ],
  [
    "'crash' as fault, role as target_role, 10 as inject_at_s",
    "('follower', 0)",
    /^Crash of a follower: no outage/,
  ],
  ["'none' as fault", "('', 6)", /^No fault stated: down for 6\.0 s/],
] as const)(
  'the longest outage of any log is the answer: %s',
  async ([columns, outages, expected], context) => {
    const out = join(temporaryFolder(context), 'data');
    const query = `select ${columns}, range / 50 as sent_s, 5 as latency_ms, if(sent_s >= 10 and sent_s < 10 + down, 'error', 'ok') as outcome
    from range(2000), (values ${outages}) outages(role, down)`;
    await ingest({ paths: [], query, out });
    assert.match(await withDataset(out, answerOf), expected);
  },
);

test('a delay that measures the injector alone is no fault of the answer', async () => {
  const answer = await withDataset(packagePath('data/shipped/three-systems'), answerOf);
  // with it, the range would reach 88%
  assert.match(answer, /^Faults on the leader leave 5\.2 to 24% of the throughput in dqlite/);
});

test('a lost write is never left out of the answer', async (context) => {
  const out = join(temporaryFolder(context), 'data');
  const query = `select range / 50 as sent_s, 5 as latency_ms, if(sent_s >= 10 and sent_s < 12, 'error', 'ok') as outcome,
    range = 1999 as final, if(final, 'read', 'write') as kind, range % 1999 as key, if(final, null, range) as value from range(2000)`;
  await ingest({ paths: [], query, out, fault: 'crash', role: 'leader', injectAt: 10 });
  assert.match(await withDataset(out, answerOf), /^Crash of the leader: .*1 write lost, .*down for 2\.0 s/);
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
