import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { withoutFault } from '../../collect/study/configurations.js';
import { setupParagraph } from '../../src/format/setup/paragraph.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import type { RecordedMachine } from '../../src/vocabulary/machines.js';
import { summarise } from '../../src/workflows/reproduce/summary.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { assertTells } from '../helpers/facts.js';
import { runCli } from '../helpers/run-cli.js';

const machine = (node: string, facts: Partial<RecordedMachine> = {}): RecordedMachine => ({
  name: node,
  nodes: [node],
  host: `${node}.lab.example`,
  kernel: '6.1',
  cgroup_version: 2,
  host_cpus: 8,
  host_cpu_model: 'Xeon',
  host_memory_bytes: 2 ** 34,
  host_swap_bytes: 2 ** 30,
  cpuset: '0,2',
  ...facts,
});

const unequalHosts = (thirdModel = 'EPYC') => [
  machine('raft1'),
  machine('raft2', { host_swap_bytes: 0 }),
  machine('raft3', { host_cpu_model: thirdModel, kernel: '6.8', cpuset: '0,1' }),
  machine('client'),
];

const hogsOn = (role: 'leader' | 'follower', latencyMs: number): MadeUpSetting => ({
  setting: {
    ...withoutFault(9),
    name: role,
    scenario: role,
    fault: { kind: 'cpu-contention-host', role, amount: 3 },
  },
  severity: 3,
  latencyMs: () => latencyMs,
});

/** Hogs on the leader's host halve the throughput, and those on a follower's have no effect. */
async function studyOn(context: TestContext, machines: RecordedMachine[]): Promise<string> {
  const folder = temporaryFolder(context);
  const settings = [
    { setting: withoutFault(9), latencyMs: () => 5 },
    hogsOn('leader', 10),
    hogsOn('follower', 5),
  ];
  const columns = {
    runtime: machines.length > 1 ? 'hosts' : 'compose',
    machines: JSON.stringify(machines),
    host: machines.map(({ host }) => host).join('+'),
    host_cpu_model: null,
  };
  for (const trial of [1, 2, 3]) await writeStudyTrial(folder, settings, { ...columns, trial });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  return join(folder, 'data');
}

test('the setup groups equal hosts, and gives each fact to the right nodes', async (context) => {
  const data = await studyOn(context, unequalHosts());
  const paragraph = await withDataset(data, setupParagraph);
  assertTells(
    paragraph,
    'ran on 3 machines (raft1, raft2, client), each with 8 CPUs, Xeon, 16.0 GiB memory, and 1 machine (raft3) with 8 CPUs, EPYC, 16.0 GiB memory;',
    'kernel was 6.1 (raft1, raft2, client), 6.8 (raft3)',
    'swap space was 1.0 GiB (raft1, raft3, client), none (raft2)',
    'CPU set 0,1 (raft3).',
  );
  assert.doesNotMatch(paragraph + readFileSync(join(data, 'datapackage.json'), 'utf8'), /lab\.example/);
  assert.equal((await runCli(['dataset', 'verify', data])).exitCode, 0);
});

test('the setup says that a machine is Docker’s virtual machine', async (context) => {
  const data = await studyOn(context, [machine('raft1', { is_docker_vm: true, host_cpu_model: null })]);
  assertTells(
    await withDataset(data, setupParagraph),
    "ran on Docker's virtual machine with 8 CPUs, 16.0 GiB memory; the kernel was 6.1",
  );
});

test('compare reports a replication if one of the hosts differs', async (context) => {
  const sides = [await studyOn(context, unequalHosts()), await studyOn(context, unequalHosts('Graviton'))];
  const { stdout } = await runCli(['compare', ...sides], { cwd: temporaryFolder(context) });
  assert.match(stdout, /3 machines.*EPYC.*3 machines.*Graviton.*The findings replicate/s);
});

test('hogs on one host are drawn for both roles, and are not compared with those of 2022', async (context) => {
  const data = await studyOn(context, unequalHosts());
  const out = temporaryFolder(context);
  const names = ['overview', 'leader-throughput', 'follower-latency'];
  await runCli(['figures', '--data', data, '--only', names.join(), '--out', out]);
  for (const name of names)
    assert.match(readFileSync(join(out, `${name}.svg`), 'utf8'), /3 CPU hogs on its host/, name);
  assert.match(
    readFileSync(join(out, 'captions.json'), 'utf8'),
    /3\u00a0CPU hogs on the leader’s host: read throughput is 50%/,
  );
  const summary = await withDataset(data, summarise);
  assert.match(summary, /3 CPU hogs on its host/);
  assert.doesNotMatch(summary, /2022|whole host|all nodes/);
});
