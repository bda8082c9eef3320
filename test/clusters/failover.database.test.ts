import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { describeStack } from '../../collect/stacks/describe.js';
import { packagePath } from '../../src/common/paths.js';
import { checkedWritesSql } from '../../src/dataset/checked-writes.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { setupFingerprintOf } from '../../src/workflows/fingerprint.js';
import { assertNoInjectorFailed } from '../helpers/clusters/agreement.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { runInstalled } from '../helpers/installed.js';

/** The keys that the trial of the driver, and the wait for a healthy second, write before the load. */
const TRIAL_KEYS = 3;

test('a copy of Valkey’s example loses writes, and Valkey itself has the others', {
  timeout: 15 * 60_000,
}, async (context) => {
  const folder = temporaryFolder(context);
  cpSync(packagePath('collect/examples/valkey'), folder, { recursive: true });
  await execa('npm', ['install', '--no-audit', '--no-fund'], { cwd: folder });
  const command = [process.execPath, packagePath('dist/src/cli/main.js')];
  const options = [
    '--faults',
    'cut-off-from-its-peers',
    '--max-lost',
    '0',
    '--name',
    `valkey-${process.pid}`,
  ];
  const installation = { folder, command, env: { GITHUB_STEP_SUMMARY: '' } };
  const { exitCode, stdout, all } = await runInstalled(installation, 'failover', 'valkey.ts', ...options);

  assert.match(stdout, /^Valkey with Sentinel, through ioredis 6\.2\.0\n/, all);
  const [, ...cells] = /^cut off from its peers .* s +([\d,]+) of ([\d,]+) /m.exec(stdout) ?? [];
  const [lost = 0, acknowledged = 0] = cells.map((cell) => Number(cell.replaceAll(',', '')));
  assert.ok(lost > 100, all);
  assert.match(stdout, new RegExp(`Not within the limits:\n.*: ${cells[0]} lost writes, expected at most 0`));
  assert.equal(exitCode, 1);
  const out = join(folder, 'failover/valkey');
  await assertNoInjectorFailed(out);
  for (const file of ['report.html', 'figures/every-request.png'])
    assert.ok(existsSync(join(out, file)), file);

  // the deposed primary copies the data of its successor, and logs the number of keys
  const [impact] = (await withDataset(join(out, 'dataset'), impactByRun)).values();
  const logs = join(out, 'campaign/captures', impact!.run_id, 'logs');
  const log = readFileSync(join(logs, readdirSync(logs).find((name) => name.startsWith('valkey1'))!), 'utf8');
  const keys = Number([...log.matchAll(/keys loaded: (\d+)/g)].at(-1)?.[1]) - TRIAL_KEYS;
  // the load goes on meanwhile. The successor announces its snapshot just as it takes it
  const secondsAt = (message: string) => {
    const [, time] =
      [...log.matchAll(new RegExp(`(\\d+ \\w+ \\d{4} [\\d:.]+) . .*${message}`, 'g'))].at(-1) ?? [];
    return Date.parse(`${time ?? assert.fail(log)} UTC`) / 1000;
  };
  const [kept = assert.fail()] = await withDataset(join(out, 'dataset'), (data) =>
    data.query<{ least: number; most: number; all: number }>(
      `SELECT count(*) FILTER (done_ns / 1e9 < ${secondsAt('Full resync from') - 0.5}) AS "least",
         count(*) FILTER (due_ns / 1e9 < ${secondsAt('keys loaded') + 0.01}) AS most, count(*) AS "all"
       FROM (${checkedWritesSql()}) WHERE status = 'kept'`,
    ),
  );
  assert.equal(kept.all, acknowledged - lost);
  assert.ok(
    kept.least <= keys && keys <= kept.most + impact!.in_doubt!,
    `Valkey has ${keys} keys: ${JSON.stringify(kept)}`,
  );

  // a stopped command would not continue with another configuration
  const stack = await describeStack(join(folder, 'valkey.ts'));
  const fingerprints = [await setupFingerprintOf(stack), await setupFingerprintOf(stack)];
  for (const file of ['sentinel.conf', 'Dockerfile']) {
    appendFileSync(join(folder, file), '# changed\n');
    fingerprints.push(await setupFingerprintOf(stack));
  }
  assert.deepEqual(
    fingerprints.map((one) => fingerprints.indexOf(one)),
    [0, 0, 2, 3],
  );
});
