import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { describeClockOffset } from '../../src/vocabulary/clock-offset.js';
import type { EventName } from '../../src/vocabulary/events.js';
import { FAULT_KINDS, FAULTS, type FaultKind } from '../../src/vocabulary/faults.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { FakeClock } from '../../test/helpers/fakes/fake-clock.js';
import type { Script, ScriptedCluster } from '../../test/helpers/fakes/scripted-cluster.js';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import type { Node } from '../model/node.js';
import { DEFAULT_VOLUME_MB } from '../model/node-roles.js';
import type { PlannedFault, PlannedRun } from '../model/planned-run.js';
import type { Findings } from './findings.js';
import { makeRun } from './run.js';

const SECOND = 1000;

/** Of a run with four nodes. */
const NEWCOMER = 'raft4';

const limit: PlannedFault = planned('cpu-limit', 'follower');
const crash: PlannedFault = planned('crash', 'follower');

function planned(kind: FaultKind, target: PlannedFault['target'], liftAtS: number | null = 6): PlannedFault {
  const { unit } = FAULTS[kind];
  return { kind, target, severity: unit === null ? null : 1, unit, injectAtS: 2, liftAtS };
}

/** The target for a kind of fault, since not every kind can hit a node with this role. */
function aimed(kind: FaultKind, role: 'leader' | 'follower'): PlannedFault['target'] {
  const { hitsAll } = FAULTS[kind];
  return hitsAll ? 'all' : kind === 'join' ? 'newcomer' : role;
}

/** The nodes that the fault then hits. */
function hitBy(kind: FaultKind, node: string): string {
  const target = aimed(kind, 'leader');
  if (target === 'all') return 'raft1;raft2;raft3';
  return target === 'newcomer' ? NEWCOMER : node;
}

interface Setting {
  fault?: PlannedFault | null;
  faults?: PlannedFault[];
  driverRole?: PlannedRun['driverRole'];
  signal?: AbortSignal;
  nodeSettings?: PlannedRun['nodeSettings'];
  afterFaultS?: number;
  nodeReturn?: PlannedRun['nodeReturn'];
}

interface Made {
  findings: Findings;
  runtime: ScriptedRuntime;
  events: { event: EventName; fault_no: string; node: string; detail: string; time_ns: string }[];
  /** The names of the events, in their order. */
  order: EventName[];
  /** Reads a file of the capture. */
  read(name: string): Promise<string>;
}

/** Makes a run of 10 s on a scripted cluster. */
async function run(t: TestContext, script: Script | Error, setting: Setting = {}): Promise<Made> {
  const runtime = new ScriptedRuntime([script]);
  const parent = temporaryFolder(t);
  const folder = join(parent, 'captures', 'run');
  const faults = setting.faults ?? (setting.fault ? [setting.fault] : []);
  const plan: PlannedRun = {
    run_id: 'run',
    scenario: 'run',
    release: 'trixie',
    workload: setting.driverRole === 'client' ? 'registers' : 'kvreadwrite',
    workers: 2,
    durationS: setting.nodeReturn ? 100 : 10,
    afterFaultS: setting.afterFaultS,
    nodeReturn: setting.nodeReturn,
    driverRole: setting.driverRole ?? 'follower',
    faults,
    ...(faults.some(({ target }) => target === 'newcomer') && { nodeSettings: { count: 4, newcomers: 1 } }),
    ...(setting.nodeSettings && { nodeSettings: setting.nodeSettings }),
    trial: 1,
    block: 1,
    position: 1,
  };
  const { signal = new AbortController().signal } = setting;
  const { clock, surroundings } = runtime;
  try {
    const findings = await clock.advanceUntilDone(makeRun(plan, runtime, folder, signal, { surroundings }));
    const read = (name: string) => readFile(join(folder, name), 'utf8');
    const events = parse(await read('events.csv'), { columns: true }) as Made['events'];
    return { findings, runtime, events, order: events.map(({ event }) => event), read };
  } finally {
    assert.deepEqual(getEventListeners(signal, 'abort'), [], 'the next run gets the same signal');
    for (const cluster of runtime.clusters) {
      assert.ok(cluster.isDown || cluster.script.failing?.down, 'the cluster is taken down');
      await clock.advanceUntilDone(clock.sleep(60 * SECOND));
      assert.deepEqual(cluster.callsWhenDown, [], 'nothing goes on once a run is over');
      assert.deepEqual(cluster.startedTooEarly, [], 'each node gets the role that was planned for it');
    }
  }
}

async function fails(
  t: TestContext,
  failure: Findings['failure'],
  reason: RegExp,
  script: Script | Error,
  setting: Setting = {},
): Promise<Made> {
  const made = await run(t, script, setting);
  assert.equal(made.findings.failure, failure, made.findings.status_reason ?? 'it did not fail');
  assert.equal(made.findings.status, 'failed');
  assert.match(made.findings.status_reason!, reason);
  return made;
}

