import { LEADER_DETECTION_MS, NO_LEADER, SILENT_LEADER } from '../../src/vocabulary/events.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import { occasionOf } from '../../src/vocabulary/node-losses.js';
import { MAX_EARLY_EXIT_MS } from '../model/cluster.js';
import { driverExitTimeoutMs, dueAt, ENDING_TIMEOUT_MS, START_TIMEOUT_MS } from './due.js';
import { commandEvents, lateStartOf, onFaultDone, onFaultTime, onMeasured } from './fault-steps.js';
import { continueReturn, withLeaderSeen, withReturnAt } from './return-steps.js';
import {
  type Command,
  endsEarly,
  hasOwnFault,
  isActive,
  isOver,
  nodesHit,
  type Observation,
  type Observed,
  type RunState,
} from './state.js';
import {
  andThen,
  eventAt,
  fail,
  goTo,
  isSameCommand,
  issue,
  type Transition,
  withEvents,
} from './transitions.js';
/** A run fails if the system's clock is changed by more than this, because its timestamps are then useless. */
export const MAX_CLOCK_JUMP_MS = 50;

/** The state machine of a run: returns how the run reacts to an observation. It has no side effects, so that tests need no cluster. */
export function step(state: RunState, observation: Observation): Transition {
  if (isOver(state)) return goTo(state);
  switch (observation.type) {
    case 'time':
      return onTime(state, observation.at);
    case 'began':
      return onBegin(state, observation.at);
    case 'leader':
      return onLeader(state, observation);
    case 'driver_ended':
      return onDriverEnd({ ...state, driverEnd: observation.end }, observation.at);
    case 'clock_checked': {
      if (Math.abs(observation.jumpMs) <= MAX_CLOCK_JUMP_MS) return goTo(state);
      const reason = `the system's clock was changed by ${observation.jumpMs.toFixed(0)} ms during the run: check this machine's time service`;
      return fail(state, 'clock_stepped', reason);
    }
    case 'measured':
      return onMeasured(withoutPending(state, { do: 'measure', fault: observation.fault }), observation);
    case 'done':
      return onDone(withoutPending(state, observation.command), observation);
    case 'failed':
      return fail(state, failureKindOf(observation.command.do), observation.reason);
  }
}

function onTime(state: RunState, at: number): Transition {
  if (at < dueAt(state)) return goTo(state);
  if (state.phase === 'prepared') {
    const reason = `the workload did not start within ${START_TIMEOUT_MS / 1000} s: a node may have failed to join, see its log in logs/`;
    return fail(state, 'workload_not_started', reason);
  }
  if (state.phase === 'ending') return onEndingTime(state);
  if (at >= state.endAt!) return beginEnding(state, at);
  let combined = goTo(state);
  for (const fault of state.faults.keys()) {
    combined = andThen(combined, (next) => onFaultTime(next, fault, at));
    if (isOver(combined.state)) break;
  }
  return combined;
}

function onBegin(state: RunState, at: number): Transition {
  const { plan, leader: firstLeader } = state;
  const endAt = at + plan.durationS * 1000;
  const begun: RunState = { ...state, phase: 'workload', beganAt: at, endAt, firstLeader };
  const returnAtS = plan.nodeReturn?.atS;
  const after = returnAtS === undefined ? begun : withReturnAt(begun, at + 1000 * returnAtS);
  return withEvents(goTo(after), [eventAt(at, 'workload_started', plan.driver)]);
}

function onLeader(state: RunState, { node, isSilent, at }: Observed<'leader'>): Transition {
  const isNearStart = state.beganAt !== null && at - state.beganAt <= LEADER_DETECTION_MS;
  const firstLeader = state.firstLeader ?? (isNearStart ? node : null);
  const whyNone = isSilent ? SILENT_LEADER : NO_LEADER;
  const event = eventAt(at, 'leader_changed', node, node ? null : whyNone);
  const after = { ...state, leader: node, firstLeader };
  return withEvents(goTo(node ? withLeaderSeen(after, node, at) : after), [event]);
}

function onDriverEnd(state: RunState, at: number): Transition {
  const { code, killedForMemory, logExcerpt } = state.driverEnd!;
  const failDriver = (problem: string, kind: Failure = 'driver_failed') =>
    fail(state, kind, `the driver (${state.plan.driver}) ${problem}`);
  if (killedForMemory) return failDriver('was killed because it ran out of memory', 'killed_for_memory');
  if (code !== 0) return failDriver(`ended with exit code ${code}; its log says: ${logExcerpt}`);
  if (state.phase === 'prepared')
    return failDriver(`ended before the workload began; its log says: ${logExcerpt}`);
  const earlyMs = state.endAt! - at;
  if (earlyMs > MAX_EARLY_EXIT_MS)
    return failDriver(`ended ${(earlyMs / 1000).toFixed(1)} s too early: see its log in logs/`);
  return state.phase === 'ending' ? finishCommand(state, { do: 'await_driver' }, at) : beginEnding(state, at);
}

