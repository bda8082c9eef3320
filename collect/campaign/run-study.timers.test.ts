import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Transform } from 'node:stream';
import { test } from 'vitest';
import { UserError } from '../../src/common/errors.js';
import { DEFAULT_STUDY } from '../../test/helpers/data/default-study.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { fakeMachine } from '../../test/helpers/fakes/fake-machine.js';
import { type ClusterSpec, LimitRemoved } from '../model/cluster.js';
import { stackLoadConfig } from '../model/load.js';
import { CLIENT_NODE, type Node, nodeNamed } from '../model/node.js';
import type { MachineFacts } from '../model/runtime.js';
import type { LoadConfig } from '../stacks/agent/config.js';
import { runLoad } from '../stacks/agent/load.js';
import { type Study, withFault, withoutFault } from '../study/configurations.js';
import { readCampaign } from './campaign.js';
import { hostFacts } from './host-facts.js';
import { runStudy } from './run-study.js';
import { clustersThatFit } from './study-size.js';

const STACK = {
  database: 'memory',
  label: 'Memory',
  nodes: ['a', 'b', 'c'],
  hasLeader: false,
  promises: 'none',
  mayLoseWrites: false,
};

/** A cluster in this process, with the real load of a stack. It forgets its values when a node is killed, or from the start. */
function memoryCluster(spec: ClusterSpec, folder: string, isForgetful: boolean, isBusy: boolean) {
  const values = new Map();
  const killed = new Set();
  const cpu = { limit: null as number | null, limitedWrites: 0 };
  const stack = {
    nodes: STACK.nodes,
    connect: async () => ({
      read: async (key: string) => (isForgetful && key.startsWith('k') ? null : values.get(key)),
      async write(key: string, value: string) {
        if (cpu.limit !== null) cpu.limitedWrites++;
        return killed.size === 0 && values.set(key, value);
      },
    }),
  };
  // a store in memory needs no warm-up, so each slice ends after 20 ms
  const shorten = (order: string) => order.replace(/(?<="ms":)[1-9][\d.]*/g, '20');
  const stdin = new Transform({ transform: (order, _, done) => done(null, shorten(String(order))) });
  const stdout = new PassThrough();
  const config = {
    ...(stackLoadConfig(spec.load!, []) as LoadConfig),
    warm_up: { healthy_ms: 0, timeout_ms: 0 },
  };
  const announce = (event: object) => stdout.write(`${JSON.stringify(event)}\n`);
  const load = runLoad(stack, config, {
    folder,
    stop: spec.signal!,
    settled: Promise.resolve(),
    slices: stdin,
    announce,
    redact: String,
  });
  return {
    values,
    nodes: STACK.nodes.map(nodeNamed),
    driver: {
      node: CLIENT_NODE,
      exit: load.then(() => 0),
      attach: () => ({ stdin, stdout }),
      copyOutput: async (to: string) => cpSync(folder, to, { recursive: true }),
    },
    cpu,
    async limitCpu(_node: Node, cpus: number | null) {
      cpu.limit = cpus;
    },
    start: async () => {},
    async signal({ name }: Node) {
      killed.add(name);
      values.clear();
    },
    state: async ({ name }: Node) => ({ running: !killed.has(name), exitCode: 137, killedForMemory: false }),
    // each node keeps its budget busy, or else 0.7 cores
    async usage() {
      const cpu_ns = BigInt(Math.round(1e6 * performance.now() * (spec.nodeSettings?.cpus ?? 0.7)));
      return isBusy ? STACK.nodes.map((node) => ({ node, cpu_ns, time_ns: 0n })) : [];
    },
    log: async () => '',
    down: async () => {},
  };
}

const progressInto = (notes: string[]) => ({
  note: (text: string) => notes.push(text),
  status: (subject: string, detail: string) => notes.push(`${subject}: ${detail}`),
});

