import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { CAMPAIGN_LABEL, listContainers } from '../../collect/docker/containers.js';
import { buildImage } from '../../collect/image/build.js';
import { cpusByCore } from '../../collect/observe/cores.js';
import { allowedCpus } from '../../collect/observe/process.js';
import { type StudyConfiguration, withFault, withoutFault } from '../../collect/study/configurations.js';
import type { StudyFault } from '../../collect/study/fault-table.js';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { measureOnce } from '../../src/workflows/measure.js';
import { reproduce } from '../../src/workflows/reproduce/reproduce.js';
import { DEFAULT_STUDY } from '../helpers/data/default-study.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

/** Makes one trial of some faults beside "No fault", and returns the means. */
async function measure(
  context: TestContext,
  system: object,
  faults: readonly StudyFault[],
  turns: StudyConfiguration['turns'],
) {
  const folder = temporaryFolder(context);
  const folders = { campaign: join(folder, 'captures'), dataset: join(folder, 'data') };
  const settings = [withoutFault(9), ...faults.map((fault) => withFault(fault, 9))].map((one) => ({
    ...one,
    turns,
  }));
  const study = {
    ...DEFAULT_STUDY,
    design: { ...DEFAULT_STUDY.design, crash: undefined },
    trials: 1,
    seconds: { read: 4, write: 0 },
    settings,
  };
  const plan = {
    name: `test-study-${process.pid}`,
    scenarios: ['reproduce/memory-baseline'],
    trials: 1,
    durationS: 1,
    seed: 1,
  };
  await measureOnce({ ...plan, ...system, study }, folders);
  return (await withDataset(folders.dataset, measuredSummaries)).filter(
    ({ workload }) => workload === 'slices',
  );
}

test('a store that its follower’s crash slows by 10 % is measured so', async (context) => {
  await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});
  const system = { stack: [packagePath('test/clusters/paced-store/store.ts')] };
  const [healthy, crashed] = await measure(context, system, [{ kind: 'crash', role: 'follower' }], {
    read: 1,
    write: 0,
  });
  const [rate, share] = [healthy!.means.throughput_per_s!.value, crashed!.ratios.throughput_per_s!.value];
  assert.ok(
    Math.abs(rate - 250) < 10 && Math.abs(share - 0.9) < 0.04,
    `${rate} a second, and ${share} of that`,
  );
});

test('dqlite’s reads find their values, and the faults that are switched are confirmed', async (context) => {
  const faults: StudyFault[] = [
    { kind: 'cpu-contention', role: 'leader', amount: 3 },
    { kind: 'cpu-limit', role: 'follower', share: 0.25 },
  ];
  const means = await measure(context, {}, faults, { read: 1, write: 1 });
  assert.deepEqual(
    means.map(({ fault, kind, fault_confirmed }) => `${fault} ${kind} ${fault_confirmed}`).sort(),
    [
      'cpu-contention read true',
      'cpu-contention write true',
      'cpu-limit read false', // under reads, a follower is idle
      'cpu-limit write true',
      'none read null',
      'none write null',
    ],
  );
});

test('a study file sets the nodes and the workload, and its baseline has the CPU of its hogs', async (context) => {
  const folder = temporaryFolder(context);
  const file = join(folder, `test${process.pid}.yml`);
  const fields = {
    nodes: 5,
    cpus: 1,
    workers: 4,
    curve: [],
    client: { mix: 'mixed', keys: 100 },
    faults: ['cpu-contention:1'],
  };
  writeFileSync(file, JSON.stringify({ ...fields, trials: 1, crash: { trials: 1, client: { rate: 100 } } }));
  const seen = new Map<string, string>();
  const timer = setInterval(() => noteCpus(`study-test${process.pid}`, seen), 1000);
  context.onTestFinished(() => clearInterval(timer));
  const { datasetFolder } = await reproduce([file], { out: folder });
  assert.deepEqual(new Set(seen.values()), new Set([String(cpusByCore()[0])]));
  assert.ok(seen.size >= 3 * 6 + 1, 'five nodes and a client in each of three runs, and a hog');
  const rows = await withDataset(datasetFolder, (data) =>
    data.query<{ run: string; node_settings: string }>(
      `select distinct concat_ws(' ', fault, kind) as run, node_settings
       from slices join runs using (run_id) where ok > 0 and fault <> 'healthy-control' order by all`,
    ),
  );
  assert.deepEqual(
    rows.map(({ run }) => run),
    ['cpu-contention read', 'cpu-contention write', 'none read', 'none write'],
  );
  for (const { node_settings } of rows)
    assert.deepEqual(JSON.parse(node_settings), { count: 5, voters: 5, flush_ms: 1 });
  assert.match(readFileSync(join(datasetFolder, 'study.yml'), 'utf8'), /^cpus: 1$/m);
});

/** Asks the kernel which CPUs each running node, client and hog may use. */
async function noteCpus(campaign: string, seen: Map<string, string>): Promise<void> {
  const engine = localEngine();
  const containers = await listContainers<{ Id: string; Command: string }>(
    engine,
    `${CAMPAIGN_LABEL}=${campaign}`,
  );
  for (const { Id } of containers.filter(({ Command }) =>
    /node --address|client load|while :/.test(Command),
  )) {
    if (seen.has(Id)) continue;
    // a container may have been removed meanwhile
    const details = await engine
      .call<{ State: { Pid: number } }>('GET', `/containers/${Id}/json`)
      .catch(() => undefined);
    const cpus = details?.State.Pid ? [...allowedCpus(details.State.Pid)].join() : '';
    if (cpus) seen.set(Id, cpus);
  }
}
