import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { describe, onTestFinished, test, vi } from 'vitest';
import { campaignPaths, readCampaign, writeCampaign } from '../../../collect/campaign/campaign.js';
import { runIdOf } from '../../../collect/campaign/study-columns.js';
import { subjectsOf } from '../../../collect/campaign/subjects.js';
import { systemOf } from '../../../collect/model/system.js';
import { configurationsOf, settingsOf, withFault } from '../../../collect/study/configurations.js';
import { prepareRun } from '../../../collect/study/prepare-run.js';
import { interleavedConfigurations, plannedUnbrokenRuns } from '../../../collect/study/trial.js';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { recording } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';
import { planReproduction } from './plan.js';
import type { PlanOptions } from './plan-types.js';
import { warnAboutBias } from './reproduce.js';

/** The study in campaign.json as each version stored it, and the runs with which 0.6.0 continues it: ID, cluster, and slices of reads and writes. */
const STORED = JSON.parse(readFileSync(packagePath('test/fixtures/stored-studies.json'), 'utf8'));

const STACK = { database: 'mydb', label: 'My database' };
const SYSTEMS = [
  { release: 'trixie' },
  { release: 'etcd' },
  { release: 'leaderless', stack: { ...STACK, nodes: ['a', 'b', 'c'], hasLeader: false } },
  { release: 'single', stack: { ...STACK, nodes: ['a'], hasLeader: true } },
];
const folder = temporaryFolder(afterFile);

/** CPU hogs are confined only on a machine with more than two CPUs. */
function pretendEightCpus() {
  const count = vi.spyOn(os, 'availableParallelism').mockReturnValue(8);
  syncBuiltinESMExports();
  onTestFinished(() => {
    count.mockRestore();
    syncBuiltinESMExports();
  });
}

describe.for([
  ['for the first time', false],
  ['after it was stored again', true],
] as const)('a study that is read %s', ([, isStoredAgain]) => {
  async function read(version: string) {
    const { format, study } = STORED[version];
    writeFileSync(campaignPaths(folder).plan, JSON.stringify({ format, study, runs: SYSTEMS }));
    if (isStoredAgain) await writeCampaign(await readCampaign(folder), folder);
    const campaign = await readCampaign(folder);
    assert(campaign.study);
    return { ...campaign, study: campaign.study };
  }

  async function resume(version: string, options: PlanOptions = {}, cpus = [0, 1]) {
    const plan = await planReproduction([], options, cpus);
    return plan.campaign(plan, { study: (await read(version)).study, folder });
  }

  test.for(Object.keys(STORED))('has the same runs in the same order, if %s began it', async (version) => {
    const runs = subjectsOf(await read(version)).flatMap((subject) => {
      const all = configurationsOf(systemOf(subject), subject.study);
      const unbroken = plannedUnbrokenRuns(all, subject.study).map(({ configuration }) => configuration);
      return [...interleavedConfigurations(all, subject.study), ...unbroken].map((configuration) => {
        const { cluster, turns } = configuration;
        return `${runIdOf(configuration, subject, 1)} on ${cluster}, ${turns.read}+${turns.write}`;
      });
    });
    assert.deepEqual(runs, STORED[version].runs);
  });

  test.for([
    ['0.5.0', { hasShortPeriod: false, confinesHogRuns: false }],
    ['1e5deaab', { hasShortPeriod: true, confinesHogRuns: true }],
    ['0.6.0', { hasShortPeriod: true, confinesHogRuns: false }],
  ] as const)('injects CPU faults as %s did', async ([version, expected]) => {
    pretendEightCpus();
    const { study } = await read(version);
    const limit = withFault({ kind: 'cpu-limit', role: 'leader', amount: 0.1 });
    const { minSliceMs } = await prepareRun(limit, { roles: {} } as never, study, 'trixie');
    const startCpuHogs = vi.fn();
    const loaded = { cluster: { startCpuHogs, usage: async () => [] }, roles: { leader: {} } };
    const hogs = withFault({ kind: 'cpu-contention', role: 'leader', amount: 1 });
    await prepareRun(hogs, loaded as never, study, 'trixie');
    const [count, cores] = startCpuHogs.mock.lastCall ?? [];
    assert.equal(count, 1);
    const confinesHogRuns = cores !== undefined;
    assert.deepEqual({ hasShortPeriod: minSliceMs !== undefined, confinesHogRuns }, expected);
  });

  test.for([
    ['0.5.0', /^NOTE: .*writes in slices.*--fresh$/],
    ['1e5deaab', /^NOTE: .*CPU hogs.*--fresh$/],
    ['0.6.0', /^$/],
  ] as const)('warns of the bias that %s had', async ([version, warning]) => {
    pretendEightCpus();
    const { stderr } = await recording(async () => warnAboutBias(await read(version)));
    assert.match(stderr, warning);
  });

  test('keeps the constant padding that it began with', async () => {
    const [subject] = subjectsOf(await read('0.6.0'));
    assert(subject);
    assert.equal(settingsOf(systemOf(subject), subject.study).client.padding, undefined);
  });

  test.for(['0.5.0', '1e5deaab', '0.6.0'])(
    'is continued by the command that %s began it with',
    async (version) => {
      assert.equal((await resume(version)).study?.trials, STORED[version].study.trials);
      await assert.rejects(resume(version, { faults: [{ kind: 'crash' }] }), /--faults/);
      await assert.rejects(resume(version, { kind: 'read' }), /--kind/);
      await assert.rejects(resume(version, { writeSeconds: 20 }), /--write-seconds/);
    },
  );

  test('needs its own faults again', async () => {
    await resume('1e5deaab with --faults', { faults: [{ kind: 'network-delay', amount: 5 }], trials: 9 });
    await assert.rejects(resume('1e5deaab with --faults'), /--faults/);
  });

  test('needs the same CPUs only if it chose them', async () => {
    await resume('0.5.0', {}, [2, 3]);
    await resume('1e5deaab', {}, [2, 3]);
    await assert.rejects(resume('0.6.0', {}, [2, 3]), /value of cpus/);
  });
});
