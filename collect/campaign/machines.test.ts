// Simulated hosts share one kernel, which would hide a reading from the wrong host. These machines all differ.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import type { RecordedMachine } from '../../src/vocabulary/machines.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { containerNodes } from '../containers/container-nodes.js';
import { Containers } from '../containers/containers.js';
import { RemoteMachine } from '../containers/remote-machine.js';
import { MECHANICS } from '../faults/index.js';
import type { FaultContext } from '../faults/parts/fault.js';
import { clientSchema } from '../model/client-settings.js';
import { nodeNamed } from '../model/node.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { ReadFile } from '../observe/cgroup.js';
import { localResources } from '../observe/resources.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario } from '../reading/read-scenario.js';
import { whyNoSwap } from '../runtimes/parts/swap.js';
import { machineColumns, needsOverlay, requireEnoughHosts, resourcesOf } from './machines.js';

const GIB = 2 ** 30;
const HOSTS = [
  { name: 'load', role: 'client', cpus: 64, freeGiB: 100, swapMiB: 0, kernel: '5.15' },
  { name: 'a', role: 'node', cpus: 4, freeGiB: 3, swapMiB: 512, kernel: '6.1' },
  { name: 'b', role: 'node', cpus: 8, freeGiB: 12, swapMiB: 2048, kernel: '6.1' },
  { name: 'c', role: 'node', cpus: 16, freeGiB: 30, swapMiB: 0, kernel: '6.1' },
] as const;
const RUN = { release: 'trixie', client: clientSchema.parse({}) };

/** `scripts` gets what the helper is asked to run, after the name of its host. */
function machineOf({ name, cpus, freeGiB, swapMiB, kernel }: (typeof HOSTS)[number], scripts: string[] = []) {
  const files: Record<string, string> = {
    '/proc/meminfo': `MemAvailable: ${freeGiB * 2 ** 20} kB\nSwapTotal: ${swapMiB * 1024} kB\n`,
    '/proc/cpuinfo': `model name\t: CPU of ${name}\n`,
    '/proc/swaps': `Filename Type Size\n/swap file ${swapMiB * 1024}\n`,
    '/proc/7/cgroup': '0::/hog\n',
  };
  const read: ReadFile = (path) => files[path];
  const parts = [
    { call: async () => ({ Id: 'id', State: { Pid: 7 } }) },
    { Name: `${name}.example`, NCPU: cpus, MemTotal: 128 * GIB, KernelVersion: kernel, CgroupVersion: '2' },
    {
      read: async (parse: (reader: ReadFile) => unknown) => parse(read),
      readFiles: async () => ({ read, remoteNs: 0n }),
    },
    { runBuffered: async (script: string) => String(scripts.push(`${name}: ${script}`)) },
  ];
  return new RemoteMachine(...(parts as unknown as ConstructorParameters<typeof RemoteMachine>));
}

const factsOfHosts = () => Promise.all(HOSTS.map((host) => machineOf(host).facts(host.name, host.role)));

/** Each node has the name of its host. */
async function prepareOnHosts(
  fault: 'memory-limit' | 'cpu-contention-host',
  severity: number,
  scripts?: string[],
) {
  const nodeHosts = HOSTS.slice(1);
  const containers = new Containers([]);
  for (const host of nodeHosts)
    containers.set(host, { id: 'id', machine: await machineOf(host, scripts).forCluster('a=b', '') });
  const nodes = nodeHosts.map(({ name }) => nodeNamed(name));
  const cluster = containerNodes(containers, { nodes, toolsImage: '', hogImage: '', label: 'a=b' });
  return MECHANICS[fault].prepare({ cluster, severity } as FaultContext);
}

