import type { Row } from '../../src/dataset/schema.js';
import { NO_FAULT } from '../../src/vocabulary/faults.js';
import type { Target } from '../../src/vocabulary/targets.js';
import type { PlannedFault } from '../model/planned-run.js';

/** Returns the columns of the table `runs` that describe a run's faults. `severity` is null if the faults have different severities. */
export function faultColumns(faults: readonly PlannedFault[]) {
  const lastLiftS = Math.max(...faults.map(({ liftAtS }) => liftAtS ?? Number.POSITIVE_INFINITY));
  const roles = faults.flatMap(({ target }) => TARGET_ROLES[target] ?? []);
  const severities = faults.map(({ severity, unit }) => `${severity} ${unit}`);
  return {
    fault: [...new Set(faults.map(({ kind }) => kind))].join('+') || NO_FAULT,
    faults: faults.length > 1 ? JSON.stringify(faults.map(faultToJson)) : null,
    target_role: faults.length === 0 ? 'none' : (commonValue(roles) ?? 'several'),
    severity: commonValue(severities) ? faults[0]!.severity : null,
    severity_unit: commonValue(faults.map(({ unit }) => unit)) ?? null,
    inject_at_s: faults.length === 0 ? null : Math.min(...faults.map(({ injectAtS }) => injectAtS)),
    lift_at_s: Number.isFinite(lastLiftS) ? lastLiftS : null,
  } satisfies Partial<Row<'runs'>>;
}

/** Returns an entry of the JSON column `faults`. Its keys are part of the dataset format, and must not change. */
function faultToJson({ kind, target, node, severity, unit, injectAtS, liftAtS }: PlannedFault) {
  return { kind, target, node, severity, severity_unit: unit, inject_at_s: injectAtS, lift_at_s: liftAtS };
}

/** The value of `target_role` for each target. `same` has none of its own, because it is the node of the previous fault. */
const TARGET_ROLES: Record<Target, Row<'runs'>['target_role'] | null> = {
  leader: 'leader',
  follower: 'follower',
  // these two targets choose a node that no earlier fault has hit, so the run as a whole usually hits several nodes
  'another-follower': 'several',
  another: 'several',
  newcomer: 'newcomer',
  // a fault on all nodes counts as a fault on the leader, because the leader loss is what clients notice
  all: 'leader',
  node: 'node',
  same: null,
};

function commonValue<T>(values: readonly T[]): T | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
