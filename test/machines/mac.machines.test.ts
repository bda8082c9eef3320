import assert from 'node:assert/strict';
import { hostname, release, totalmem } from 'node:os';
import { execa } from 'execa';
import { test } from 'vitest';
import {
  clockOffsetsS,
  completeRuns,
  confirmedFaults,
  HOGS_AND_DELAY,
  recordedMachines,
  smallStudy,
} from '../helpers/clusters/small-study.js';
import { dockerObjects } from '../helpers/machines/inspect-hosts.js';
import { nodeOnMacWithDocker } from '../helpers/machines/simulated-mac.js';
import { spawnCli } from '../helpers/spawn-cli.js';

test('on a Mac, a study runs in the engine of the Docker context, and records that machine', async (context) => {
  const endpoint = await execa('docker', ['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']);
  const socket = endpoint.stdout.replace('unix://', '');
  const nodeOnMac = await nodeOnMacWithDocker(context, socket);
  const study = smallStudy(context, HOGS_AND_DELAY);

  await spawnCli(context, study.command, nodeOnMac).exitsWith(0);

  const runs = await completeRuns(study.dataset);
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention': ['leader'],
    'network-delay': ['leader'],
    crash: ['leader'],
  });
  for (const run of runs) {
    assert.deepEqual([run.host, run.kernel], [hostname(), release()]);
    assert.deepEqual(
      recordedMachines(run).map(({ is_docker_vm, nodes, host_memory_bytes }) => ({
        is_docker_vm,
        nodes,
        host_memory_bytes,
      })),
      [{ is_docker_vm: true, nodes: ['raft1', 'raft2', 'raft3', 'client'], host_memory_bytes: totalmem() }],
    );
  }
  assert.deepEqual(await clockOffsetsS(study.dataset), [-7]);
  const leftovers = (await dockerObjects(socket)).filter((line) => line.includes(study.campaignName));
  assert.deepEqual(leftovers, []);
});
