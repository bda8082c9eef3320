import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { faultsOfStudy } from '../../../collect/campaign/study-columns.js';
import { describeCampaign, requireMemory } from '../../../collect/campaign/study-preview.js';
import { systemOf } from '../../../collect/model/system.js';
import { configurationsOf, type Study } from '../../../collect/study/configurations.js';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { draftCampaign } from '../measure.js';
import { planReproduction } from './plan.js';
import type { PlanOptions } from './plan-types.js';

/** Two physical cores, whose hyperthreads are 1 and 3. */
const CPUS = [0, 2, 1, 3];
const folder = temporaryFolder(afterFile);

function planOf(text?: string, options: PlanOptions = {}) {
  if (text === undefined) return planReproduction([], options, CPUS);
  writeFileSync(join(folder, 'mine.yml'), text);
  return planReproduction([join(folder, 'mine.yml')], options, CPUS);
}

async function campaignOf(text?: string, options?: PlanOptions) {
  const plan = await planOf(text, options);
  const campaign = await draftCampaign({ ...plan.campaign(plan), name: 'test', seed: 1 }, {});
  return { ...campaign, study: campaign.study as Study };
}

const resume = async (study: object | undefined, text?: string, options?: PlanOptions) =>
  (await planOf(text, options)).campaign(
    { scenarios: [], faults: [], hasOwnDisks: true },
    {
      study: study && JSON.parse(JSON.stringify(study)),
      folder: 'mine',
    },
  );

const MINE = `
nodes: 5
workers: 64
curve: [1, 16]
client: { mix: read-mostly, zipf: 0.99, keys: 5000, value_bytes: 100 }
faults: [cpu-limit:0.5, network-delay: 10]
`;

test('our study file plans the runs of the shipped study', async () => {
  const campaign = await campaignOf();
  const client = JSON.stringify({ ...faultsOfStudy(campaign)[0]?.client, padding: 'random' });
  const planned = configurationsOf(systemOf({ release: 'trixie' }), campaign.study).flatMap(
    ({ name, workers, turns }) =>
      [turns.read && name, turns.write && `${name}-writes`]
        .filter(Boolean)
        .map((stem) => `${stem}-w${String(workers).padStart(2, '0')}-t1 ${client}`),
  );
  const crashes = campaign.runs.map((run) => `${run.run_id} ${JSON.stringify(run.client)}`);
  const shipped = await withDataset(packagePath(STUDY), (data) =>
    data.query<{ run: string }>(
      `select run_id || ' ' || client_settings as run from runs where trial = 1 or workload <> 'slices'`,
    ),
  );
  assert.deepEqual([...planned, ...crashes].sort(), shipped.map(({ run }) => run).sort());
  const copied = await planReproduction([packagePath('collect/study.yml')], {}, CPUS);
  assert.deepEqual(copied.campaign(copied).study?.design, campaign.study.design);
});

test('a study is confined to two physical cores, unless its file says otherwise', async () => {
  const cpusOf = async (text?: string) => (await campaignOf(text)).study.design.cpus;
  assert.deepEqual(
    [await cpusOf(), await cpusOf('cpus: 1'), await cpusOf('cpus: all')],
    ['0,2', '0', undefined],
  );
});

test('the leader crash has the nodes, keys and values of the study', async () => {
  const [crash] = (await campaignOf(MINE)).runs;
  assert.deepEqual(crash?.nodeSettings, { count: 5, voters: 5, flush_ms: 1 });
  assert.deepEqual([crash?.client?.keys, crash?.client?.zipf, crash?.client?.value_bytes], [5000, 0.99, 100]);
});

test('a dry run lists the configurations, the memory and the time', async () => {
  const text = describeCampaign(await campaignOf(MINE), 8e9);
  assert.deepEqual(
    text.match(/^.* mixed$/gm)?.map((line) => line.split(/ +/).slice(0, 3).join(' ')),
    [
      'no-fault – 1',
      'no-fault – 16',
      'no-fault – 64',
      'healthy-control – 64',
      'cpu-limit:0.5 leader 64',
      'cpu-limit:0.5 follower 64',
      'network-delay:10 leader 64',
      'network-delay:10 follower 64',
    ],
  );
  assert.match(text, /5 nodes.*Memory: about \d+ MB.*Time: about \d+ min/s);
});

test('options override the file', async () => {
  const { study } = await campaignOf(MINE, { kind: 'read', trials: 7, faults: [{ kind: 'crash' }] });
  assert.deepEqual(
    [study.kind, study.trials, study.faults, study.design.client.mix],
    ['read', 7, [{ kind: 'crash' }], undefined],
  );
});