function studyIn(
  folder: string,
  {
    isForgetful = false,
    isBusy = false,
    allowsJobs = true,
    disturbedClusters = 0,
    losesLeader = false,
    hasWrites = false,
    limitsCpu = false,
    removesLimit = false,
    isUnstable = false,
    failingCluster = 0,
    hostLoss = undefined as string | undefined,
    remoteMachines = [] as MachineFacts[],
    design = DEFAULT_STUDY.design as Study['design'],
    machine = fakeMachine(),
  } = {},
) {
  const stack = { ...STACK, hasLeader: losesLeader };
  const role = losesLeader ? 'follower' : 'node';
  const settings = [
    withoutFault(9),
    withFault(limitsCpu ? { kind: 'cpu-limit', role, amount: 0.5 } : { kind: 'crash', role }),
  ].map((configuration) => ({
    ...configuration,
    turns: { read: Number(!hasWrites), write: Number(hasWrites) },
  }));
  const study = {
    ...DEFAULT_STUDY,
    trials: 1,
    seconds: { read: 0, write: 0 },
    settings,
    design,
    usual: { memory: {} },
  };
  const runs = [
    {
      run_id: 'whole',
      release: 'memory',
      stack,
      workload: 'registers',
      durationS: 1,
      faults: [],
      client: { rate: 1e9 },
    },
  ];
  const campaign = { name: 'test', seed: 5, runtime: 'compose', runs };
  const jobs: unknown[] = [];
  const specs: ClusterSpec[] = [];
  const crashedJobs: unknown[] = [];
  const notes: string[] = [];
  const events: string[] = [];
  const clusters: ReturnType<typeof memoryCluster>[] = [];
  const runtime = {
    allowsJobs: () => allowsJobs,
    removeLeftovers: async () => [],
    whyUnavailable: async () => undefined,
    async up(spec: ClusterSpec) {
      specs.push(spec);
      const number = jobs.push(spec.job);
      if (number === failingCluster) throw new UserError('no room');
      events.push('up');
      let totalNs = 0;
      const hostCpu = async () => {
        totalNs += 1e15;
        return { totalNs, usedNs: number <= disturbedClusters ? totalNs / 2 : 0 };
      };
      const cluster = memoryCluster(spec, join(folder, `load${number}`), isForgetful, isBusy);
      clusters.push(cluster);
      let isDeposed = false;
      const limitCpu: typeof cluster.limitCpu = async (node, cpus) => {
        isDeposed = true;
        await cluster.limitCpu(node, cpus);
        if (removesLimit && cpus === null) throw new LimitRemoved(node, 'CPU');
      };
      const signal: typeof cluster.signal = (...args) => {
        crashedJobs.push(spec.job);
        isDeposed = true;
        events.push(`kill ${args[0].name}`);
        return cluster.signal(...args);
      };
      const watchLeader = (onLeader: (leader: Node) => void) => {
        onLeader(nodeNamed(isDeposed ? 'b' : 'a'));
        isDeposed ||= isUnstable;
        return () => {};
      };
      const down = async () => events.push('down');
      const pin = async ({ name }: Node, cpu: number) => events.push(`pin ${name} to ${cpu}`);
      return { ...cluster, pin, limitCpu, signal, hostCpu, watchLeader, down, whyHostLost: () => hostLoss };
    },
  };
  mkdirSync(join(folder, 'captures'));
  const options = {
    runtime,
    machine,
    remoteMachines,
    retries: 0,
    progress: progressInto(notes),
    signal: new AbortController().signal,
    provenanceOf: () => ({}),
  };
  return {
    jobs,
    specs,
    crashedJobs,
    notes,
    events,
    clusters,
    runs,
    run(trials: number, changes: Partial<Study> = {}) {
      const changed = { ...study, trials, ...changes };
      return runStudy({ ...campaign, study: changed } as never, folder, options as never);
    },
  };
}

test.for([
  [true, [undefined, 0.5, 0.5, 0.5]],
  [false, [undefined, undefined, undefined]],
] as const)(
  'busy CPUs (%s) give a budget, under which normal use is measured again',
  async ([isBusy, budgets], context) => {
    const folder = temporaryFolder(context);
    const { run, specs } = studyIn(folder, { hasWrites: true, isBusy });
    const file = 'nodes: { flush_ms: real }\n';
    const { made } = await run(1, { usual: undefined, hasDefaultCrashRate: false, sharedCpus: 2, file });
    assert.deepEqual(
      specs.map(({ nodeSettings }) => nodeSettings?.cpus),
      budgets,
    );
    for (const { node_settings } of made) assert.equal(node_settings, isBusy ? '{"cpus":0.5}' : null);
    const stored = readFileSync(join(folder, 'captures/study.yml'), 'utf8');
    assert.equal(stored, isBusy ? 'nodes: { flush_ms: real, cpus: 0.5 }\n' : file);
  },
);

