import assert from 'node:assert/strict';
import { release } from 'node:os';
import { beforeAll, type TestContext, test } from 'vitest';
import { afterFile } from '../helpers/after-file.js';
import {
  clockOffsetsS,
  completeRuns,
  confirmedFaults,
  HOGS_AND_DELAY,
  recordedMachines,
  smallStudy,
} from '../helpers/clusters/small-study.js';
import { type SimulatedHosts, startSimulatedHosts } from '../helpers/machines/hosts-bed.js';
import {
  acceptsUnlistedAddress,
  assertHostsBecomeClean,
  isAnyHostDelayed,
  isAnyNodeDelayed,
} from '../helpers/machines/inspect-hosts.js';
import { NODE_ON_MAC } from '../helpers/machines/simulated-mac.js';
import { spawnCli } from '../helpers/spawn-cli.js';

let bed: SimulatedHosts;

beforeAll(async () => {
  bed = await startSimulatedHosts(4);
  afterFile.onTestFinished(bed.down);
  await spawnCli(afterFile, ['hosts', 'prepare', bed.file]).exitsWith(0);
});

test('hosts check --study fails on a blocked UDP port, and names the host', async (context) => {
  const rule = 'INPUT -p udp --dport 9001 -j DROP';
  await changeHost(context, 2, { change: `iptables -w -A ${rule}`, undo: `iptables -w -D ${rule}` });

  const output = await spawnCli(context, ['hosts', 'check', bed.file, '--study']).exitsWith(1);

  assert.match(output, /host h2: UDP port 9001 is blocked between it and h1, h3, h4\./);
  assert.match(output, /host h1: UDP port 9001 is blocked between it and h2\./);
  assert.doesNotMatch(output, /MTU/);
  await assertHostsBecomeClean(bed);
});

test('hosts check warns of a small MTU, and names the host', async (context) => {
  await changeHost(context, 3, { change: 'ip link set eth0 mtu 1300', undo: 'ip link set eth0 mtu 1500' });

  const output = await spawnCli(context, ['hosts', 'check', bed.file]).exitsWith(0);

  assert.match(output, /host h3: eth0 has an MTU of 1300, expected at least 1450/);
  assert.match(output, /host h1: large packets are lost between it and h3\./);
  assert.doesNotMatch(output, /blocked/);
  await assertHostsBecomeClean(bed);
});

test('hosts check notes blocked pings and a blocked TCP port, which a study does not need', async (context) => {
  const rules = { 2: 'INPUT -p icmp -j DROP', 3: 'INPUT -p tcp --dport 9001 -j DROP' };
  for (const [host, rule] of Object.entries(rules))
    await changeHost(context, Number(host), {
      change: `iptables -w -A ${rule}`,
      undo: `iptables -w -D ${rule}`,
    });

  const output = await spawnCli(context, ['hosts', 'check', bed.file]).exitsWith(0);

  assert.deepEqual(output.match(/(?<=Note: )host [^.]+/g), [
    'host h1: TCP port 9001 is blocked from it to h3',
    'host h1: its pings to h2 get no answer',
    'host h2: TCP port 9001 is blocked from it to h3',
    'host h2: its pings to h1, h3 get no answer',
    'host h3: its pings to h2 get no answer',
    'host h4: TCP port 9001 is blocked from it to h3',
  ]);
  assert.doesNotMatch(output, /Warning: host/);
  await assertHostsBecomeClean(bed);
});

test('a study on hosts resumes after its collector, on a Mac, is killed during a network fault', async (context) => {
  const study = smallStudy(context, HOGS_AND_DELAY);
  const reproduce = () => spawnCli(context, [...study.command, '--hosts', bed.file], NODE_ON_MAC);

  const collector = reproduce();
  await collector.runsUntil(() => isAnyNodeDelayed(bed));
  assert.equal(await isAnyHostDelayed(bed), false, 'the fault hits a host’s own interface');
  assert.equal(await acceptsUnlistedAddress(bed, 1), false, 'the overlay is open to other machines');
  assert.ok(await isAnyNodeDelayed(bed), 'the fault ended before the collector was killed');
  await collector.kill();
  await assertHostsBecomeClean(bed);
  assert.equal(await acceptsUnlistedAddress(bed, 1), true, 'the port stays closed');

  assert.match(await reproduce().exitsWith(0), /using the runs in/);
  await assertHostsBecomeClean(bed);

  const runs = await completeRuns(study.dataset);
  assert.deepEqual(confirmedFaults(runs), {
    'cpu-contention-host': ['follower', 'leader'],
    'network-delay': ['leader'],
    crash: ['leader'],
  });
  for (const run of runs) {
    assert.deepEqual(
      recordedMachines(run).map(({ name, host, nodes }) => `${name} ${host} ${nodes}`),
      ['h1 host1 raft1', 'h2 host2 raft2', 'h3 host3 raft3', 'h4 host4 client'],
    );
    assert.equal(run.host, 'host1+host2+host3+host4');
    assert.equal(run.kernel, release());
  }
  assert.deepEqual(await clockOffsetsS(study.dataset), [-7]);
});

async function changeHost(
  context: TestContext,
  host: number,
  commands: { change: string; undo: string },
): Promise<void> {
  await bed.run(host, commands.change.split(' '));
  context.onTestFinished(async () => {
    await bed.run(host, commands.undo.split(' '));
  });
}
