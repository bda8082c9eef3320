import { MECHANICS } from '../faults/index.js';
import { FINAL_READS_PER_LOAD } from '../model/load.js';
import { LIFT_AFTER_S } from '../model/planned-run.js';
import { isActive, type RunPlan, type RunState } from './state.js';

/** How long a run waits for its workload to start. */
export const START_TIMEOUT_MS = 120_000;
/** How long an injection waits for a leader, if no earlier fault of the run has hit a node. */
export const LEADER_TIMEOUT_MS = 3000;
/** Later injections wait longer for a leader, because an earlier fault may have caused a leader loss. */
export const NEXT_LEADER_TIMEOUT_MS = 20_000;
/** How long a run waits for the driver to exit, counted from the planned end of the workload. */
export const DRIVER_EXIT_TIMEOUT_MS = 60_000;
/** How long a run waits for its last steps, such as lifting a fault, counted from the planned end of the workload. */
export const ENDING_TIMEOUT_MS = 180_000;

/** Final reads come after the last steps, so a client that makes them gets the time of both. */
export const driverExitTimeoutMs = ({ hasFinalReads, durationS }: RunPlan): number =>
  hasFinalReads ? ENDING_TIMEOUT_MS + 1000 * FINAL_READS_PER_LOAD * durationS : DRIVER_EXIT_TIMEOUT_MS;

/** Returns the Unix time in ms at which a timer must next wake the run's state machine; infinity if the run is over. */
export function dueAt(state: RunState): number {
  const { phase, upAt, endAt, remaining } = state;
  switch (phase) {
    case 'prepared':
      return upAt + START_TIMEOUT_MS;
    case 'workload':
      return Math.min(endAt!, ...state.faults.map((_, i) => faultDueAt(state, i) ?? endAt!));
    case 'ending':
      return (
        endAt! + (remaining[0]!.do === 'await_driver' ? driverExitTimeoutMs(state.plan) : ENDING_TIMEOUT_MS)
      );
    default:
      return Number.POSITIVE_INFINITY;
  }
}

/** Returns the Unix time in ms of a fault's next injection or lift; null while one is in progress, or if none is left. */
export function faultDueAt(state: RunState, fault: number): number | null {
  const { plan, faults, beganAt, pending, returning } = state;
  const { kind, injectAtS, liftAtS } = plan.faults[fault]!;
  const isInProgress = pending.some((one) => one.do !== 'measure' && 'fault' in one && one.fault === fault);
  if (isInProgress) return null;
  if (faults[fault]!.stage === 'planned') return beganAt! + injectAtS * 1000;
  const { measurements, measureError } = faults[fault]!;
  if (MECHANICS[kind].liftWaitsForEvidence && measurements.length === 0 && measureError === null) return null;
  if (!isActive(faults[fault]!)) return null;
  if (returning) return returning.fromAt + LIFT_AFTER_S * 1000;
  return liftAtS === null ? null : beganAt! + liftAtS * 1000;
}
