import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { CAPTURE } from '../../collect/capture/format.js';
import { setUpSwap } from '../../src/setup/setup.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import {
  assertFivePlots,
  completeRuns,
  confirmedFaults,
  HOGS_AND_DELAY,
  recordedMachines,
  smallStudy,
} from '../helpers/clusters/small-study.js';
import { type SimulatedHosts, startSimulatedHosts } from '../helpers/machines/hosts-bed.js';
import { assertHostsBecomeClean, isAnyNodeDelayed } from '../helpers/machines/inspect-hosts.js';
import { spawnCli } from '../helpers/spawn-cli.js';

const BOTH_ROLES = ['follower', 'leader'];

test('a study of five nodes on hosts confirms each default fault, and gives the five plots', async (context) => {
  await provideSwap(context);
  const bed = await startHosts(context, 6);
  const study = smallStudy(context, {
    nodes: 5,
    kind: undefined, // only writes keep a follower busy enough to reach a limit
    curve: [1, 8],
    write_curve: [1],
    client: { keys: 2000 },
    read_seconds: 16,
    faults: ['cpu-contention:3', 'cpu-limit:25%', 'memory-limit:50%', 'network-delay:10', 'crash'],
  });

  await spawnCli(context, [...study.command, '--hosts', bed.file]).exitsWith(0);

  const runs = await completeRuns(study.dataset);
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention-host': BOTH_ROLES,
    'cpu-limit': BOTH_ROLES,
    'memory-limit': BOTH_ROLES,
    'network-delay': BOTH_ROLES,
    crash: BOTH_ROLES,
  });
  assert.ok(runs.some(({ fault }) => fault === 'healthy-control'));
  for (const run of runs)
    assert.deepEqual(
      recordedMachines(run).map(({ host, nodes }) => `${host} ${nodes}`),
      ['host1 raft1', 'host2 raft2', 'host3 raft3', 'host4 raft4', 'host5 raft5', 'host6 client'],
    );
  assertFivePlots(study.figures);
  await spawnCli(context, ['hosts', 'check', bed.file, '--study']).exitsWith(0);
  await assertHostsBecomeClean(bed);
});

test.for(['etcd', 'postgres'])('%s completes a small study on hosts', async (database, context) => {
  const bed = await startHosts(context, 4);
  const study = smallStudy(context, {
    systems: [database],
    faults: ['cpu-contention:2', 'network-delay:10'],
  });

  await spawnCli(context, [...study.command, '--hosts', bed.file]).exitsWith(0);

  const runs = await completeRuns(study.dataset);
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention-host': BOTH_ROLES,
    'network-delay': BOTH_ROLES,
    crash: ['leader'],
  });
  for (const run of runs) assert.deepEqual([run.database, run.host], [database, 'host1+host2+host3+host4']);
  await assertHostsBecomeClean(bed);
});

test('after a lost host, and after Ctrl-C, a study resumes and keeps its finished trial', async (context) => {
  const bed = await startHosts(context, 4);
  const study = smallStudy(context, { ...HOGS_AND_DELAY, trials: 2 });
  const reproduce = () => spawnCli(context, [...study.command, '--hosts', bed.file]);
  const firstTrial = join(study.captures, `turns-${DEFAULT_RELEASE}-t1`);

  const losingHost = reproduce();
  await losingHost.runsUntil(() => existsSync(firstTrial));
  const manifests = manifestsIn(firstTrial);
  await losingHost.runsUntil(() => isAnyNodeDelayed(bed));
  await bed.kill(2);
  assert.match(await losingHost.exitsWith(1), /error: .*host h2/);
  await assertHostsBecomeClean(bed, [1, 3, 4]);
  await bed.start(2);

  const interrupted = reproduce();
  await interrupted.runsUntil(() => isAnyNodeDelayed(bed));
  interrupted.pressCtrlC();
  assert.match(await interrupted.exitsWith(130), /run your command again/);
  await assertHostsBecomeClean(bed);

  await reproduce().exitsWith(0);
  await assertHostsBecomeClean(bed);

  assert.deepEqual(manifestsIn(firstTrial), manifests);
  const runs = await completeRuns(study.dataset);
  const confirmedIn = (trial: number) => confirmedFaults(runs.filter((run) => run.trial === trial));
  const steadyFaults = { 'cpu-contention-host': BOTH_ROLES, 'network-delay': ['leader'] };
  assert.deepEqual(confirmedIn(1), { ...steadyFaults, crash: ['leader'] });
  assert.deepEqual(confirmedIn(2), steadyFaults);
});

async function startHosts(context: TestContext, count: number): Promise<SimulatedHosts> {
  const bed = await startSimulatedHosts(count);
  context.onTestFinished(bed.down);
  return bed;
}

/** Test hosts share this machine's kernel, and so its swap. */
async function provideSwap(context: TestContext): Promise<void> {
  const hasAddedSwap = await setUpSwap(1024);
  context.onTestFinished(async () => {
    if (hasAddedSwap) await setUpSwap(null);
  });
}

function manifestsIn(trial: string): string[] {
  return readdirSync(trial).map((run) => readFileSync(join(trial, run, CAPTURE.manifest), 'utf8'));
}
