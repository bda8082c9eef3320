import { FAULTS } from '../../src/vocabulary/faults.js';
import { BACK_FOR_S } from '../../src/vocabulary/recovery.js';
import { LIFT_AFTER_S, MAX_RETURN_S, type PlannedRun, STEADY_S } from '../model/planned-run.js';
import { MAX_INJECT_S } from '../model/stack.js';
import type { System } from '../model/system.js';
import { isLeaderLoss } from './plan-faults.js';

/** In a rolling restart, a node gets the time in which its system recovers, but at least so long, and Docker's time to stop. */
const RESTART_S = { min: 30, stop: 10 };
/** The load goes on for at least so long after a rolling restart. */
const MIN_AFTER_RESTART_S = 15;

type Faults = Pick<PlannedRun, 'durationS' | 'faults'>;
type Length = Pick<PlannedRun, 'durationS' | 'afterFaultS' | 'nodeReturn'>;

/** Lengthens a run, so that its system has the time to recover, and to show that service is back. */
export function lengthOf(planned: Faults, system: System, watchesReturn = false): Length {
  const length = lengthOfFault(planned, system);
  if (!watchesReturn) return length;
  const { recoversWithinS, can } = system;
  const atS = Math.ceil(length.durationS);
  const afterElectionS = recoversWithinS + BACK_FOR_S;
  // a stack's own load may lose rows if it is stopped
  const endsWhenWhole = can('chosen-requests');
  const returnS = endsWhenWhole ? 2 * MAX_RETURN_S + afterElectionS : Math.min(recoversWithinS, MAX_RETURN_S);
  return {
    ...length,
    durationS: atS + LIFT_AFTER_S + Math.ceil(returnS) + STEADY_S,
    nodeReturn: { ...(planned.faults[0]?.kind !== 'own' && { atS }), afterElectionS, endsWhenWhole },
  };
}

function lengthOfFault(
  { durationS, faults }: Faults,
  { recoversWithinS, readyWithinS = 0, nodes, can }: System,
): Length {
  const watchedS = recoversWithinS > 0 ? recoversWithinS + BACK_FOR_S : 0;
  const [first, ...others] = faults;
  if (first?.kind === 'own')
    return {
      durationS: Math.ceil(first.injectAtS + MAX_INJECT_S + watchedS + readyWithinS + BACK_FOR_S),
      afterFaultS: watchedS,
    };
  if (first && others.length === 0 && FAULTS[first.kind].endsByItself && first.liftAtS === null) {
    const afterFaultS = Math.max(watchedS, MIN_AFTER_RESTART_S);
    const restartS = nodes.length * (Math.max(recoversWithinS, RESTART_S.min) + RESTART_S.stop);
    // a stack's own load may lose rows if it is stopped
    return {
      durationS: Math.max(durationS, first.injectAtS + restartS + afterFaultS),
      ...(can('chosen-requests') && { afterFaultS }),
    };
  }
  // while all nodes are down, none can recover
  const beginsS = faults
    .filter(isLeaderLoss)
    .map(({ target, injectAtS, liftAtS }) => (target === 'all' ? (liftAtS ?? injectAtS) : injectAtS));
  return { durationS: Math.max(durationS, ...beginsS.map((atS) => atS + watchedS)) };
}