test('a run without a fault begins, ends, and its rows are counted', async (t) => {
  const { findings, order, events } = await run(t, {});
  assert.deepEqual(order, ['leader_changed', 'workload_started', 'workload_ended', 'count_taken']);
  const upAt = new FakeClock().nowMs();
  assert.equal(events[0]!.time_ns, `${upAt + 1}000000`, 'rounded up: what is stamped later came after it');
  const { status, failure, fault_confirmed, rows_found, driver_role, target_node } = findings;
  assert.deepEqual(
    { status, failure, fault_confirmed, rows_found, driver_role, target_node },
    {
      status: 'complete',
      failure: null,
      fault_confirmed: null,
      rows_found: 100,
      driver_role: 'follower',
      target_node: null,
    },
  );
  assert.ok(findings.other_cpu_fraction! < 0.01);
});

// with the client as the driver, because some faults hit all nodes
for (const kind of FAULT_KINDS) {
  test(`${kind} takes effect, is lifted, and has the required evidence`, async (t) => {
    const { findings, order, runtime } = await run(
      t,
      {},
      {
        fault: planned(kind, aimed(kind, 'leader')),
        driverRole: 'client',
      },
    );
    assert.equal(findings.status, 'complete', findings.status_reason ?? '');
    assert.equal(findings.fault_confirmed, true);
    assert.equal(findings.target_node, hitBy(kind, 'raft1'));
    const steps = ['fault_injected', 'fault_confirmed', 'fault_lifted', 'recovered', 'workload_ended'];
    assert.deepEqual(
      order.filter((event) => steps.includes(event)),
      steps,
    );
    assert.ok(findings.evidence.length > 0);
    for (const { metric } of findings.evidence)
      assert.ok(FAULTS[kind].evidence.some((owed) => owed === metric));
    assertNothingInForce(runtime);
  });

  test(`${kind} that does not take effect is not confirmed`, async (t) => {
    const { findings, order, runtime } = await run(
      t,
      { effective: false },
      { fault: planned(kind, aimed(kind, 'leader')), driverRole: 'client' },
    );
    assert.equal(findings.status, 'complete', findings.status_reason ?? '');
    assert.equal(findings.fault_confirmed, false);
    assert.ok(!order.includes('fault_confirmed'));
    assertNothingInForce(runtime);
  });

  test(`${kind} without a lift is lifted at the end of the workload`, async (t) => {
    const { findings, events, runtime } = await run(
      t,
      {},
      {
        fault: planned(kind, aimed(kind, 'follower'), null),
        driverRole: 'client',
      },
    );
    assert.equal(findings.status, 'complete', findings.status_reason ?? '');
    assert.equal(findings.fault_confirmed, true);
    assert.equal(findings.target_node, hitBy(kind, 'raft2'));
    assert.equal(events.find(({ event }) => event === 'fault_lifted')?.detail, 'end of the workload');
    assertNothingInForce(runtime);
  });
}

const onAll = (kind: FaultKind, liftAtS: number | null) =>
  ({ fault: planned(kind, 'all', liftAtS), driverRole: 'client' }) as const;

function secondsOf({ events }: Made, name: EventName): number {
  const timeOf = (one: EventName) => BigInt(events.find(({ event }) => event === one)!.time_ns);
  return Math.round(Number(timeOf(name) - timeOf('workload_started')) / 1e8) / 10;
}

test('a power cut counts from the cut, and its lift waits for the disks', async (t) => {
  const made = await run(t, { remountMs: 3000 }, onAll('power-cut', 2.1));
  assert.equal(made.findings.fault_confirmed, true);
  assert.deepEqual([secondsOf(made, 'fault_injected'), secondsOf(made, 'fault_lifted')], [2, 5]);
});

test('a power cut that the runtime makes much longer than planned fails its run', async (t) => {
  const { findings, runtime } = await run(t, { remountMs: 30_000 }, onAll('power-cut', 3));
  assert.equal(findings.failure, 'lift_failed');
  assert.match(findings.status_reason!, /the nodes were started 29 s later than planned/);
  assertNothingInForce(runtime);
});

test('a power cut that also takes synced bytes is not confirmed', async (t) => {
  const { findings } = await run(t, { keepsSynced: false }, onAll('power-cut', 6));
  assert.deepEqual([findings.fault_confirmed, findings.evidence[0]!.metric], [false, 'synced_bytes']);
});

test('servers that elect no leader are not back, although they run', async (t) => {
  const { order } = await run(t, { elects: false }, onAll('all-killed', 3));
  assert.deepEqual([order.includes('fault_lifted'), order.includes('recovered')], [true, false]);
});

test('a rolling restart takes the leader last, and the load ends a fixed time after it', async (t) => {
  const made = await run(t, {}, { ...onAll('rolling-restart', null), afterFaultS: 3 });
  assert.deepEqual(made.runtime.cluster.calls, [
    'start client',
    ...['raft2', 'raft3', 'raft1'].flatMap((node) => [`signal ${node} SIGUSR1`, `start ${node}`]),
    'signal client SIGTERM',
  ]);
  const afterS = made.findings.duration_s! - secondsOf(made, 'fault_lifted');
  assert.ok(afterS >= 3 && afterS <= 4, `${afterS} s`);
});

test('a rolling restart goes no further than a node that does not come back', async (t) => {
  const { findings, runtime } = await run(
    t,
    { restarts: false },
    { ...onAll('rolling-restart', null), afterFaultS: 3 },
  );
  assert.match(findings.status_reason!, /raft2 has not come back from its restart/);
  assert.deepEqual(
    runtime.cluster.calls.filter((call) => call.startsWith('signal')),
    ['signal raft2 SIGUSR1'],
  );
});

