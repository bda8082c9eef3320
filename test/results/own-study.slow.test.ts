import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { performanceText } from '../../src/format/tables/performance-text.js';
import { ingest } from '../../src/ingest/ingest.js';
import { openDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { summarise } from '../../src/workflows/reproduce/summary.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { specOf } from '../helpers/figures/five-plots.js';

async function study(context: TestContext, trials: MadeUpSetting[][], client = {}, database = 'dqlite') {
  const folder = temporaryFolder(context);
  for (const [i, runs] of trials.entries())
    await writeStudyTrial(folder, runs, { trial: i + 1, database, client_settings: JSON.stringify(client) });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  const data = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => data.close());
  return data;
}

test('a mixed run has a rate and a latency for its reads, and for its writes', async (context) => {
  // each of 9 workers makes three reads of 1 ms and a write of 7 ms in every 10 ms
  const mixed = { isMixed: true, latencyMs: (kind: string) => (kind === 'read' ? 1 : 7) };
  const runs = [withoutFault(9), withFault({ kind: 'crash', role: 'follower' })].map((setting) => ({
    setting,
    ...mixed,
  }));
  const data = await study(context, [runs], { mix: { read: 0.75, write: 0.25 } });
  assert.deepEqual(
    await data.query(
      `select kind, round(throughput_per_s) as rate, mean_ms, note from performance where fault = 'crash' order by kind`,
    ),
    [
      { kind: 'read', rate: 2700, mean_ms: 1, note: NOTES.sharedDisk },
      { kind: 'write', rate: 900, mean_ms: 7, note: `${NOTES.fewRequests}; ${NOTES.sharedDisk}` },
    ],
  );
  assert.doesNotMatch(await summarise(data), /2022/);
});

test('a run in which the leader was replaced counts, and its row says how often that happened', async (context) => {
  const setting = withFault({ kind: 'network-delay', role: 'leader', amount: 2000 });
  const trials = [true, false, true].map((replacesLeader) => [
    { setting: withoutFault(9), latencyMs: () => 10 },
    { setting, severity: 2000, latencyMs: () => 20, replacesLeader },
  ]);
  const data = await study(context, trials);
  assert.match(await performanceText(data), /writes +3 +450 .*the leader was replaced in 2 of 3 trials/s);
  assert.match(cellTextsIn(await specOf(data, 'leader-throughput')).join(), /50% new leader in 2 of 3/);
});

test.for([
  ['dqlite', 'one-writer', ['write']],
  ['dqlite', 'kine-2025', []],
  ['etcd', 'one-writer', []],
] as const)(
  'with %s and the policy %s, these are said to be sent one at a time: %j',
  async ([database, policy, expected], context) => {
    const data = await study(
      context,
      [[{ setting: withoutFault(2), latencyMs: () => 10, queuedMs: 9 }]],
      { policy },
      database,
    );
    const flagged = (await measuredSummaries(data)).filter(({ notes }) => notes.includes(NOTES.queued));
    assert.deepEqual(
      flagged.map(({ kind }) => kind),
      expected,
    );
  },
);
