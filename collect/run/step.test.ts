import assert from 'node:assert/strict';
import { test } from 'vitest';
import { LEADER_DETECTION_MS } from '../../src/vocabulary/events.js';
import type { Measurement } from '../faults/parts/fault.js';
import { MAX_EARLY_EXIT_MS } from '../model/cluster.js';
import type { PlannedFault } from '../model/planned-run.js';
import { DRIVER_EXIT_TIMEOUT_MS, dueAt, LEADER_TIMEOUT_MS, START_TIMEOUT_MS } from './due.js';
import { findingsOf } from './findings.js';
import { type Command, initState, type Observation, type RunPlan, type RunState } from './state.js';
import { MAX_CLOCK_JUMP_MS, step } from './step.js';

const UP = 1000;
const BEGAN = 2000;
const crash: PlannedFault = {
  kind: 'crash',
  target: 'leader',
  severity: null,
  unit: null,
  injectAtS: 2,
  liftAtS: 5,
};
const plan = (fault: PlannedFault | null = crash, more: Partial<RunPlan> = {}): RunPlan => ({
  nodes: ['raft1', 'raft2', 'raft3'],
  roles: ['voter', 'voter', 'voter'],
  driver: 'raft2',
  durationS: 10,
  faults: fault ? [fault] : [],
  ...more,
});
const gone: Measurement = { metric: 'exit_code', node: 'raft1', before: null, during: 137, threshold: 0 };
const END = BEGAN + 10_000;

/** An observation without a time. Each gets a time 1 ms after the one before. */
type Seen = Omit<Extract<Observation, { type: 'time' }>, 'at'> | { type: string };
/** A command for the only fault. */
const commandOf = (what: string): Command => {
  if (['inject', 'measure', 'lift', 'recover'].includes(what)) return { do: what, fault: 0 } as Command;
  return (what === 'restart' ? { do: what, node: 'raft1' } : { do: what }) as Command;
};
const at = (ms: number): Observation => ({ type: 'time', at: ms });
const done = (did: string, value?: number, hadEffect = true) =>
  ({ type: 'done', command: commandOf(did), hadEffect, value }) as Seen;
const failed = (did: string, reason = 'the engine is gone') =>
  ({ type: 'failed', command: commandOf(did), reason }) as Seen;
const leads = (node: string | null) => ({ type: 'leader', node }) as Seen;
const began = { ...at(BEGAN), type: 'began' } as Observation;
const ended = (code: number, killedForMemory = false) =>
  ({ type: 'driver_ended', end: { code, killedForMemory, logExcerpt: 'Error: no' } }) as Seen;
const measured = (...measurements: Measurement[]) => ({ type: 'measured', fault: 0, measurements }) as Seen;

/** Plays observations one after the other. Those without a time follow 1 ms after the one before. */
function play(of: RunPlan, ...seen: (Observation | Seen)[]) {
  let state = initState(of, UP);
  let now = UP;
  const told: string[] = [];
  const events: string[] = [];
  for (const one of seen) {
    now = 'at' in one ? (one.at as number) : now + 1;
    const next = step(state, { ...one, at: now } as Observation);
    state = next.state;
    told.push(...next.commands.map((command) => command.do));
    events.push(...next.events.map(({ event, node }) => (node ? `${event} ${node}` : event)));
  }
  return { state, told, events };
}

/** Everything from the start of the run until the fault is injected into the leader. */
const hit = [leads('raft1'), began, at(BEGAN + 2000), done('inject')];
const confirmed = [...hit, measured(), measured(gone)];
const lifted = [...confirmed, at(BEGAN + 5000), done('lift')];
const recovered = [...lifted, leads('raft3'), done('recover')];
const closing = [
  ...recovered,
  at(END),
  done('end_load', undefined, false),
  done('restart', undefined, false),
];
const counted = [...closing, ended(0), done('copy', 8), done('count', 12)];

test('a run goes through all phases in their order', () => {
  const phases: string[] = [];
  counted.forEach((_, i) => {
    const { state } = play(plan(), ...counted.slice(0, i + 1));
    const { stage } = state.faults[0]!;
    const phase = state.phase === 'workload' && stage !== 'planned' ? stage : state.phase;
    if (phases.at(-1) !== phase) phases.push(phase);
  });
  assert.deepEqual(phases, [
    'prepared',
    'workload',
    'injected',
    'confirmed',
    'lifted',
    'recovered',
    'ending',
    'complete',
  ]);
  const { told, events, state } = play(plan(), ...counted);
  assert.deepEqual(told, [
    'inject',
    ...['measure', 'measure', 'measure'],
    ...['lift', 'recover', 'end_load', 'restart', 'await_driver', 'copy', 'count'],
  ]);
  assert.deepEqual(events, [
    'leader_changed raft1',
    'workload_started raft2',
    'fault_injected raft1',
    'fault_confirmed raft1',
    'node_exited raft1',
    'fault_lifted raft1',
    'leader_changed raft3',
    'recovered raft1',
    'workload_ended raft2',
    'count_taken raft3',
  ]);
  const { status, target_node, driver_role, fault_confirmed, rows_found } = findingsOf(state, 'follower', 0);
  assert.deepEqual([status, target_node, driver_role], ['complete', 'raft1', 'follower']);
  assert.deepEqual([fault_confirmed, rows_found], [true, 12]);
});

