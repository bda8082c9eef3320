import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import type { Row } from '../../src/dataset/schema.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { completeRuns, confirmedFaults } from '../helpers/clusters/small-study.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { installSystem, makeDisks } from '../helpers/machines/guest/disk.js';
import { startGuest } from '../helpers/machines/guest/guest.js';

const COLLECT =
  'node toolkit/dist/src/cli/main.js collect nodes.yml disks.yml --trials 1 --duration 5 --retries 0';
const REPRODUCE = 'node toolkit/dist/src/cli/main.js reproduce small.yml';
const LEFTOVERS = [
  'docker ps --all --format "{{.Names}}"',
  'docker volume ls --quiet',
  'docker network ls --filter type=custom --format "{{.Name}}"',
  '/sbin/losetup --list',
].join(' && ');

test('without root, on cgroup v2 with systemd and AppArmor, a fault of each family is confirmed', async (t) => {
  const { guest, folder } = await bootGuest(t);

  const engine = await guest.run('docker info --format "{{.CgroupDriver}} {{.SecurityOptions}}"');
  assert.match(engine.stdout, /^systemd .*name=apparmor/);

  console.log((await guest.run(`${COLLECT} --out campaign 2>&1`)).stdout);
  assert.equal((await guest.run(LEFTOVERS)).stdout, '');

  await guest.run('tar -c campaign').pipe(execa('tar', ['-x', '-C', folder]));
  const data = join(folder, 'data');
  await ingest({ paths: [join(folder, 'campaign/captures')], out: data, partial: true });
  const { runs, events, evidence } = await withDataset(data, async (dataset) => ({
    runs: await dataset.query<Row<'runs'>>('FROM runs'),
    events: await dataset.query<Row<'events'>>('FROM events'),
    evidence: await dataset.query<Row<'evidence'>>('FROM evidence'),
  }));
  console.table(evidence, ['fault_no', 'metric', 'before', 'during', 'threshold']);

  assert.equal(runs.length, 2);
  for (const run of runs) {
    assert.equal(run.status, 'complete', `${run.run_id}: ${run.status_reason}`);
    assert.equal(run.fault_confirmed, true, `${run.run_id}: ${run.status_reason ?? 'see the evidence'}`);
    assert.equal(run.cgroup_version, 2);
  }
  assert.ok(events.some(({ detail }) => detail === 'network-delay by netem'));
  assert.ok(!evidence.some(({ metric }) => metric === 'memory_kills'), 'with swap, the node survives');
});

test('without root, on cgroup v2, a small study confirms its faults', async (t) => {
  const { guest, folder } = await bootGuest(t);

  console.log((await guest.run(`${REPRODUCE} --out study 2>&1`)).stdout);
  assert.equal((await guest.run(LEFTOVERS)).stdout, '');

  await guest.run('tar -c study/dataset study/figures').pipe(execa('tar', ['-x', '-C', folder]));
  const runs = await completeRuns(join(folder, 'study/dataset'));
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention': ['leader'],
    'cpu-limit': ['leader'],
    'memory-limit': ['leader'],
    'network-delay': ['leader'],
    crash: ['leader'],
  });
  for (const run of runs) assert.equal(run.cgroup_version, 2);
  assert.ok(existsSync(join(folder, 'study/figures/leader-throughput.png')));
});

async function bootGuest(context: TestContext) {
  context.skip(process.arch !== 'x64', 'the guest runs the programs and images of this machine');
  const folder = temporaryFolder(context);
  await installSystem(folder);
  await makeDisks(folder);
  const guest = await startGuest(folder);
  context.onTestFinished(guest.stop);
  return { guest, folder };
}
