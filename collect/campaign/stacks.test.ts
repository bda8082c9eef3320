import assert from 'node:assert/strict';
import { appendFileSync, rmSync } from 'node:fs';
import { type TestContext, test } from 'vitest';
import { COMPOSE_FILE, stackSource, writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';
import { collect, planOnly } from '../collect.js';
import type { Findings } from '../run/findings.js';
import { needsOf, withDebianReleases } from './campaign.js';
import { createCampaign } from './create-campaign.js';
import { describeRun } from './describe-run.js';
import type { CollectOptions } from './options.js';
import { plannedColumns } from './planned-columns.js';
import { findPlannedStacks, readStacks } from './stacks.js';

const FILES = {
  'etcd.ts': stackSource(`name: 'Our etcd', promises: 'none', mayLoseWrites: true, leader() {}`),
  'other.ts': stackSource('leader() {}'),
  'compose.yml': COMPOSE_FILE,
};

const OPTIONS: CollectOptions = {
  scenarios: ['lost-leader/killed'],
  out: 'nowhere',
  name: 'test',
  trials: 1,
  durationS: 10,
  seed: 1,
  retries: 0,
  repeatDisturbed: false,
  resume: false,
  setUp: () => assert.fail('nothing may be set up'),
};

async function planned(t: TestContext, more: Partial<CollectOptions> = {}) {
  const path = writeStackFiles(t, FILES);
  const options = { ...OPTIONS, ...more, stack: (more.stack ?? ['etcd.ts']).map(path) };
  const stacks = await readStacks(options);
  return { path, stacks, campaign: await createCampaign(options, stacks) };
}

test('a stack alone needs no dqlite, and only the default base image', async (t) => {
  const { campaign, stacks } = await planned(t);
  assert.deepEqual(needsOf(campaign).releases, ['my-etcd']);
  assert.deepEqual(withDebianReleases(needsOf(campaign), stacks).releases, ['trixie']);
});

test('stacks and built-in databases share a block, and each run records its system', async (t) => {
  const { campaign } = await planned(t, { stack: ['etcd.ts', 'other.ts'], releases: ['etcd', 'postgres'] });
  const rows = campaign.runs.map((run) => {
    const row = plannedColumns(run, campaign);
    const { policy } = JSON.parse(row.client_settings!);
    return [
      row.database,
      row.database_label,
      row.debian_release,
      row.consistency_expected,
      row.may_lose_writes,
      policy,
      row.block,
    ];
  });
  assert.deepEqual(rows.sort(), [
    ['etcd', 'etcd', 'trixie', 'strict serializability', false, 'one-writer', 1],
    ['my-etcd', 'Our etcd', null, 'none', true, 'bare', 1],
    ['other', 'other', null, 'strict serializability', false, 'bare', 1],
    ['postgres', 'PostgreSQL', 'trixie', 'serializability', true, 'one-writer', 1],
  ]);
  assert.equal(plannedColumns({ ...campaign.runs[0]!, consistency: 'none' }, campaign).may_lose_writes, null);
});

test('a line of progress names the stack by its label', async (t) => {
  const { campaign } = await planned(t);
  const findings = { status: 'ok', fault_confirmed: true, target_node: 'db1' } as unknown as Findings;
  assert.equal(describeRun(campaign.runs[0]!, findings), 'Our etcd: leader db1 killed, confirmed');
});

test('parts belong together although their stacks lie in different folders', async (t) => {
  const planOf = async (number: number) =>
    (await planned(t, { trials: 2, part: { number, of: 2 } })).campaign.part!.plan;
  assert.equal(await planOf(1), await planOf(2));
});

test('a campaign resumes with its stack, also in another folder, but not with a changed one', async (t) => {
  const { campaign, stacks, path } = await planned(t);
  const resume = (...files: string[]) => findPlannedStacks(campaign, 'out', files);
  assert.deepEqual(await resume(), stacks);
  assert.deepEqual(await resume(path('etcd.ts')), stacks);
  await assert.rejects(resume(path('other.ts')), /planned without the stack .*other\.ts/);
  appendFileSync(path('compose.yml'), '  db4: { image: other }\n');
  await assert.rejects(resume(), /etcd\.ts, .* has changed .* out /);
  rmSync(path('etcd.ts'));
  await assert.rejects(resume(), /is gone.*--stack/);
  const moved = writeStackFiles(t, FILES)('etcd.ts');
  assert.equal((await resume(moved))['my-etcd']!.path, moved);
});

test('a stack refuses other runtimes, and a build of its name', async (t) => {
  await assert.rejects(
    planned(t, { runtime: 'process' }),
    /needs the runtime compose.*leave out --runtime process/,
  );
  await assert.rejects(
    planned(t, { stack: ['other.ts'], builds: { other: '.' } }),
    /give the build another name/,
  );
});

test('what a database cannot do is refused before anything is set up, and by a dry run', async () => {
  for (const start of [planOnly, collect]) {
    const work = start({ ...OPTIONS, scenarios: ['disk-slow-leader'], releases: ['etcd'] });
    await assert.rejects(work, /disk-slow only works with dqlite, not with etcd/);
  }
});