/** Every way to fail: the observations before, the one that makes it fail, and the failure. */
const failures: Record<string, [seen: (Observation | Seen)[], kind: string, of?: RunPlan]> = {
  'the workload never begins': [[at(UP + START_TIMEOUT_MS)], 'workload_not_started'],
  'the driver ends before it begins': [[ended(0)], 'driver_failed'],
  'the driver is killed before it begins': [[ended(137, true)], 'killed_for_memory'],
  'there is no leader to hit': [[began, at(BEGAN + 2000 + LEADER_TIMEOUT_MS)], 'no_leader'],
  'the driver leads, and would be taken away': [[leads('raft2'), began, at(BEGAN + 2000)], 'wrong_target'],
  'there is no follower but the driver': [
    [leads('raft1'), began, at(BEGAN + 2000)],
    'wrong_target',
    plan({ ...crash, target: 'follower' }, { nodes: ['raft1', 'raft2'] }),
  ],
  'the fault cannot be injected': [
    [leads('raft1'), began, at(BEGAN + 2000), failed('inject')],
    'inject_failed',
  ],
  'the driver ends with an error while a fault is there': [[...hit, ended(1)], 'driver_failed'],
  'the driver is killed for memory by its fault': [[...confirmed, ended(137, true)], 'killed_for_memory'],
  'the lift fails': [[...confirmed, at(BEGAN + 5000), failed('lift')], 'lift_failed'],
  'the lift at the end fails': [
    [...confirmed, at(END), done('end_load'), failed('lift')],
    'lift_failed',
    plan({ ...crash, liftAtS: null }),
  ],
  'the engine is gone while it recovers': [[...lifted, failed('recover')], 'engine_failed'],
  'a node cannot be started again': [
    [...recovered, at(END), done('end_load'), failed('restart')],
    'lift_failed',
  ],
  'the driver does not end': [[...closing, at(END + DRIVER_EXIT_TIMEOUT_MS)], 'not_ended'],
  'the driver ends with an error at last': [[...closing, ended(2)], 'driver_failed'],
  'the driver leaves no results': [[...closing, ended(0), done('copy', 0)], 'no_results'],
  'results cannot be copied': [[...closing, ended(0), failed('copy')], 'no_results'],
  'the writes cannot be counted': [[...closing, ended(0), done('copy', 8), failed('count')], 'not_counted'],
  'the clock is set': [[...recovered, { type: 'clock_checked', jumpMs: -80 } as Seen], 'clock_stepped'],
};

for (const [name, [seen, kind, of = plan()]] of Object.entries(failures)) {
  test(`${name}: the run fails as ${kind}`, () => {
    const { state } = play(of, ...seen);
    assert.deepEqual([state.phase, state.failure?.kind], ['failed', kind]);
    const found = findingsOf(state, 'follower', null);
    assert.deepEqual([found.status, found.failure], ['failed', kind]);
    assert.ok(found.status_reason);
    assert.equal(step(state, at(END * 2)).state, state, 'what has failed stays as it is');
  });
}

test('a tiny change of the clock is no failure', () => {
  const set = (byMs: number) =>
    play(plan(), began, { type: 'clock_checked', jumpMs: byMs } as Seen).state.phase;
  assert.deepEqual([set(MAX_CLOCK_JUMP_MS), set(-MAX_CLOCK_JUMP_MS)], ['workload', 'workload']);
  assert.equal(set(MAX_CLOCK_JUMP_MS + 1), 'failed');
});

test('a fault without evidence is not confirmed, and the run continues', () => {
  const seen = [...hit, measured(), at(BEGAN + 5000), done('lift'), done('recover')];
  const { state, events } = play(plan(), ...seen, ...counted.slice(recovered.length));
  assert.equal(state.phase, 'complete');
  assert.equal(findingsOf(state, 'follower', 0).fault_confirmed, false);
  assert.ok(!events.includes('fault_confirmed raft1'));
});

test('a measurement below its threshold confirms nothing', () => {
  const weak: Measurement = {
    metric: 'packets_dropped',
    node: 'raft1',
    before: null,
    during: 0,
    threshold: 1,
  };
  const { state, events } = play(plan(), ...hit, measured(weak));
  assert.equal(state.faults[0]!.stage, 'injected');
  assert.ok(!events.includes('fault_confirmed raft1'));
});

test('the last measurement counts: a limit that was only reached at first is not confirmed', () => {
  const share = (during: number): Measurement => ({
    ...{ metric: 'throttled_share', node: 'raft1', before: null, during, threshold: 0.05 },
  });
  const limit = { ...crash, kind: 'cpu-limit', severity: 0.25, unit: 'cpus' } as const;
  const { state } = play(plan(limit), ...hit, measured(share(0.4)), measured(share(0.01)));
  assert.equal(state.faults[0]!.stage, 'confirmed');
  assert.equal(findingsOf(state, 'follower', 0).fault_confirmed, false);
  const blind = play(plan(limit), ...hit, measured(share(0.4)), measured());
  assert.equal(
    findingsOf(blind.state, 'follower', 0).fault_confirmed,
    true,
    'a look that saw nothing is none',
  );
});

