import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import { processCluster } from './process-cluster.js';

test('the output of the 2022 benchmark is found if the driver has its own file system', async (t) => {
  // the arguments begin with --db ADDRESS --dir FOLDER
  const host = fakeHost(t, { benchmark: 'mkdir -p "$4/$2/results" && touch "$4/$2/results/0-exec-1"' });
  const cluster = await processCluster({
    campaign: `test-output-${process.pid}`,
    program: join(host.path, 'benchmark'),
    nodes: [{ name: 'raft1', address: { host: '127.0.0.1', port: 9001 } }],
    spec: {
      release: 'trixie',
      workload: 'kvreadwrite',
      workers: 1,
      durationS: 1,
      driver: 'raft1',
      volumeMB: 64,
    },
    folder: join(host.folder, 'cluster'),
    env: {},
  });
  t.onTestFinished(() => cluster.down());
  assert.equal(await cluster.driver.exit, 0);
  const output = temporaryFolder(t);
  await cluster.driver.copyOutput(output);
  assert.deepEqual(readdirSync(output), ['0-exec-1']);
});
