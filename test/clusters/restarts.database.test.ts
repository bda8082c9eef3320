import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { buildImage } from '../../collect/image/build.js';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { assertNoInjectorFailed } from '../helpers/clusters/agreement.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { runInstalled } from '../helpers/installed.js';

vi.setConfig({ testTimeout: 10 * 60_000 });
await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});

async function failover(t: TestContext, defect: string, ...options: string[]) {
  const command = [process.execPath, packagePath('dist/src/cli/main.js')];
  const folder = temporaryFolder(t);
  const installation = { folder, command, env: { DEFECT: defect, GITHUB_STEP_SUMMARY: '' } };
  const stack = packagePath('test/clusters/known-defects/on-disks.ts');
  const common = ['--rate', '20', '--max-lost', '0', '--name', `${defect}-${process.pid}`, '--out', 'out'];
  const result = await runInstalled(installation, 'failover', stack, '--no-report', ...common, ...options);
  return { ...result, out: join(folder, 'out') };
}

test.concurrent('a power cut loses exactly the writes that were not synced, wherever they are', async (t) => {
  const { exitCode, all, out } = await failover(t, 'stops-syncing', '--faults', 'power-cut');
  assert.equal(exitCode, 1, all);
  await assertNoInjectorFailed(out);
  const [impact] = (await withDataset(join(out, 'dataset'), impactByRun)).values();
  const logs = join(out, 'campaign/captures', impact!.run_id, 'logs');
  const log = readFileSync(join(logs, readdirSync(logs).find((name) => name.startsWith('store'))!), 'utf8');
  const [, untilCut = ''] = log.split('started');
  const unsynced = untilCut.match(/acknowledged k\d+ without a sync/g)!.length;
  // the cut may come between the log and the answer
  assert.ok([0, 1].includes(unsynced - impact!.lost_writes!), `${unsynced} were not synced:\n${all}`);
  assert.match(all, /^Without a sync, this kernel keeps data in memory for \d+ s/m);
});

test.concurrent('a store that syncs loses none, and comes back by itself from all three faults', async (t) => {
  const faults = 'power-cut,all-killed,rolling-restart';
  const { exitCode, all, out } = await failover(t, 'none', '--faults', faults, '--jobs', '3');
  assert.equal(exitCode, 0, all);
  await assertNoInjectorFailed(out);
  assert.match(all, /^power cut +down for [\d.]+ s.* after [\d.]+ s +0 of \d+ /m);
  assert.match(all, /^all killed +down for [\d.]+ s.* after [\d.]+ s +0 of \d+ /m);
  assert.match(all, /^rolling restart .* 0 of \d+ /m);
  assert.match(all, /the rolling restart waited for the cluster to answer/);
  const [restart] = await withDataset(join(out, 'dataset'), (data) =>
    data.query<{ after_s: number }>(
      `SELECT duration_s - time_s AS after_s FROM runs JOIN events USING (run_id) WHERE fault = 'rolling-restart' AND event = 'fault_confirmed'`,
    ),
  );
  assert.ok(Math.abs(restart!.after_s - 15.5) <= 0.6, `the load went on for ${restart!.after_s} s`);
});

test.concurrent('a file that no disk can hold is named, and passes no gate', async (t) => {
  const { exitCode, all } = await failover(t, 'file-in-root', '--faults', 'power-cut');
  assert.match(all, /^Not in the table: .*store wrote \/log, which is on no disk/m);
  assert.equal(exitCode, 1, all);
});

test.concurrent('a store that does not start by itself is rescued, so that its writes can be counted', async (t) => {
  const { all } = await failover(t, 'stale-lock', '--faults', 'all-killed');
  assert.match(all, /^all killed +not recovered.* needed a rescue +0 of (\d+) +\1$/m);
});
