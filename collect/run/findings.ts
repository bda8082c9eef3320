import type { Row } from '../../src/dataset/schema.js';
import { confirmsFault, EVIDENCE_METRICS } from '../../src/vocabulary/evidence.js';
import { endsEarly, hasOwnFault, nodesHit, type RunState } from './state.js';

export type Findings = ReturnType<typeof findingsOf>;

/** Returns what a run has measured: its evidence, and part of its row in the table `runs`. */
export function findingsOf(
  state: RunState,
  plannedRole: Row<'runs'>['driver_role'],
  otherCpuFraction: number | null,
  storeLeader: string | null = null,
) {
  const { plan, faults, failure, beganAt, firstLeader, returning } = state;
  const observedRole = firstLeader === plan.driver ? 'leader' : 'follower';
  const usesPlannedRole = firstLeader === null || plannedRole === 'client'; // without a known leader, no role can be observed
  const evidence = faults.flatMap(({ measurements }, i) =>
    measurements.map(({ endedAtMs: _, ...one }) => ({
      fault_no: i + 1,
      ...one,
      unit: EVIDENCE_METRICS[one.metric].unit,
    })),
  );
  const columns = {
    target_node: nodesHit(state).join(';') || null,
    store_leader: storeLeader,
    driver_node: plan.driver,
    driver_role: usesPlannedRole ? plannedRole : observedRole,
    started_at: beganAt === null ? null : new Date(beganAt).toISOString(),
    ...(endsEarly(state) && { duration_s: (state.endAt! - beganAt!) / 1000 }),
    return_at_s: returning && (returning.fromAt - beganAt!) / 1000,
    status: failure ? 'failed' : 'complete',
    status_reason: failure?.reason ?? whyUnconfirmed(state),
    failure: failure?.kind ?? null,
    fault_confirmed: isConfirmed(state),
    rows_found: state.phase === 'complete' ? state.rowCount : null,
    other_cpu_fraction: otherCpuFraction,
  } satisfies Partial<Row<'runs'>>;
  return { ...columns, evidence };
}

/** A stack's own fault that has no `confirm`, and brings no new leader, is only as stated. */
function isConfirmed({ plan, faults }: RunState): boolean | null {
  if (faults.length === 0) return null;
  if (faults.every(({ measurements }) => measurements.some(confirmsFault))) return true;
  return hasOwnFault(plan) && faults[0]!.measureError === null ? null : false;
}

/** Returns the errors of the failed measurements that left faults without evidence; null if there are none. */
function whyUnconfirmed({ plan, faults }: RunState): string | null {
  const reasons = faults.flatMap(({ measurements, measureError: error }, i) =>
    error === null || measurements.some(confirmsFault)
      ? []
      : `no evidence of ${hasOwnFault(plan) ? 'effect' : plan.faults[i]!.kind}: ${error}`,
  );
  return reasons.join('; ') || null;
}