function onDone(state: RunState, observation: Extract<Observation, { type: 'done' }>): Transition {
  const { command, hadEffect, value, at } = observation;
  if (command.do === 'count') return onCount(state, value, at);
  const hasNoFiles = command.do === 'copy' && value === 0;
  if (hasNoFiles) return fail(state, 'no_results', 'the driver wrote no output files');
  const events = commandEvents(state, observation);
  const lateStart = lateStartOf(state, observation);
  if (lateStart) return withEvents(fail(state, 'lift_failed', lateStart), events);
  if (state.phase === 'ending') return withEvents(finishCommand(state, command, at), events);
  const ofFault = 'fault' in command ? onFaultDone(state, command, hadEffect, at) : goTo(state);
  return andThen(withEvents(ofFault, events), (next) => continueReturn(next, command, at));
}

/** Enters the phase after the workload. The run waits for injections and recoveries in progress, and lifts all faults. */
function beginEnding(state: RunState, at: number): Transition {
  const { faults, pending, plan } = state;
  const injections = pending.filter((one) => one.do === 'inject');
  const lifts = faults.flatMap((faultState, fault): Command[] =>
    isActive(faultState) || injections.some((one) => one.fault === fault) ? [{ do: 'lift', fault }] : [],
  );
  const remaining: Command[] = [
    { do: 'end_load' },
    ...injections,
    ...lifts,
    ...pending.filter((one) => one.do === 'recover'),
    // a node that is also the driver is not restarted, because it would begin the whole workload again
    ...nodesHit(state)
      .filter((node) => node !== plan.driver)
      .map((node) => ({ do: 'restart', node }) as const),
    ...(plan.canRescue && plan.faults.some(({ kind }) => occasionOf(kind) !== 'lost-leader')
      ? [{ do: 'rescue' } as const]
      : []),
    // a load that is ended early makes its final reads at once, unless the fault lasted until then
    ...(plan.hasFinalReads && (!endsEarly(state) || hasOwnFault(plan))
      ? [{ do: 'start_final_reads' } as const]
      : []),
    { do: 'await_driver' },
    { do: 'copy' },
    { do: 'count' },
  ];
  return issueNext({ ...state, phase: 'ending', remaining }, at);
}

function finishCommand(state: RunState, command: Command, at: number): Transition {
  const remaining = state.remaining.filter((one) => !isSameCommand(one, command));
  return issueNext({ ...withoutPending(state, command), remaining }, at);
}

function withoutPending(state: RunState, command: Command): RunState {
  return { ...state, pending: state.pending.filter((one) => !isSameCommand(one, command)) };
}

function issueNext(state: RunState, at: number): Transition {
  const [first] = state.remaining;
  if (first === undefined) return goTo({ ...state, phase: 'complete' });
  if (first.do === 'await_driver' && state.driverEnd) return finishCommand(state, first, at);
  const transition = issue(state, first);
  const startsCopy = transition.commands.some((one) => one.do === 'copy');
  return withEvents(transition, startsCopy ? [eventAt(at, 'workload_ended', state.plan.driver)] : []);
}

function onCount(state: RunState, rows: number | undefined, at: number): Transition {
  const events = rows === undefined ? [] : [eventAt(at, 'count_taken', state.leader, `${rows} rows`)];
  return withEvents(finishCommand({ ...state, rowCount: rows ?? null }, { do: 'count' }, at), events);
}

function onEndingTime(state: RunState): Transition {
  const { do: action } = state.remaining[0]!;
  if (action === 'await_driver') {
    const reason = `the driver was still running ${driverExitTimeoutMs(state.plan) / 1000} s after the end of the workload: see its log in logs/`;
    return fail(state, 'not_ended', reason);
  }
  const reason = `the action ${action} had not finished ${ENDING_TIMEOUT_MS / 1000} s after the workload`;
  return fail(state, failureKindOf(action), reason);
}

function failureKindOf(action: Command['do']): Failure {
  if (action === 'inject' || action === 'await_return') return 'inject_failed';
  if (action === 'lift' || action === 'restart') return 'lift_failed';
  if (action === 'count') return 'not_counted';
  return action === 'copy' ? 'no_results' : 'engine_failed';
}