test.for([true, false])(
  'a node returns under load; the load ends when all is whole: %s',
  async (endsWhenWhole, t) => {
    const nodeReturn = { atS: 20, afterElectionS: 30, endsWhenWhole };
    const made = await run(
      t,
      {},
      { fault: planned('crash', 'leader', null), driverRole: 'client', nodeReturn },
    );
    const { status, return_at_s, duration_s = 100 } = made.findings;
    assert.deepEqual(
      [status, return_at_s, Math.round(secondsOf(made, 'fault_lifted'))],
      ['complete', 20, 21],
    );
    assert.ok(endsWhenWhole ? duration_s >= 31 && duration_s <= 34 : duration_s === 100, `${duration_s} s`);
  },
);

test('a repeated fault has one injection, and several records', async (t) => {
  const flap = (target: PlannedFault['target'], at: number) => ({
    ...planned('network-cut', 'follower', at + 1),
    ...{ target, injectAtS: at },
  });
  const faults = [flap('follower', 1), flap('same', 3), flap('same', 5)];
  const { findings, events, runtime } = await run(t, {}, { faults });
  assert.equal(findings.status, 'complete', findings.status_reason ?? '');
  assert.deepEqual([findings.fault_confirmed, findings.target_node], [true, 'raft3']);
  const of = (name: EventName) =>
    events.filter(({ event }) => event === name).map(({ fault_no, node }) => `${fault_no} ${node}`);
  for (const name of ['fault_injected', 'fault_confirmed', 'fault_lifted', 'recovered'] as const)
    assert.deepEqual(of(name), ['1 raft3', '2 raft3', '3 raft3'], name);
  assert.deepEqual(
    findings.evidence.map(({ fault_no, metric }) => [fault_no, metric]),
    [1, 2, 3].map((no) => [no, 'packets_dropped']),
  );
  const shells = runtime.cluster.openedShells;
  assert.equal(shells, 3, 'one for each node, and not for each time');
  assertNothingInForce(runtime);

  const stuck: Script = {
    restarts: false,
    at: [[3500, ({ script }) => Object.assign(script, { restarts: true })]],
  };
  const crashes = faults.map((one) => ({ ...one, kind: 'crash' as const }));
  const { events: rest } = await run(t, stuck, { faults: crashes });
  const recovered = rest.filter(({ event }) => event === 'recovered').map(({ fault_no }) => fault_no);
  assert.deepEqual(recovered, ['2', '3'], 'the first did not end before it came again');
});

test('for a fault of some links, the record says which links it hit', async (t) => {
  const detail = async (kind: FaultKind) => {
    const { events } = await run(t, {}, { fault: planned(kind, 'leader') });
    return events.find(({ event }) => event === 'fault_injected')!.detail;
  };
  assert.equal(await detail('partition-quorum-loss'), 'partition-quorum-loss of raft2-raft3');
  assert.equal(await detail('cpu-limit'), 'cpu-limit');
});

test('a repetition that is harder, on another node, or of another kind has its own injection', async (t) => {
  const cut = planned('network-cut', 'follower', 3);
  const delay = planned('network-delay', 'follower', 3);
  const later = { injectAtS: 4, liftAtS: 5 };
  for (const faults of [
    [delay, { ...delay, ...later, target: 'same' as const, severity: 2 }],
    [cut, { ...cut, ...later, target: 'leader' as const }],
    [delay, { ...cut, ...later, target: 'same' as const, severity: delay.severity }],
  ]) {
    const { runtime } = await run(t, {}, { faults });
    assert.equal(runtime.cluster.openedShells, 6, 'of each fault one for each node');
  }
});

test('nodes get their own file systems for faults of disks, with the size in the settings', async (t) => {
  const sizeOf = async (setting: Setting) => (await run(t, {}, setting)).runtime.cluster.spec.volumeMB;
  const full = { fault: planned('disk-full', 'follower'), driverRole: 'client' } as const;
  assert.deepEqual(
    [
      await sizeOf({ fault: crash }),
      await sizeOf(full),
      await sizeOf({ ...full, nodeSettings: { volume_MB: 64 } }),
    ],
    [null, DEFAULT_VOLUME_MB, 64],
  );
});

test('a slow disk also hits a node that was started again since the beginning', async (t) => {
  const faults = [planned('crash', 'follower', 4), { ...planned('disk-slow', 'same', 8), injectAtS: 6 }];
  const { findings } = await run(t, {}, { faults, driverRole: 'client' });
  assert.deepEqual([findings.status_reason, findings.fault_confirmed], [null, true]);
});

test('a fault that was injected again is no longer asked whether it has ended', async (t) => {
  const faults = [
    planned('disk-throttle', 'follower', 4),
    { ...planned('disk-throttle', 'same', 9), injectAtS: 5 },
  ];
  const asked: number[] = [];
  const stays = (cluster: ScriptedCluster) => {
    cluster.diskLimit = async () => {
      asked.push(cluster.clock.nowMs() - cluster.firstWriteAtMs!);
      return 1;
    };
  };
  await run(t, { at: [[0, stays]] }, { faults });
  assert.ok(
    asked.some((ms) => ms < 5 * SECOND),
    'it was until then',
  );
  assert.deepEqual(
    asked.filter((ms) => ms > 5 * SECOND && ms < 9 * SECOND),
    [],
  );
});