test('a lasting fault has a cluster of its own', async (context) => {
  const { run, jobs } = studyIn(temporaryFolder(context));
  await run(1);
  assert.equal(jobs.length, 2);
});

test.for([
  ['disk-delay', true, true],
  ['disk-slow', true, false],
  ['cpu-limit', false, false],
] as const)(
  'the first cluster of a study of %s has the disks for it',
  async ([kind, ...expected], context) => {
    const { run, specs } = studyIn(temporaryFolder(context), { failingCluster: 1 });
    const settings = [withoutFault(9), withFault({ kind, role: 'node', amount: 10 })];
    await assert.rejects(run(1, { settings }), /no room/);
    assert.deepEqual([Boolean(specs[0]?.volumeMB), specs[0]?.delaysFlushes], expected);
  },
);

test('a finished trial is not run again', async (context) => {
  const { run, jobs } = studyIn(temporaryFolder(context));
  await run(1);
  await run(1);
  assert.equal(jobs.length, 2);
});

test('a study continues at the run where it stopped', async (context) => {
  const folder = temporaryFolder(context);
  const { run, jobs, notes } = studyIn(folder, { hasWrites: true, limitsCpu: true, failingCluster: 2 });
  await assert.rejects(run(1), /no room/);
  assert.equal(readdirSync(join(folder, 'captures/turns-memory-t1.partial')).length, 1);

  const { made, skipped } = await run(1);
  assert.deepEqual([made.length, skipped, jobs.length], [1, 1, 3]);
  assert.equal(
    notes.filter((note) => note.includes('run 1 of 2')).length,
    2,
    'shown before and after the keys',
  );
  assert.deepEqual(readdirSync(join(folder, 'captures')), ['turns-memory-t1']);
  assert.deepEqual(readdirSync(join(folder, 'captures/turns-memory-t1')), [
    'cpu-limit-node-0.5-writes-w09-memory-t1',
    'no-fault-writes-w09-memory-t1',
  ]);
});

test('interleaved runs are kept if a later run fails', async (context) => {
  const { run, jobs } = studyIn(temporaryFolder(context), { failingCluster: 2 });
  const settings = [withoutFault(9)];
  await assert.rejects(run(1, { settings }), /no room/);
  const { made, skipped } = await run(1, { settings });
  assert.deepEqual([made[0]?.run_id, skipped, jobs.length], ['no-fault-writes-w09-memory-t1', 1, 3]);
});

test('each run prints its rate', async (context) => {
  const { run, notes } = studyIn(temporaryFolder(context), { hasWrites: true, limitsCpu: true });
  await run(1);
  assert.match(
    notes.join('\n'),
    /^Memory, trial 1 of 1: no-fault-writes, 9 workers: about [\d,]+ writes\/s/m,
  );
});

test('each combination has its own settings, label and baseline', async (context) => {
  const folder = temporaryFolder(context);
  const combinations = [10, 2000].map((value_bytes) => ({
    ...DEFAULT_STUDY,
    trials: 1,
    seconds: { read: 0, write: 0 },
    usual: { memory: {} },
    settings: [{ ...withoutFault(9), turns: { read: 0, write: 1 } }],
    design: { ...DEFAULT_STUDY.design, client: { keys: 5, value_bytes } },
    combination: { name: `bytes${value_bytes}`, label: `${value_bytes} B` },
  }));
  const { made } = await studyIn(folder).run(1, { combinations });
  assert.deepEqual(
    made.map((run) => [run.run_id, run.database_label, JSON.parse(run.client_settings ?? '').value_bytes]),
    [
      ['no-fault-writes-bytes10-w09-memory-t1', 'Memory, 10 B', 10],
      ['no-fault-writes-bytes2000-w09-memory-t1', 'Memory, 2000 B', 2000],
    ],
  );
});

