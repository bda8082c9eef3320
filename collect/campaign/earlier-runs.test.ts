import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario } from '../reading/read-scenario.js';
import { writeCampaign } from './campaign.js';
import { readEarlierRuns } from './earlier-runs.js';

const plan = (after: Parameters<typeof planCampaign>[0]['after'], seed: number) =>
  planCampaign({
    scenarios: [loadScenario('2022/crash-follower')],
    releases: ['trixie'],
    ...{ trials: 2, durationS: 28, seed, after },
  });

async function folderOf(t: TestContext): Promise<string> {
  const folder = temporaryFolder(t);
  return folder;
}

test('a campaign continues from captures', async (t) => {
  const folder = await folderOf(t);
  await writeCampaign(
    { name: 'faults', seed: 1, created_at: '', runtime: 'process', runs: plan([], 1) },
    folder,
  );
  const after = await readEarlierRuns(folder, 'faults');
  assert.deepEqual(
    plan(after, 2).map(({ run_id, block }) => [run_id, block]),
    [
      ['crash-follower-w09-t3', 3],
      ['crash-follower-w09-t4', 4],
    ],
  );
});

test('a campaign continues from a dataset without its captures', async (t) => {
  const folder = await folderOf(t);
  const rows = ['faults,crash-follower-w09-t1,1,4', 'others,crash-follower-w09-t9,9,9'];
  await writeFile(join(folder, 'runs.csv'), ['campaign,run_id,trial,block', ...rows, ''].join('\n'));
  const [first] = plan(await readEarlierRuns(folder, 'faults'), 2);
  assert.deepEqual([first!.run_id, first!.block, first!.position], ['crash-follower-w09-t2', 5, 2]);
  rows[0] = 'faults,here/crash-follower-w09-t1,1,4';
  await writeFile(join(folder, 'runs.csv'), ['campaign,run_id,trial,block', ...rows, ''].join('\n'));
  const [afterMerge] = plan(await readEarlierRuns(folder, 'faults'), 2);
  assert.equal(afterMerge!.run_id, 'crash-follower-w09-t2');
  await assert.rejects(readEarlierRuns(folder, 'fault'), /no runs .* fault\b.*--name .*faults .*others/);
});

test.for([
  ['without padding', { value_bytes: 100 }, {}, 'container', true],
  ['without a flush time', {}, {}, 'ext4-on-fuse', true],
  ['with both settings', { value_bytes: 100, padding: 'constant' }, { flush_ms: 0 }, 'ext4-on-fuse', false],
  ['that needs neither', { value_bytes: 0 }, {}, 'ext4', false],
] as const)('a dataset is refused only for an outdated method: a run %s', async (example, t) => {
  const [, client, nodes, fileSystem, isRefused] = example;
  const folder = await folderOf(t);
  const settings = [client, nodes].map((value) => `"${JSON.stringify(value).replaceAll('"', '""')}"`);
  const lines = [
    'campaign,run_id,trial,block,client_settings,node_settings,file_system',
    `faults,crash-t1,1,1,${settings.join(',')},${fileSystem}`,
    'others,baseline-t1,1,1,,,container',
  ];
  await writeFile(join(folder, 'runs.csv'), `${lines.join('\n')}\n`);
  const reading = readEarlierRuns(folder, 'faults');
  if (isRefused) await assert.rejects(reading, /outdated method.*crash-t1.*ingest.*leave out --after/s);
  else assert.equal((await reading).length, 1);
  assert.equal((await readEarlierRuns(folder, 'others')).length, 1);
});

test('a folder with neither captures nor a dataset is refused', async (t) => {
  await assert.rejects(readEarlierRuns(await folderOf(t), 'faults'), /there is no campaign in/);
});