test('a run records each host with what ran on it', async () => {
  const machines: RecordedMachine[] = JSON.parse(machineColumns(RUN, await factsOfHosts()).machines ?? '');
  assert.deepEqual(
    machines.map(({ nodes, host_cpus, host_cpu_model, host_swap_bytes }) => [
      ...nodes,
      host_cpus,
      host_cpu_model,
      host_swap_bytes,
    ]),
    [
      ['client', 64, 'CPU of load', 0],
      ['raft1', 4, 'CPU of a', GIB / 2],
      ['raft2', 8, 'CPU of b', 2 * GIB],
      ['raft3', 16, 'CPU of c', 0],
    ],
  );
});

test('a host column has a value only where the hosts of the nodes agree', async () => {
  const { kernel, host_cpus, host } = machineColumns(RUN, await factsOfHosts());
  assert.deepEqual([kernel, host_cpus, host], ['6.1', null, 'load.example+a.example+b.example+c.example']);
});

test('only a node’s host without swap is named as lacking it', async () => {
  const facts = await factsOfHosts();
  assert.match(whyNoSwap(facts) ?? '', /no swap on host c\./);
  assert.equal(whyNoSwap(facts.slice(0, 3)), undefined);
});

test('a memory limit records the swap of its target’s host', async () => {
  const injection = await prepareOnHosts('memory-limit', 30);
  await injection.inject(nodeNamed('b'), null);
  assert.equal(injection.describeInjection?.(), 'with swap (file, 2048 MiB)');
});

test('CPU hogs run only on their target’s host', async () => {
  const scripts: string[] = [];
  const injection = await prepareOnHosts('cpu-contention-host', 3, scripts);
  await injection.inject(nodeNamed('b'), null);
  const thaws = scripts.filter((script) => script.includes(`echo '0' >'/sys/fs/cgroup/hog/cgroup.freeze'`));
  assert.deepEqual(
    thaws.map((script) => script.split(':')[0]),
    ['b', 'b', 'b'],
  );
});

test('the smallest host decides how much runs at a time', async () => {
  const { cpus, freeMemoryBytes } = resourcesOf(localResources, await factsOfHosts());
  assert.deepEqual([cpus, freeMemoryBytes()], [4, 6 * GIB]);
});

test.for([
  ['network-cut-leader', 'trixie', false],
  ['crash-leader', 'bookworm', false],
  ['network-delay-leader', 'trixie', true],
  ['crash-leader', 'etcd', true],
] as const)('%s of %s leaves the hosts’ own network: %s', ([scenario, release, expected]) => {
  const runs = planCampaign({
    scenarios: [loadScenario(scenario)],
    releases: [release],
    trials: 1,
    durationS: 60,
    seed: 0,
  });
  assert.equal(needsOverlay({ runs }), expected);
});

function checkHosts(context: TestContext, roles: string[], runs: Partial<PlannedRun>[]): void {
  const hosts = roles.map((role, i) => ({
    name: `h${i}`,
    ssh: `h${i}.example`,
    address: `192.0.2.${i + 1}`,
    role,
  }));
  const file = join(temporaryFolder(context), 'hosts.yml');
  writeFileSync(file, JSON.stringify({ hosts }));
  requireEnoughHosts({ runs: runs as PlannedRun[] }, file);
}

test('a host for each node and one for the load generator are enough', (context) => {
  assert.doesNotThrow(() => checkHosts(context, ['node', 'node', 'node', 'client'], [RUN]));
});

test('each node of the largest cluster needs a host', (context) => {
  const fiveNodes = { ...RUN, nodeSettings: { count: 5, voters: 5 } } as const;
  assert.throws(
    () => checkHosts(context, ['node', 'node', 'node', 'node', 'client'], [RUN, fiveNodes]),
    /hosts\.yml: expected a host for each of 5 nodes, found 4\. Add hosts/,
  );
});

test('the load generator needs a host with the role client', (context) => {
  assert.throws(
    () => checkHosts(context, ['node', 'node', 'node', 'node'], [RUN]),
    /hosts\.yml: expected a host for the load generator.*role: client/,
  );
});

test('runs without a client need no host for it', (context) => {
  assert.doesNotThrow(() => checkHosts(context, ['node', 'node', 'node'], [{ release: 'trixie' }]));
});
