import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ENDING_TIMEOUT_MS, LEADER_TIMEOUT_MS } from './due.js';
import { type Command, initState, type Observation, type RunPlan, type RunState } from './state.js';
import { step } from './step.js';

const plan: RunPlan = {
  nodes: ['raft1', 'raft2', 'raft3'],
  roles: ['voter', 'voter', 'voter'],
  driver: 'raft2',
  durationS: 10,
  faults: [{ kind: 'network-cut', target: 'leader', severity: null, unit: null, injectAtS: 2, liftAtS: 6 }],
};

type Seen = Observation extends infer O ? (O extends Observation ? Omit<O, 'at'> : never) : never;

/** Plays observations at given times in ms. Returns commands and events as `time: what`. */
const play = (...seen: [at: number, seen: Seen][]) => playPlan(plan, ...seen);

function playPlan(
  runPlan: RunPlan,
  ...seen: [at: number, seen: Seen][]
): { state: RunState; told: string[] } {
  let state = initState(runPlan, 0);
  const told: string[] = [];
  for (const [at, what] of seen) {
    const result = step(state, { ...what, at } as Observation);
    state = result.state;
    told.push(...result.events.map(({ event, detail }) => `${at}: ${event}${detail ? ` (${detail})` : ''}`));
    told.push(...result.commands.map((command) => `${at}: do ${command.do}`));
  }
  return { state, told };
}

/** A command for the only fault. */
const commandOf = (what: Command['do']): Command => {
  if (['inject', 'measure', 'lift', 'recover'].includes(what)) return { do: what, fault: 0 } as Command;
  return (what === 'restart' ? { do: what, node: 'raft1' } : { do: what }) as Command;
};
const time: Seen = { type: 'time' };
const done = (did: Command['do'], value?: number): Seen => ({
  type: 'done',
  command: commandOf(did),
  hadEffect: true,
  ...(value === undefined ? {} : { value }),
});
const cpu = (during: number): Seen => ({
  type: 'measured',
  fault: 0,
  measurements: [{ metric: 'cpu_time', node: 'raft1', before: null, during, threshold: 0 }],
});
const begin: [number, Seen][] = [
  [0, { type: 'leader', node: 'raft1' }],
  [0, { type: 'began' }],
];

test('a fault that takes until the end to inject is lifted when it is there', () => {
  const { state, told } = play(
    ...begin,
    [2000, time],
    [10_000, time],
    [10_010, done('end_load')],
    [10_500, done('inject')],
    [10_600, done('lift')],
  );
  assert.deepEqual(told.slice(2), [
    '2000: do inject',
    '10000: do end_load',
    '10500: fault_injected (network-cut)',
    '10500: do lift',
    '10600: fault_lifted (end of the workload)',
    '10600: do restart',
  ]);
  assert.equal(state.phase, 'ending');
});

test('the run waits for a lift that takes until the end, and transfers leadership meanwhile', () => {
  const { told } = play(
    ...begin,
    [2000, time],
    [2001, done('inject')],
    [6000, time],
    [10_000, time],
    [10_001, done('lift')],
    [10_010, done('end_load')],
  );
  assert.deepEqual(told.slice(5), [
    '6000: do lift',
    '10000: do end_load',
    '10001: fault_lifted (end of the workload)',
    '10010: do restart',
  ]);
});

test('a measurement that arrives during the lift does not remove the evidence', () => {
  const { state, told } = play(
    ...begin,
    [2000, time],
    [2001, done('inject')],
    [2200, cpu(0)],
    [6000, time],
    [6010, cpu(5e6)],
    [6020, done('lift')],
    [6030, cpu(9e6)],
  );
  assert.deepEqual(told.slice(5), [
    '2200: fault_confirmed (raft1: CPU time that the node used between two measurements: 0 ns)',
    '2200: do measure',
    '6000: do lift',
    '6020: fault_lifted (as planned)',
    '6020: do recover',
  ]);
  assert.equal(state.faults[0]?.measurements[0]?.during, 0);
});

test('a step is done only once, even if its time comes again', () => {
  const { told, state } = play(
    ...begin,
    [2000, time],
    [2005, time],
    [2006, { type: 'leader', node: null }],
    [2000 + LEADER_TIMEOUT_MS, time],
    [5500, { type: 'leader', node: 'raft3' }],
    [5505, time],
  );
  assert.deepEqual(told.slice(2), [
    '2000: do inject',
    '2006: leader_changed (no leader)',
    '5500: leader_changed',
  ]);
  assert.deepEqual([state.phase, state.faults[0]!.target], ['workload', 'raft1']);
});

test('a run that is over ignores observations', () => {
  const { state } = play(...begin, [100, { type: 'failed', command: { do: 'count' }, reason: 'gone' }]);
  assert.deepEqual(step(state, { type: 'began', at: 200 }), { state, commands: [], events: [] });
});

test('the run does not wait for a driver that has already ended', () => {
  const end = { code: 0, killedForMemory: false, logExcerpt: '' };
  const { told } = play(...begin, [9900, { type: 'driver_ended', end }], [9950, done('end_load')]);
  assert.deepEqual(told.slice(2), ['9900: do end_load', '9950: workload_ended', '9950: do copy']);
});

test('a step that never ends fails the run', () => {
  const toLift = [...begin, [2000, time], [2001, done('inject')], [6000, time], [10_000, time]] as const;
  const transferred = [...toLift, [10_010, done('end_load')]] as [number, Seen][];
  assert.equal(play(...transferred, [10_000 + ENDING_TIMEOUT_MS - 1, time]).state.phase, 'ending');
  const { failure } = play(...transferred, [10_000 + ENDING_TIMEOUT_MS, time]).state;
  assert.equal(failure!.kind, 'lift_failed');
  assert.match(failure!.reason, /lift .* 180 s/);
});

test('a silent leader is recorded as such', () => {
  const { told } = play(...begin, [500, { type: 'leader', node: null, isSilent: true }]);
  assert.equal(told.at(-1), '500: leader_changed (silent)');
});

test('final reads begin when the fault is lifted and its node runs, and may take more than a minute', () => {
  const { told, state } = playPlan(
    { ...plan, driver: 'client', hasFinalReads: true },
    ...begin,
    [2000, time],
    [2010, done('inject')],
    [10_000, time],
    [10_010, done('end_load')],
    [10_020, done('lift')],
    [10_030, done('restart')],
    [70_030, done('start_final_reads')],
    [100_000, time],
  );
  assert.deepEqual(told.filter((one) => one.includes(': do ')).slice(-4), [
    '10010: do lift',
    '10020: do restart',
    '10030: do start_final_reads',
    '70030: do await_driver',
  ]);
  assert.equal(state.phase, 'ending');
});