test('overlapping faults hit their own nodes, and the run is not confirmed if one of them has no effect', async (t) => {
  const faults = [planned('cpu-limit', 'leader'), planned('disk-throttle', 'follower', 8)];
  const { findings, events, runtime } = await run(t, {}, { faults });
  assert.deepEqual([findings.fault_confirmed, findings.target_node], [true, 'raft1;raft3']);
  const recovered = events.filter(({ event }) => event === 'recovered').map(({ node }) => node);
  assert.deepEqual(recovered, ['raft1', 'raft3'], 'the one while the other still has its fault');
  assertNothingInForce(runtime);
  const script: Script = { at: [[0, (cluster) => Object.assign(cluster, { limitDisk: async () => {} })]] };
  assert.equal((await run(t, script, { faults })).findings.fault_confirmed, false);
});

function assertNothingInForce({ cluster }: ScriptedRuntime): void {
  assert.equal(cluster.activeCpuHogs, 0);
  for (const node of cluster.nodes) {
    const { name, isVoter, running, frozen, cpuLimit, memoryLimit, diskLimit, network, isTraced } = node;
    assert.ok(isVoter || name === NEWCOMER, name);
    assert.equal(node.volume.flushes.delayMs, 0, name);
    if (name === cluster.driver.node.name) continue;
    const left = { running, frozen, cpuLimit, memoryLimit, diskLimit, network, traced: isTraced };
    const free = { running: true, frozen: false, cpuLimit: null, memoryLimit: null, diskLimit: null };
    assert.deepEqual(left, { ...free, network: 'free', traced: false }, name);
  }
}

test('a limit that only took effect at first is no evidence at the end', async (t) => {
  const loosened: Script = {
    at: [[2300, (cluster) => cluster.node('raft3').set('cpuLimit', null)]],
  };
  const longer = { ...limit, liftAtS: 9 };
  const { findings, order } = await run(t, loosened, { fault: longer });
  assert.ok(order.includes('fault_confirmed'), 'it was seen to take effect');
  assert.equal(findings.fault_confirmed, false);
  assert.ok(findings.evidence[0]!.during < findings.evidence[0]!.threshold);
});

test('a fault is measured at once, because a node that has ended may soon be restarted', async (t) => {
  const { events } = await run(t, {}, { fault: crash });
  const at = (name: EventName) => BigInt(events.find(({ event }) => event === name)!.time_ns);
  assert.ok(at('fault_confirmed') - at('fault_injected') <= 20_000_000n);
  let looks = 0;
  const counted: Script = {
    at: [
      [
        2000,
        (cluster) => {
          const state = cluster.state.bind(cluster);
          cluster.state = (node) => {
            looks += 1;
            return state(node);
          };
        },
      ],
    ],
  };
  await run(t, counted, { fault: crash });
  assert.ok(looks > 10 && looks < 40, `${looks} looks in 4 s: each costs CPU time`);
});

test('a fault hits the node that leads at that moment', async (t) => {
  const script: Script = { at: [[1000, (cluster) => cluster.setLeader('raft3')]] };
  const { findings } = await run(t, script, { fault: planned('crash', 'leader') });
  assert.equal(findings.target_node, 'raft3');
});

test('without a leader to hit the run fails, unless one appears in time', async (t) => {
  await fails(t, 'no_leader', /no leader/, { leader: null }, { fault: limit });
  const script: Script = { leader: null, at: [[4000, (cluster) => cluster.setLeader('raft3')]] };
  const { findings } = await run(t, script, { fault: planned('cpu-limit', 'leader') });
  assert.equal(findings.target_node, 'raft3');
});

test('a fault that stops its node does not hit the driver', async (t) => {
  const fault = planned('pause', 'leader');
  await fails(t, 'wrong_target', /leader .* raft2/, { leader: 'raft2' }, { fault });
  const { findings } = await run(t, { leader: 'raft2' }, { fault: planned('cpu-limit', 'leader') });
  assert.equal(findings.target_node, 'raft2');
});

test('a fault is not measured after its lift', async (t) => {
  const { runtime, order } = await run(
    t,
    {},
    { fault: planned('disk-full', 'follower'), driverRole: 'client' },
  );
  assert.ok(order.includes('recovered'));
  for (const { volume } of runtime.cluster.nodes) assert.equal(await volume.tryWrite(), undefined);
});

test('the client starts when every node has its role, and nodes join one after the other', async (t) => {
  const nodeSettings = { count: 5, standbys: 1 };
  const { runtime, findings, read } = await run(t, {}, { driverRole: 'client', nodeSettings });
  assert.equal(findings.status, 'complete');
  assert.deepEqual(runtime.cluster.calls, ['start raft4', 'start raft5', 'start client']);
  assert.match(await read('logs/client.log'), /ready/);
  const never = { driverRole: 'client', nodeSettings } as const;
  await fails(t, 'workload_not_started', /failed to join/, { joins: false }, never);
});

