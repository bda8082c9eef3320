import type { Failure } from '../../src/vocabulary/failures.js';
import { type Command, isSameCommand, type RunEvent, type RunState } from './state.js';

/** How a run reacts to an observation: its next state, the commands to execute, and the events to record. */
export interface Transition {
  readonly state: RunState;
  readonly commands: readonly Command[];
  readonly events: readonly RunEvent[];
}

export function noChange(state: RunState): Transition {
  return { state, commands: [], events: [] };
}

export function issue(state: RunState, command: Command): Transition {
  if (isPending(state, command)) return noChange(state);
  return { state: { ...state, pending: [...state.pending, command] }, commands: [command], events: [] };
}

export function isPending({ pending }: RunState, command: Command): boolean {
  return pending.some((one) => isSameCommand(one, command));
}

export function fail(state: RunState, kind: Failure, reason: string): Transition {
  return noChange({ ...state, phase: 'failed', failure: { kind, reason } });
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