test.for([
  undefined,
  MINE,
  'nodes: [3, 5]\nclient: { mix: [mixed, { read: 1 }], value_bytes: [1, 2] }',
  'faults: [{ kind: memory-limit, target: follower, severity: [30, 50%] }]\ncrash: false\nkind: write\npreload: false',
  'title: "A: b, #c"\nclient: { mix: { read: 1, write: 2 }, policy: kine }\nfaults: [memory-limit:7%]',
])('the stored study file plans the same study again: %s', async (text) => {
  const { study } = await campaignOf(text);
  assert.deepEqual((await campaignOf(study.file)).study, study);
});

test('the path of a build is relative to the file', async () => {
  const { systems } = await planOf('systems: [dqlite, mine=My/Fork]');
  assert.deepEqual(
    [systems.releases, systems.builds],
    [['trixie', 'mine'], { mine: join(folder, 'My/Fork') }],
  );
});

test.for([
  ['wokers: 3', /unknown field wokers \(did you mean workers\?\)/],
  ['client: { zipff: 1 }', /client: unknown field zipff \(did you mean zipf\?\)/],
  ['nodes: { cuont: 5 }', /nodes: unknown field cuont \(did you mean count\?\)/],
  ['client: { mix: { cas: 1 } }', /unknown field cas/],
  ['workers: 0', /workers: expected at least 1, received 0/],
  ['nodes: 4', /nodes: expected 3, 5, 7 or 9/],
  ['cpus: 64', /cpus: expected at most the 4 of this machine/],
  ['faults: [cpu-limt]', /faults: unknown fault.*did you mean cpu-limit/],
  ['systems: [postgres]\nnodes: 5', /nodes: 5 does not work with PostgreSQL/],
  ['systems: [etcd]\nfaults: [disk-slow]', /disk-slow only works with dqlite.*use disk-delay/],
  ['systems: [etcd]\nclient: { returning: true }', /returning only works with dqlite/],
  ['# nothing yet', /it has no fields/],
  ['question: Why?', /is not a scenario:\s+workload: expected/],
] as const)('%s is refused', async ([text, message]) => {
  await assert.rejects(campaignOf(text), message);
});

test('a study whose cluster does not fit in memory is refused', async () => {
  const large = await campaignOf('client: { keys: 1000000, value_bytes: 10000 }');
  assert.throws(() => requireMemory(large, 16e9), /needs about .* GB of memory.*lower client.keys/);
  requireMemory(await campaignOf(), 1e9);
});

test('a study is not continued with other loads for its writes', async () => {
  const withWrites = (curve: string) => `write_curve: ${curve}\ndqlite: { write_curve: [1] }`;
  const { study } = await campaignOf(withWrites('[1, 4]'));
  await resume(study, withWrites('[1, 4]'));
  await assert.rejects(resume(study, withWrites('[1, 8]')), /another value of write_curve/);
});

test('a study is only continued with the design that it began with', async () => {
  const { study } = await campaignOf(MINE);
  assert.equal((await resume(study, `${MINE}title: New\ntrials: 9`)).study?.trials, 9);
  await assert.rejects(
    resume(study, MINE.replace('5000', '6000')),
    /in mine was begun with another value of client/,
  );
  await assert.rejects(resume(study, MINE.replace('nodes: 5', '')), /value of nodes/);
  await assert.rejects(resume(study, `${MINE}cpus: 1`), /value of cpus/);
  await assert.rejects(resume(study, MINE, { faults: [{ kind: 'crash' }] }), /--faults/);
});

test('--full and --today plan scenarios instead of a study', async () => {
  const runsOf = async (options: PlanOptions) =>
    (await planOf(undefined, options)).campaign({ scenarios: ['a'], faults: [] });
  assert.deepEqual(await runsOf({ full: true }), { durationS: 60, trials: 3, scenarios: ['a'] });
  assert.deepEqual(await runsOf({ today: true }), { durationS: 10, trials: 1, scenarios: ['a'] });
  assert.deepEqual(await runsOf({ today: true, full: true, trials: 5 }), {
    durationS: 60,
    trials: 5,
    scenarios: ['a'],
  });
});

test('a study does not continue a campaign that has only scenarios', async () => {
  await assert.rejects(resume(undefined), /mine was begun with another value of its design/);
});

test('on hosts, CPU hogs hit one host', async () => {
  const { study } = await campaignOf('faults: [cpu-contention:2]', { hosts: 'hosts.yml' });
  assert.deepEqual(study.faults, [{ kind: 'cpu-contention-host', amount: 2 }]);
});

test('a study file that was stored on hosts still runs on one machine', async () => {
  const { study } = await campaignOf('faults: [cpu-contention:2]', { hosts: 'hosts.yml' });
  assert.match(study.file ?? '', /cpu-contention:2/);
});