test('the node that pinned hogs will hit is pinned in the baseline too', async (context) => {
  const design = { ...DEFAULT_STUDY.design, pinned: { node: 0, others: '2,3' } };
  const { run, events } = studyIn(temporaryFolder(context), { design });
  const { made } = await run(1, { settings: [{ ...withoutFault(9), turns: { read: 1, write: 0 } }] });
  assert.equal(made[0]?.node_settings, '{"pinned":"node"}');
  assert.deepEqual(events, ['up', 'pin a to 0', 'pin b to 2,3', 'pin c to 2,3', 'pin client to 2,3', 'down']);
});

test('a default crash rate that the cluster cannot serve is lowered, and stays so', async (context) => {
  const folder = temporaryFolder(context);
  const { run, runs, notes } = studyIn(folder);
  await run(1, { usual: undefined, hasDefaultCrashRate: true });
  const rate = runs[0]!.client.rate;
  assert.ok(rate > 1 && rate < 1e7);
  assert.match(notes.join(), new RegExp(`its leader crash gets ${rate} instead`));
  assert.equal((await readCampaign(folder)).runs[0]?.client?.rate, rate);
});

test('without preloading, only the keys that were written exist', async (context) => {
  const design = { ...DEFAULT_STUDY.design, client: { keys: 200_000 }, preload: false as const };
  const { run, clusters } = studyIn(temporaryFolder(context), { design });
  const { made } = await run(1, { settings: [{ ...withoutFault(9), turns: { read: 0, write: 1 } }] });
  assert.ok(clusters[0]!.values.size < 200_000);
  assert.match(made[0]?.client_settings ?? '', /"preload":false/);
});

test.for([
  ['read', { read: 1, write: 0 }],
  ['write', { read: 0, write: 1 }],
] as const)('a mix of only %ss is not stored as both', async ([kind, mix], context) => {
  const folder = temporaryFolder(context);
  const design = { ...DEFAULT_STUDY.design, client: { keys: 50, mix } };
  await studyIn(folder, { hasWrites: true, limitsCpu: true, design }).run(1);
  const slices = captureOf(folder, 'no-fault-mixed').read('slices.csv');
  assert.deepEqual(new Set(slices.match(/read|write|mixed/g)), new Set([kind]));
});

test('a read that finds no value fails its run', async (context) => {
  const folder = temporaryFolder(context);
  const { run, notes } = studyIn(folder);
  await run(1);
  const runOf = (name: string) =>
    JSON.parse(
      readFileSync(join(folder, `captures/turns-memory-t1/${name}-w09-memory-t1/manifest.json`), 'utf8'),
    ).run;
  assert.equal(runOf('no-fault').status, 'complete');
  assert.match(runOf('crash-node').status_reason, /^\d+ reads found no value/);
  assert.match(notes.join('\n'), /trial 1 of 1: .* left\)[\s\S]*FAILED crash-node/);
});

function captureOf(folder: string, name: string) {
  const read = (file: string) =>
    readFileSync(join(folder, `captures/turns-memory-t1/${name}-w09-memory-t1`, file), 'utf8');
  const { status, failure } = JSON.parse(read('manifest.json')).run;
  return {
    result: failure ?? status,
    leaders: read('events.csv')
      .match(/(?<=leader_changed,,)\w/g)
      ?.join(),
    read,
  };
}

test('a leader change under a fault is a result', async (context) => {
  const folder = temporaryFolder(context);
  const { run, events } = studyIn(folder, { losesLeader: true, hasWrites: true });
  await run(1);
  assert.match(events.join(), /up,kill [bc],down/, 'the crash hit one follower');
  const { result, leaders } = captureOf(folder, 'crash-follower-writes');
  assert.deepEqual([result, leaders], ['complete', 'a,b']);
});

test('a fault that replaces the leader of the baseline’s cluster is measured again on its own', async (context) => {
  const folder = temporaryFolder(context);
  const { run, jobs } = studyIn(folder, { losesLeader: true, limitsCpu: true });
  await run(2);
  assert.equal(jobs.length, 1 + 2 + 2);
  assert.equal(captureOf(folder, 'no-fault').leaders, 'a');
  assert.equal(captureOf(folder, 'cpu-limit-follower-0.5').leaders, 'a,b');
});