test('if a run is ended while a node starts, no other node and no client is started', async (t) => {
  for (const standbys of [1, 2]) {
    const controller = new AbortController();
    const script: Script = {
      prepare(cluster) {
        const start = cluster.start.bind(cluster);
        cluster.start = async (node) => {
          await start(node);
          cluster.clock.sleep(1000).then(() => controller.abort(new Error('stopped by SIGINT')));
          await cluster.clock.sleep(3000);
        };
      },
    };
    const setting: Setting = { driverRole: 'client', nodeSettings: { count: 3 + standbys, standbys } };
    await assert.rejects(run(t, script, { ...setting, signal: controller.signal }), /stopped by SIGINT/);
  }
});

test('the start of the workload is the one that the client reports, within what was observed', async (t) => {
  for (const clientAheadMs of [0, -3_600_000, 3_600_000]) {
    const { runtime, findings } = await run(t, { clientAheadMs }, { driverRole: 'client' });
    const lateMs = Date.parse(findings.started_at!) - runtime.cluster.firstWriteAtMs!;
    const most = clientAheadMs === 0 ? 0 : 15;
    assert.ok(Math.abs(lateMs) <= most, `${lateMs} ms late, with a clock ${clientAheadMs} ms ahead`);
  }
});

test('if the workload does not begin, or its driver ends before, the failure has the driver’s last words', async (t) => {
  for (const leader of ['raft1', null]) {
    const script: Script = { beginsAfterMs: null, driver: null, leader };
    await fails(t, 'workload_not_started', /did not start within/, script);
  }
  const script: Script = {
    beginsAfterMs: null,
    driver: { afterMs: 500, code: 1 },
    log: 'ready\npanic: no such database\nexit status 2\n',
  };
  await fails(t, 'driver_failed', / 1; its log says: panic: no such database/, script);
  const words = async (log: string, said: RegExp) => fails(t, 'driver_failed', said, { ...script, log });
  await words('ready\nbye\n', /its log says: bye$/);
  await words('uncaught: Error: closed\n2026-01-01T00:00:00Z error: not healthy\n', /says: not healthy$/);
  await words('', /its log says: nothing$/);
  const early: Script = { ...script, driver: { afterMs: 500 } };
  await fails(t, 'driver_failed', /before .*; its log says: panic/, early);
});

test('the run fails if the driver ends with an error, too early, never, or out of memory', async (t) => {
  const after = (afterMs: number, code = 0, killedForMemory = false): Script => ({
    driver: { afterMs, code, killedForMemory },
    log: 'Error: disk full\n',
  });
  const failed = await fails(t, 'driver_failed', / 3; its log says: Error: disk full/, after(4000, 3));
  assert.equal(failed.findings.other_cpu_fraction, null, 'of a whole workload alone');
  await fails(t, 'driver_failed', /exit code 3/, after(10_050, 3));
  await fails(t, 'driver_failed', / 6\.0 s /, after(4000));
  await fails(t, 'killed_for_memory', /\(raft2\) .* memory/, after(4000, 137, true));
  await fails(t, 'not_ended', / 60 s /, { driver: null });
});

test('a driver that ends slightly too early has completed the workload', async (t) => {
  const { findings } = await run(t, { driver: { afterMs: 9500 } });
  assert.equal(findings.status, 'complete');
  assert.equal(findings.rows_found, 100);
});

test('if the driver leaves no results, the run fails', async (t) => {
  await fails(t, 'no_results', /no output files/, { writesOutput: false });
});

test('rows are counted until two results agree', async (t) => {
  const { findings } = await run(t, { rowCounts: [97, undefined, 97, 98, 100, undefined, 100, 100] });
  assert.equal(findings.rows_found, 100);
  await fails(t, 'not_counted', /no leader answered/, { rowCounts: [undefined] });
});

test('rows are not counted if the client has recorded every operation', async (t) => {
  const { findings, order } = await run(t, {}, { driverRole: 'client' });
  assert.deepEqual([findings.status, findings.rows_found], ['complete', null]);
  assert.ok(!order.includes('count_taken'));
});

test('without a quorum after the run, it fails because the rows cannot be counted', async (t) => {
  await fails(t, 'not_counted', /no leader answered/, { restarts: false }, { fault: crash });
});

test('the run fails if the clock was changed, except for tiny changes', async (t) => {
  const set = (byMs: number): Script => ({ at: [[5000, (cluster) => cluster.clock.shiftWallClock(byMs)]] });
  await fails(t, 'clock_stepped', / -70 ms/, set(-70));
  await fails(t, 'clock_stepped', / 70 ms/, set(70));
  assert.equal((await run(t, set(30))).findings.status, 'complete');
});

test('a run whose clock was changed does nothing more', async (t) => {
  const script: Script = { elects: false, at: [[5000, (cluster) => cluster.clock.shiftWallClock(70)]] };
  const { runtime } = await run(t, script, { driverRole: 'leader' });
  assert.equal(runtime.cluster.leader, null, 'the driver led until it ended, and nobody after it');
});

test('events are sorted by time, even if the clock was set back slightly', async (t) => {
  const { events } = await run(t, {
    at: [
      [4990, (cluster) => cluster.setLeader('raft3')],
      [5000, (cluster) => cluster.clock.shiftWallClock(-30)],
      [5005, (cluster) => cluster.setLeader('raft2')],
    ],
  });
  const times = events.map(({ time_ns }) => BigInt(time_ns));
  assert.deepEqual(
    times,
    times.toSorted((a, b) => Number(a - b)),
  );
  assert.deepEqual(
    events.slice(2, 4).map(({ node }) => node),
    ['raft2', 'raft3'],
  );
});

