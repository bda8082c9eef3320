import type { Failure } from '../../src/vocabulary/failures.js';
import type { Command, RunEvent, RunState } from './state.js';

/** How a run reacts to an observation: its next state, the commands to execute, and the events to record. */
export interface Transition {
  readonly state: RunState;
  readonly commands: readonly Command[];
  readonly events: readonly RunEvent[];
}

/** Goes to `state`, which may be the current one, without any commands or events. */
export function goTo(state: RunState): Transition {
  return { state, commands: [], events: [] };
}

export function issue(state: RunState, command: Command): Transition {
  if (isPending(state, command)) return goTo(state);
  return { state: { ...state, pending: [...state.pending, command] }, commands: [command], events: [] };
}

export function isPending({ pending }: RunState, command: Command): boolean {
  return pending.some((one) => isSameCommand(one, command));
}

export function isSameCommand(a: Command, b: Command): boolean {
  const subjectOf = (one: Command) => ('fault' in one ? one.fault : 'node' in one ? one.node : null);
  return a.do === b.do && subjectOf(a) === subjectOf(b);
}

export function fail(state: RunState, kind: Failure, reason: string): Transition {
  return goTo({ ...state, phase: 'failed', failure: { kind, reason } });
}

/** Goes on from where `first` has led. */
export function andThen(first: Transition, next: (state: RunState) => Transition): Transition {
  const { state, commands, events } = next(first.state);
  return { state, commands: [...first.commands, ...commands], events: [...first.events, ...events] };
}

export function withEvents(transition: Transition, events: readonly RunEvent[]): Transition {
  return { ...transition, events: [...events, ...transition.events] };
}

/** @param fault the index of the fault that the event belongs to, or null */
export function eventAt(
  at: number,
  event: RunEvent['event'],
  node: string | null,
  detail: string | null = null,
  fault: number | null = null,
): RunEvent {
  return { at, event, fault_no: fault === null ? null : fault + 1, node, detail };
}