test('a leader change without a fault fails the trial', async (context) => {
  const { run } = studyIn(temporaryFolder(context), { losesLeader: true, isUnstable: true });
  await assert.rejects(run(1), /without a fault, a led at the start, and b at the end/);
});

test('a limit that another program removed fails only its own run', async (context) => {
  const folder = temporaryFolder(context);
  await studyIn(folder, { limitsCpu: true, removesLimit: true }).run(1);
  assert.deepEqual(
    ['no-fault', 'cpu-limit-node-0.5'].map((name) => captureOf(folder, name).result),
    ['complete', 'lift_failed'],
  );
});

test('a mixed workload has unbroken runs of reads and writes, which record their CPUs', async (context) => {
  const folder = temporaryFolder(context);
  const design = {
    ...DEFAULT_STUDY.design,
    client: { keys: 50, mix: { read: 0.5, write: 0.5 } },
    cpus: '0,2',
  };
  await studyIn(folder, { hasWrites: true, limitsCpu: true, design }).run(1);
  const { read } = captureOf(folder, 'no-fault-mixed');
  assert.deepEqual(new Set(read('results/attempts.csv').match(/read|write/g)), new Set(['read', 'write']));
  assert.match(read('events.csv'), /workload_started,,client,"CPUs 0,2"/);
});

test('a configuration changes its cluster slot between trials', async (context) => {
  const { run, crashedJobs } = studyIn(temporaryFolder(context));
  await run(2);
  assert.deepEqual(new Set(crashedJobs), new Set([0, 1]));
});

test('a system that fails without a fault leaves no capture', async (context) => {
  const folder = temporaryFolder(context);
  const { run, jobs } = studyIn(folder, { isForgetful: true, allowsJobs: false });
  await assert.rejects(run(1), /trial 1 failed .*without a fault, \d+ reads found no value/);
  assert.deepEqual(jobs, [0]);
  assert.deepEqual(readdirSync(join(folder, 'captures')), []);
});

test('a note says if only one cluster can run at a time', async (context) => {
  const { run, notes } = studyIn(temporaryFolder(context), { allowsJobs: false });
  await run(1);
  assert.match(notes[0]!, /only 1 of its 2 clusters/);
});

test('interleaved runs that other programs disturbed are repeated together', async (context) => {
  const { run, jobs, notes } = studyIn(temporaryFolder(context), { disturbedClusters: 2 });
  await run(1);
  assert.equal(jobs.length, 4);
  assert.match(notes.join(), /trial 1: repeating a measurement, because other programs/);
});

test('a disturbed run of writes is repeated alone', async (context) => {
  const { run, jobs } = studyIn(temporaryFolder(context), { disturbedClusters: 1, hasWrites: true });
  await run(1);
  assert.equal(jobs.length, 3);
});

test('a runtime that allows only one cluster at a time is named', async (context) => {
  const folder = temporaryFolder(context);
  mkdirSync(join(folder, 'captures'));
  const notes: string[] = [];
  const campaign = { runs: [{ run_id: 'whole', release: 'trixie', workload: 'registers', faults: [] }] };
  const study = { ...DEFAULT_STUDY, trials: 1, seconds: { read: 0, write: 0 }, usual: { trixie: {} } };
  const signal = AbortSignal.abort();
  const runtime = { name: 'process', up: async () => signal.throwIfAborted() };
  const options = { runtime, machine: fakeMachine(), signal, progress: progressInto(notes) };
  await assert.rejects(runStudy({ ...campaign, study } as never, folder, options as never));
  assert.match(notes[0]!, /only 1 of its 8 clusters at a time, because of the runtime process/);
});

test('each run of writes has a new cluster to itself', async (context) => {
  const { run, events } = studyIn(temporaryFolder(context), { hasWrites: true });
  await run(1);
  assert.deepEqual(
    events.filter((event) => event !== 'kill a'),
    ['up', 'down', 'up', 'down'],
  );
});