test('the driver’s role is its role at the start of the workload', async (t) => {
  const role = async (script: Script) => (await run(t, script)).findings.driver_role;
  assert.equal(await role({ leader: 'raft2' }), 'leader');
  const seen = (ms: number): Script => ({
    leader: null,
    at: [[ms, (cluster) => cluster.setLeader('raft2')]],
  });
  assert.equal(await role(seen(300)), 'leader');
  assert.equal(await role(seen(3000)), 'follower');
  const later: Script = { leader: 'raft1', at: [[100, (cluster) => cluster.setLeader('raft2')]] };
  assert.equal(await role(later), 'follower');
});

test('a run records how much of the host’s CPU other programs used', async (t) => {
  // CPU time from before the workload does not count
  const { findings } = await run(t, { others: 0.25, beginsAfterMs: 20_000 });
  assert.ok(Math.abs(findings.other_cpu_fraction! - 0.25) < 0.01, String(findings.other_cpu_fraction));
  const hogs = await run(t, {}, { fault: planned('cpu-contention', 'leader') });
  assert.ok(hogs.findings.other_cpu_fraction! < 0.01, 'the fault’s own use is not that of others');
  const limited = await run(t, { others: 0.25 }, { fault: limit });
  assert.ok(Math.abs(limited.findings.other_cpu_fraction! - 0.25) < 0.01, 'nor is there any of a limit');
});

test('for nodes on other hosts, the run records the offsets of their clocks, and the CPU use there', async (t) => {
  const prepare = (cluster: ScriptedCluster) =>
    Object.assign(cluster, {
      clocks: () => cluster.nodes.map(({ name }) => ({ node: name, offsetNs: 2_000_000n, errorNs: 1000n })),
      hostCpu: async () => cluster.hostCpuTime(0.5),
    });
  const { findings, events } = await run(t, { others: 0.25, prepare });
  assert.ok(Math.abs(findings.other_cpu_fraction! - 0.5) < 0.01, String(findings.other_cpu_fraction));
  const clocks = events.filter(({ event }) => event === 'clock_measured');
  assert.deepEqual(
    clocks.map(({ node, detail }) => `${node} ${detail}`),
    ['raft1', 'raft2', 'raft3'].map((node) => `${node} ${describeClockOffset(2_000_000n, 1000n)}`),
  );
});

test('an error of the engine fails the run, and never the campaign', async (t) => {
  const gone = new Error('the engine is gone');
  await fails(t, 'engine_failed', /the engine is gone/, gone);
  await fails(
    t,
    'engine_failed',
    /the engine is gone/,
    { failing: { startCpuHogs: gone } },
    {
      fault: planned('cpu-contention', 'leader'),
    },
  );
  await fails(t, 'inject_failed', /the engine is gone/, { failing: { limitCpu: gone } }, { fault: limit });
  const lost = (ms: number, ...parts: Parameters<typeof loses>[1][]): Script => loses(ms, ...parts);
  await fails(t, 'lift_failed', /the engine is gone/, lost(4000, 'limitCpu'), { fault: limit });
  await fails(t, 'lift_failed', /the engine is gone/, lost(4000, 'start'), { fault: crash });
  await fails(t, 'lift_failed', /the engine is gone/, lost(9900, 'limitCpu'), {
    fault: { ...limit, liftAtS: null },
  });
  await fails(t, 'no_results', /the engine is gone/, lost(4000, 'copyDriverOutput'));
  await fails(t, 'engine_failed', /the engine is gone/, lost(4000, 'state'));
});

test('if a host was lost, that is the reason of a failed run; a run that did not fail is not affected', async (t) => {
  const lost = () => 'host b was lost: its connection was cut';
  const prepare = (cluster: ScriptedCluster) => Object.assign(cluster, { whyHostLost: lost });
  await fails(t, 'engine_failed', /^host b was lost/, { ...loses(4000, 'copyDriverOutput'), prepare });
  const { findings } = await run(t, { prepare });
  assert.deepEqual([findings.status, findings.failure], ['complete', null]);
});

function loses(ms: number, ...parts: (keyof NonNullable<Script['failing']>)[]): Script {
  const lose = ({ script }: ScriptedCluster) => {
    for (const part of parts) script.failing[part] = new Error('the engine is gone');
  };
  return { at: [[ms, lose]] };
}

test('errors of the engine after the measurement do not change the result', async (t) => {
  const down = await run(t, { failing: { down: new Error('the engine is gone') } });
  assert.equal(down.findings.status, 'complete');
  const logs = await run(t, loses(4000, 'log'));
  assert.equal(logs.findings.status, 'complete');
  assert.equal(await logs.read('logs/raft1.log'), 'the log cannot be read: the engine is gone\n');
  const lost = await run(t, loses(4000, 'usage'));
  assert.equal(lost.findings.status, 'complete');
  assert.equal(lost.findings.other_cpu_fraction, null);
  const never = await run(t, { failing: { usage: new Error('the engine is gone') } });
  assert.equal((await never.read('samples.csv')).trim().split('\n').length, 1, 'no more than its header');
});

