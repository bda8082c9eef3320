import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, test } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { buildImage, imageName } from '../../collect/image/build.js';
import { say } from '../../src/common/say.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { afterFile } from '../helpers/after-file.js';
import {
  assertFivePlots,
  clockOffsetsS,
  completeRuns,
  confirmedFaults,
  smallStudy,
} from '../helpers/clusters/small-study.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { dockerObjects } from '../helpers/machines/inspect-hosts.js';
import { startSecondEngine } from '../helpers/machines/second-engine.js';
import { nodeOnMacWithDocker } from '../helpers/machines/simulated-mac.js';
import { spawnCli } from '../helpers/spawn-cli.js';

let socket: string;
let nodeOnMac: string[];

beforeAll(async () => {
  await buildImage(localEngine(), 'client', 'etcd', say);
  socket = await startSecondEngine(afterFile, [
    `debian:${DEFAULT_RELEASE}-slim`,
    imageName('client', DEFAULT_RELEASE),
    imageName('client', 'etcd'),
    imageName('driver', DEFAULT_RELEASE),
    imageName('network-tools', DEFAULT_RELEASE),
  ]);
  nodeOnMac = await nodeOnMacWithDocker(afterFile, socket);
});

test('on a Mac with Docker 28 or later, a study gives the five plots', async (context) => {
  const study = smallStudy(context, {
    curve: [1, 8],
    read_seconds: 12,
    faults: ['cpu-contention:3', 'network-delay:10', 'crash'],
    dqlite: { read_faults: ['cpu-limit:0.1'] },
  });

  await spawnCli(context, study.command, nodeOnMac).exitsWith(0);

  const runs = await completeRuns(study.dataset);
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention': ['leader'],
    'cpu-limit': ['leader'],
    'network-delay': ['follower', 'leader'],
    crash: ['follower', 'leader'],
  });
  for (const { host, docker_version } of runs) {
    assert.equal(host, 'docker-vm');
    assert.ok(Number.parseInt(docker_version ?? '', 10) >= 28, `Docker ${docker_version}`);
  }
  assertFivePlots(study.figures);
  assert.deepEqual(await dockerObjects(socket), []);
});

test('on a Mac with Docker 28 or later, failover measures a crash of etcd’s leader', async (context) => {
  const out = join(temporaryFolder(context), 'etcd');
  const dataset = join(out, 'dataset');
  const command = ['failover', 'etcd', '--faults', 'crash', '--name', `mac-${process.pid}`, '--out', out];

  await spawnCli(context, command, nodeOnMac).exitsWith(0);

  assert.deepEqual(confirmedFaults(await completeRuns(dataset)), { crash: ['leader'] });
  const [impact] = (await withDataset(dataset, impactByRun)).values();
  assert.equal(impact?.recovered, true);
  assert.equal(impact?.lost_writes, 0);
  assert.deepEqual(await clockOffsetsS(dataset), [-7]);
  assert.ok(existsSync(join(out, 'report.html')));
  assert.deepEqual(await dockerObjects(socket), []);
});
