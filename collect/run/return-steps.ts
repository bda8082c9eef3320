// The last part of a run with `nodeReturn`: the fault is lifted under load, and the load goes on until the cluster is whole.
import { type Command, type Returning, type RunState, wholeSecondAfter } from './state.js';
import { goTo, issue, type Transition } from './transitions.js';

export function withReturnAt(state: RunState, fromAt: number): RunState {
  return { ...state, returning: { fromAt, leader: state.leader, minEndAt: fromAt, isOver: false } };
}

/** A node that returns may take the lead again, which its clients need time to learn. */
export function withLeaderSeen(state: RunState, leader: string, at: number): RunState {
  const { returning, plan } = state;
  if (!returning || !plan.nodeReturn) return state;
  const isElection = at > returning.fromAt && leader !== returning.leader;
  const minEndAt = isElection ? at + 1000 * plan.nodeReturn.afterElectionS : returning.minEndAt;
  return withEnd(state, { ...returning, leader, minEndAt });
}

/** Takes the next step after a command has returned during the workload. */
export function continueReturn(state: RunState, command: Command, at: number): Transition {
  const { returning, plan, faults } = state;
  const node = faults[0]?.target;
  if (!returning || !node) return goTo(state);
  // a node may have ended by itself while it was frozen or cut off
  if (command.do === 'lift') return issue(state, { do: 'restart', node });
  if (command.do === 'restart' && plan.nodeReturn?.endsWhenWhole)
    return issue(state, { do: 'await_whole', node });
  if (command.do !== 'await_whole') return goTo(state);
  return goTo(withEnd(state, { ...returning, minEndAt: Math.max(returning.minEndAt, at), isOver: true }));
}

function withEnd(state: RunState, returning: Returning): RunState {
  const { phase, plan, beganAt } = state;
  if (!returning.isOver || phase !== 'workload' || beganAt === null) return { ...state, returning };
  const endAt = Math.min(beganAt + 1000 * plan.durationS, wholeSecondAfter(beganAt, returning.minEndAt));
  return { ...state, returning, endAt };
}