test('a failed measurement returns nothing, and the next one may succeed', async (t) => {
  const { findings } = await run(t, noState(2010, 3500, new Error('busy')), { fault: crash });
  assert.deepEqual([findings.fault_confirmed, findings.status_reason], [true, null]);
  const late = await run(t, noState(3500, 6020, new Error('busy')), { fault: crash });
  assert.deepEqual([late.findings.fault_confirmed, late.findings.status_reason], [true, null]);
  const blind = await run(t, noState(2010, 6020, new Error('busy')), { fault: crash });
  assert.deepEqual([blind.findings.status, blind.findings.fault_confirmed], ['complete', false]);
  assert.equal(blind.findings.status_reason, 'no evidence of crash: busy');
  const error = new TypeError('x is not a function');
  await assert.rejects(run(t, noState(2010, 3500, error), { fault: crash }), error);
});

test('if checking the end of a fault fails, it is checked again', async (t) => {
  const { events } = await run(t, noState(5990, 6020, new Error('busy')), { fault: crash });
  const at = (name: EventName) => BigInt(events.find(({ event }) => event === name)!.time_ns);
  assert.equal(at('recovered') - at('fault_lifted'), 200_000_000n);
  const error = new TypeError('x is not a function');
  await assert.rejects(run(t, noState(5990, 6020, error), { fault: crash }), error);
});

/** During this time the state of nodes, which shows a crash and its end, cannot be read. */
function noState(fromMs: number, toMs: number, error: Error): Script {
  return {
    at: [
      [fromMs, ({ script }) => Object.assign(script.failing!, { state: error })],
      [toMs, ({ script }) => void delete script.failing!.state],
    ],
  };
}

test('a node has not recovered if its fault does not end, or if it does not know the leader', async (t) => {
  const stays: Script = { at: [[5000, (cluster) => Object.assign(cluster, { limitCpu: async () => {} })]] };
  const alone: Script = {
    at: [
      [5900, (cluster) => cluster.setLeader(null)],
      [30_000, (cluster) => cluster.setLeader('raft1')],
    ],
  };
  for (const script of [stays, alone]) {
    const { findings, order } = await run(t, script, { fault: limit });
    assert.equal(findings.status, 'complete', findings.status_reason ?? '');
    assert.ok(order.includes('fault_lifted'));
    assert.ok(!order.includes('recovered'));
  }
});

for (const seconds of [1, 3, 7, 9]) {
  test(`a target that dies ${seconds} s after the start is restarted before the rows are counted`, async (t) => {
    const script: Script = { at: [[seconds * SECOND, (cluster) => cluster.node('raft3').exit(139, false)]] };
    const { findings, order } = await run(t, script, { fault: limit });
    assert.equal(findings.status, 'complete', findings.status_reason ?? '');
    assert.ok(order.includes('node_started'));
    assert.equal(order.includes('fault_lifted'), seconds > 6, 'the limits of a dead node went with it');
    assert.equal(findings.rows_found, 100);
  });
}

test('a node that the lift has started is not started again after the workload', async (t) => {
  const { runtime } = await run(t, {}, { fault: crash });
  assert.deepEqual(runtime.cluster.calls, ['signal raft3 SIGKILL', 'start raft3']);
});

for (const kind of ['remove', 'pause'] as const) {
  test(`leadership does not go to a node after ${kind}, although it still runs`, async (t) => {
    const faults = [planned(kind, 'follower', 8), { ...planned('transfer', 'leader', 6), injectAtS: 4 }];
    const { runtime } = await run(t, {}, { faults, driverRole: 'client' });
    const transfers = runtime.cluster.calls.filter((call) => call.startsWith('transfer'));
    assert.deepEqual(transfers, ['transfer raft3']);
  });
}

test('a transfer took effect even if another one moves leadership back', async (t) => {
  const faults = [
    planned('transfer', 'leader', null),
    { ...planned('transfer', 'leader', null), injectAtS: 4 },
  ];
  const { findings } = await run(t, {}, { faults, driverRole: 'client' });
  assert.equal(findings.fault_confirmed, true);
});

test('a driver that leads at the end of the workload transfers leadership', async (t) => {
  const { findings, events } = await run(t, { elects: false }, { driverRole: 'leader' });
  assert.equal(findings.status, 'complete', findings.status_reason ?? '');
  assert.equal(events.findLast(({ event }) => event === 'leader_changed')?.node, 'raft2');
});

for (const [state, ms] of Object.entries({
  prepared: -100,
  workload: 1000,
  injected: 2010,
  confirmed: 4000,
  lifted: 6001,
  recovered: 8000,
  ending: 10_020,
  counted: 10_060,
})) {
  test(`Ctrl-C stops the cluster at once (${state})`, async (t) => {
    const controller = new AbortController();
    const reason = new Error('stopped by SIGINT');
    const script: Script = { beginsAfterMs: 200, at: [[ms, () => controller.abort(reason)]] };
    for (const fault of [limit, crash]) {
      await assert.rejects(run(t, script, { fault, signal: controller.signal }), reason);
    }
  });
}