test('a fault that waits for a leader hits the first one that is seen', () => {
  const waiting = play(plan(), began, at(BEGAN + 2000), at(BEGAN + 2500));
  assert.deepEqual(waiting.told, []);
  const { told, state } = play(plan(), began, at(BEGAN + 2000), leads('raft3'), at(BEGAN + 2600));
  assert.deepEqual([told, state.faults[0]!.target], [['inject'], 'raft3']);
});

test('a fault on a follower does not hit the driver', () => {
  const { state } = play(plan({ ...crash, target: 'follower' }), leads('raft1'), began, at(BEGAN + 2000));
  assert.equal(state.faults[0]!.target, 'raft3');
});

test('a fault without a lift is lifted at the end, after the transfer of leadership', () => {
  const { told, events } = play(
    plan({ ...crash, liftAtS: null }),
    ...confirmed,
    at(END),
    done('end_load'),
    done('lift'),
  );
  assert.deepEqual(told.slice(-3), ['end_load', 'lift', 'restart']);
  assert.ok(events.includes('fault_lifted raft1'));
});

test('if the fault has killed the node, no lift of its limits is recorded', () => {
  const { events, told, state } = play(
    plan(),
    ...confirmed,
    at(BEGAN + 5000),
    done('lift', undefined, false),
  );
  assert.ok(!told.includes('recover'), 'nor is it waited for');
  assert.ok(!events.includes('fault_lifted raft1'));
  assert.equal(state.faults[0]!.stage, 'lifted');
});

test('at the end, a run waits for lifts and recoveries in progress', () => {
  const lifting = play(plan(), ...confirmed, at(BEGAN + 5000), at(END), done('end_load'));
  assert.deepEqual(lifting.told.slice(-1), ['end_load']);
  const recovering = play(plan(), ...lifted, at(END), done('end_load'));
  assert.ok(!recovering.told.slice(-1).includes('restart'));
  assert.deepEqual(play(plan(), ...lifted, at(END), done('end_load'), done('recover')).told.slice(-1), [
    'restart',
  ]);
});

test('a driver that ends slightly too early ends the workload, and the run does not wait for it', () => {
  const early = { ...at(END - 500), ...ended(0) } as Observation;
  const { told, state } = play(plan(), ...recovered, early, done('end_load'), done('restart'));
  assert.deepEqual(told.slice(-3), ['end_load', 'restart', 'copy']);
  assert.equal(state.phase, 'ending');
  const endsAt = (ms: number) => play(plan(), began, { ...at(ms), ...ended(0) } as Observation).state.phase;
  assert.deepEqual(
    [endsAt(END - MAX_EARLY_EXIT_MS), endsAt(END - MAX_EARLY_EXIT_MS - 1)],
    ['ending', 'failed'],
  );
});

test('a load that counts no writes completes its run without a count', () => {
  const { state, events } = play(plan(), ...closing, ended(0), done('copy', 8), done('count'));
  assert.deepEqual([state.phase, state.rowCount, events.at(-1)], ['complete', null, 'workload_ended raft2']);
});

test('a leader that is first seen just after the start counts as the leader at the start, a later one does not', () => {
  const role = (...seen: (Observation | Seen)[]) =>
    findingsOf(play(plan(), ...seen).state, 'leader', 0).driver_role;
  const soon = { ...at(BEGAN + LEADER_DETECTION_MS), ...leads('raft1') } as Observation;
  assert.equal(role(began, soon), 'follower');
  assert.equal(role(leads('raft1'), began, leads('raft2')), 'follower');
  assert.equal(
    role(began, { ...at(BEGAN + LEADER_DETECTION_MS + 1), ...leads('raft1') } as Observation),
    'leader',
    'as it was planned',
  );
});

test('a run is due at the next planned time', () => {
  const due = (...seen: (Observation | Seen)[]) => dueAt(play(plan(), ...seen).state);
  assert.equal(due(), UP + START_TIMEOUT_MS);
  assert.equal(due(began), BEGAN + 2000);
  assert.equal(due(...hit), BEGAN + 5000);
  assert.equal(due(...lifted), END);
  assert.equal(due(...closing), END + DRIVER_EXIT_TIMEOUT_MS);
  assert.equal(due(...counted), Number.POSITIVE_INFINITY);
  const none: RunState = play(plan(null), began).state;
  assert.equal(dueAt(none), END);
});

test('a driver that has ended is not started again, because it would repeat the whole workload', () => {
  const limit = { ...crash, kind: 'cpu-limit', severity: 1, unit: 'cpus' } as PlannedFault;
  const seen = [...recovered, at(END), done('end_load', undefined, false)];
  assert.ok(play(plan(limit), ...seen).told.includes('restart'));
  const { told } = play(plan(limit, { driver: 'raft1' }), ...seen);
  assert.ok(told.includes('await_driver') && !told.includes('restart'));
});