test('a CPU limit holds during its write run only', async (context) => {
  const { run, clusters } = studyIn(temporaryFolder(context), { hasWrites: true, limitsCpu: true });
  await run(1);
  assert.equal(clusters.filter(({ cpu }) => cpu.limitedWrites > 0).length, 1);
  assert.deepEqual(
    clusters.map(({ cpu }) => cpu.limit),
    [null, null],
  );
});

test('with little free memory, clusters run one at a time', async (context) => {
  const { run, jobs, notes } = studyIn(temporaryFolder(context), {
    machine: fakeMachine({ memoryBytes: 3e9 }),
  });
  await run(1);
  assert.deepEqual(jobs, [0, 0]);
  assert.match(notes.join(), /only 1 of its 2 clusters at a time, because of the free memory/);
});

test('with a nearly full disk, no cluster starts', async (context) => {
  const { run, jobs } = studyIn(temporaryFolder(context), { machine: fakeMachine({ diskBytes: 400e6 }) });
  await assert.rejects(run(1), /less than 500 MB are free/);
  assert.deepEqual(jobs, []);
});

const HOST_LOSS = 'the connection to host b was lost';

test('a trial during which a host is lost is not stored', async (context) => {
  const folder = temporaryFolder(context);
  const { run } = studyIn(folder, { hostLoss: HOST_LOSS });
  await assert.rejects(run(1), /trial 1 failed .*host b was lost/);
  assert.deepEqual(readdirSync(join(folder, 'captures')), []);
});

test('the error about a lost host says how to resume', async (context) => {
  const { run } = studyIn(temporaryFolder(context), { hostLoss: HOST_LOSS });
  await assert.rejects(run(1), /host b was lost\n.*finished runs are kept.*run your command again/);
});

test('a lost host is reported instead of the failure that it caused', async (context) => {
  const { run } = studyIn(temporaryFolder(context), { hostLoss: HOST_LOSS, isForgetful: true });
  await assert.rejects(run(1), /trial 1 failed .*host b was lost/);
});

const HOST_WITHOUT_SWAP: MachineFacts = {
  name: 'b',
  role: 'node',
  columns: { ...hostFacts(), host_swap_bytes: 0 },
  freeMemoryBytes: 8e9,
  cpuset: undefined,
};
const MEMORY_STUDY = { settings: [withFault({ kind: 'memory-limit', role: 'node', amount: 30 })] };

test('a study with memory limits does not continue on a host without swap', async (context) => {
  const folder = temporaryFolder(context);
  const { run, events } = studyIn(folder, { remoteMachines: [HOST_WITHOUT_SWAP] });
  mkdirSync(join(folder, 'captures/turns-memory-t1'));
  await assert.rejects(run(2, MEMORY_STUDY), /memory limits, but there is no swap on host b.*\nTo continue/);
  assert.deepEqual(events, []);
});

test('a finished study with memory limits needs no swap', async (context) => {
  const folder = temporaryFolder(context);
  const { run } = studyIn(folder, { remoteMachines: [HOST_WITHOUT_SWAP] });
  mkdirSync(join(folder, 'captures/turns-memory-t1'));
  await assert.doesNotReject(run(1, MEMORY_STUDY));
});

test('a study without memory limits needs no swap', async (context) => {
  const folder = temporaryFolder(context);
  await studyIn(folder, { remoteMachines: [HOST_WITHOUT_SWAP] }).run(1);
  assert.equal(captureOf(folder, 'no-fault').result, 'complete');
});

test('4 GB have room for the nine clusters of dqlite', () => {
  assert.ok(clustersThatFit(220, 4e9) >= 9);
});

test('one cluster runs even if memory seems too small for it', () => {
  assert.equal(clustersThatFit(2000, 1e9), 1);
});

test('a study without unbroken runs stores its slices of both reads and writes', async (context) => {
  const folder = temporaryFolder(context);
  const settings = [{ ...withoutFault(9), turns: { read: 1, write: 1 } }];
  await studyIn(folder).run(1, { unbroken: [], settings });
  const slices = captureOf(folder, 'no-fault').read('slices.csv');
  assert.deepEqual(slices.match(/read|write/g), ['read', 'read', 'read', 'write', 'write', 'write']);
});