test('after Ctrl-C, other errors do not matter', async (t) => {
  const gone = new Error('the engine is gone');
  const stopped = AbortSignal.abort(new Error('stopped by SIGINT'));
  await assert.rejects(run(t, gone, { signal: stopped }), gone, 'bringing the cluster up was given up');
  const down = { failing: { down: new TypeError('x is not a function') } };
  await assert.rejects(run(t, down, { signal: stopped }), /stopped by SIGINT/);
});

test('after Ctrl-C, steps in progress start nothing new', async (t) => {
  const stopped = async (atMs: number, script: Script, fault: PlannedFault | null) => {
    const controller = new AbortController();
    const at: Script['at'] = [[atMs, () => controller.abort(new Error('stopped by SIGINT'))]];
    await assert.rejects(
      run(t, { ...script, at }, { fault, signal: controller.signal }),
      /stopped by SIGINT/,
    );
  };
  const slowly = (part: 'start' | 'state') => (cluster: ScriptedCluster) => {
    const soon = cluster[part].bind(cluster) as (node: Node) => Promise<never>;
    cluster[part] = async (node: Node) => {
      const answer = await soon(node);
      await cluster.clock.sleep(3000);
      return answer;
    };
  };
  await stopped(7000, { prepare: slowly('start') }, crash);
  await stopped(9995, { prepare: slowly('state'), driver: { afterMs: 9990 } }, null);
});

test('a bug ends the campaign with its stack, wherever it happens', async (t) => {
  const error = new TypeError('x is not a function');
  await assert.rejects(run(t, error), error);
  const faults = { startCpuHogs: 'cpu-contention', limitCpu: 'cpu-limit', signal: 'crash' } as const;
  for (const [part, kind] of Object.entries(faults)) {
    const fault = planned(kind, 'follower');
    await assert.rejects(run(t, { failing: { [part]: error } }, { fault }), error);
  }
  for (const part of ['copyDriverOutput', 'log', 'usage', 'state', 'down'] as const) {
    await assert.rejects(run(t, { failing: { [part]: error } }, { fault: limit }), error, part);
  }
});

test('if a node crashes by itself, the run records its last words', async (t) => {
  const log = 'ready\nclient: vfs.c:1701: Assertion `n == 0’ failed.\nSIGABRT';
  const dies: Script = { log, at: [[SECOND, ({ nodes }) => nodes[2]!.exit(2, false)]] };
  const { events } = await run(t, dies, { driverRole: 'client' });
  const seen = events.filter(({ event }) => event === 'node_exited');
  assert.deepEqual(
    seen.map(({ node, detail }) => [node, detail]),
    [['raft3', 'Assertion `n == 0’ failed.']],
  );
});

test('a node that crashes by itself after a fault has hit it leaves its last words, and is started again', async (t) => {
  const dies: Script = {
    log: 'Assertion `n == 0’ failed.',
    at: [[4 * SECOND, ({ nodes }) => nodes[1]!.exit(2, false)]],
  };
  const { events } = await run(t, dies, { fault: limit, driverRole: 'client' });
  const seen = events.filter(({ event }) => event === 'node_exited' || event === 'node_started');
  assert.deepEqual(
    seen.map(({ event, node, detail }) => [event, node, detail]),
    [
      ['node_exited', 'raft2', 'Assertion `n == 0’ failed.'],
      ['node_started', 'raft2', ''],
    ],
  );
});

test('a fault of the network is lifted even if its node has ended, because the next run may use the same network', async (t) => {
  const faults = [planned('network-cut', 'follower', 4), { ...planned('crash', 'same', 7), injectAtS: 3 }];
  const { runtime } = await run(t, {}, { faults });
  assertNothingInForce(runtime);
});

for (const fault of [planned('memory-limit', 'follower'), undefined])
  test(`a node that dies ${fault ? 'of a memory limit' : 'by itself'} is dated at its death, not at the end of the run`, async (t) => {
    let diedAtMs = 0;
    const die = (cluster: ScriptedCluster) => {
      cluster.node('raft2').exit(137, true);
      diedAtMs = cluster.node('raft2').endedAtMs!;
    };
    const { events } = await run(t, { at: [[3 * SECOND, die]] }, { fault, driverRole: 'client' });
    const timeOf = (name: EventName) =>
      Number(BigInt(events.find(({ event }) => event === name)!.time_ns) / 1_000_000n);
    assert.equal(timeOf('node_exited'), diedAtMs + 1);
    assert.ok(timeOf('node_exited') < timeOf('workload_ended') - 5 * SECOND);
  });

test('a crashed node is dated at its death, not when that is noticed', async (t) => {
  const { events } = await run(t, {}, { fault: crash });
  const timeOf = (name: EventName) => BigInt(events.find(({ event }) => event === name)!.time_ns);
  assert.equal(timeOf('node_exited'), timeOf('fault_injected'));
  assert.ok(timeOf('node_exited') < timeOf('fault_confirmed'));
});

test.for([true, false])('two pauses of 10 ms are confirmed if the node froze: %s', async (effective, t) => {
  const faults = [planned('pause', 'follower', 2.01), { ...planned('pause', 'same', 2.03), injectAtS: 2.02 }];
  const { findings } = await run(t, { effective }, { faults });
  assert.equal(findings.fault_confirmed, effective);
  assert.deepEqual(
    findings.evidence.map(({ metric, during }) => [metric, during]),
    Array(2).fill(['frozen', Number(effective)]),
  );
});
