import { combinationsOf } from '../../src/common/combinations.js';
import { UserError } from '../../src/common/errors.js';
import { formatFaultVariant, typedName } from '../../src/vocabulary/fault-labels.js';
import { FAULTS, UNAVAILABILITY_FAULTS } from '../../src/vocabulary/faults.js';
import { displayName } from '../../src/vocabulary/severity-units.js';
import { isTargetName } from '../../src/vocabulary/targets.js';
import type { PlannedFault, PlannedRun } from '../model/planned-run.js';
import type { Scenario, ScenarioFault } from '../reading/scenario.js';
import { refuseOverlaps } from './overlaps.js';

/** The minimum time that the workload continues after the last injection or lift. Applies only to runs in which a fault has `for`. */
const MIN_AFTER_FAULT_S = 10;

/** Plans the faults for each combination of targets, severities and durations. `nameParts` goes into the names of the runs. */
export function planFaults(scenario: Scenario, defaultDurationS: number) {
  const variants = scenario.faults.map(faultVariantsOf);
  return combinationsOf(...variants).map((combination) => {
    const hasFaultDuration = combination.some(({ forS }) => forS !== null);
    const neededS = combination.map(({ fault, forS }) => {
      // a time can be a percentage of the workload, such as '30%'. It counts as 0 s here, because it fits into a workload of any length
      const [from, to] = [fault.inject_at, fault.lift_at].map((at) => (typeof at === 'number' ? at : 0));
      return Math.max(from! + (forS ?? 0), to!) + MIN_AFTER_FAULT_S;
    });
    const minDurationS = hasFaultDuration ? Math.max(...neededS) : defaultDurationS;
    const durationS = Math.max(minDurationS, scenario.at_least_s ?? 0);
    const faults = combination.map((one) => planRepetitions(one, durationS, scenario.name));
    refuseOverlaps(faults, scenario.name);
    const nameParts = combination.flatMap((one) => one.nameParts);
    return { durationS, faults: faults.flat(), nameParts };
  });
}

type FaultVariant = ReturnType<typeof faultVariantsOf>[number];

function faultVariantsOf(fault: ScenarioFault) {
  const unit = FAULTS[fault.kind].unit?.replace('_per_', '') ?? '';
  const durations = fault.for ?? [null];
  const combinations = combinationsOf(fault.target, fault.severity ?? [null], durations);
  return combinations.map(([target, severity, forS]) => {
    const nameParts = [
      ...(fault.target.length > 1 ? [target] : []),
      ...(severity === null ? [] : [`${severity}${unit}`]),
      ...(durations.length > 1 ? [`${forS}s`] : []),
    ];
    return { fault, target, severity, forS, nameParts };
  });
}

function planRepetitions(
  { fault, target, severity, forS }: FaultVariant,
  durationS: number,
  scenario: string,
): PlannedFault[] {
  const toSeconds = (at: number | string) =>
    typeof at === 'number' ? at : Math.round(Number.parseFloat(at) * durationS * 10) / 1000;
  const injectAtS = toSeconds(fault.inject_at);
  const lift = forS === null ? fault.lift_at : injectAtS + forS;
  const liftAtS = lift === undefined ? null : toSeconds(lift);
  if (liftAtS !== null && liftAtS <= injectAtS) {
    throw new UserError(
      `${scenario}: the fault begins at ${injectAtS} s and ends at ${liftAtS} s: expected lift_at after inject_at`,
    );
  }
  if (injectAtS >= durationS || (liftAtS !== null && liftAtS >= durationS)) {
    const window = liftAtS === null ? `at ${injectAtS} s` : `from ${injectAtS} s to ${liftAtS} s`;
    throw new UserError(
      `${scenario}: the fault is planned ${window}, but the workload lasts ${durationS} s: choose a longer --duration, or change the scenario`,
    );
  }
  const { kind, flaps = 1 } = fault;
  const firstTarget = isTargetName(target) ? { target } : ({ target: 'node', node: target } as const);
  const wholeFault = { kind, ...firstTarget, severity, unit: FAULTS[kind].unit, injectAtS, liftAtS };
  if (liftAtS === null || flaps === 1) return [wholeFault];
  const flapS = (liftAtS - injectAtS) / (2 * flaps - 1);
  const at = (part: number) => Math.round((injectAtS + part * flapS) * 1000) / 1000;
  return Array.from({ length: flaps }, (_, i) => ({
    kind,
    ...(i === 0 ? firstTarget : { target: 'same' }),
    severity,
    unit: wholeFault.unit,
    injectAtS: at(2 * i),
    liftAtS: at(2 * i + 1),
  }));
}

/** Whether a fault is a leader loss: it kills, freezes or cuts off the leader, alone or with all other nodes. A named node may be the leader. */
export const isLeaderLoss = ({ kind, target }: PlannedFault) =>
  ['leader', 'all', 'node'].includes(target) && UNAVAILABILITY_FAULTS.includes(kind);

/** Describes the faults of a run in words. A fault and its repetitions (flaps) are described as one fault. */
export function describeFaults({
  faults,
  nodeSettings,
}: Pick<PlannedRun, 'faults' | 'nodeSettings'>): string {
  if (faults.length === 0) return 'no fault';
  const groups: PlannedFault[][] = [];
  for (const fault of faults) {
    const lastGroup = groups.at(-1);
    if (lastGroup && isFlap(fault, lastGroup.at(-1)!)) lastGroup.push(fault);
    else groups.push([fault]);
  }
  const describe = (flaps: readonly PlannedFault[]) => {
    const name = typedName(
      formatFaultVariant({ fault: flaps[0]!.kind, node_address: nodeSettings?.address }),
    );
    const whole = describeFault(name, { ...flaps[0]!, liftAtS: flaps.at(-1)!.liftAtS });
    return flaps.length > 1 ? `${whole}, on and off ${flaps.length} times` : whole;
  };
  return groups.map(describe).join('; ');
}

/** Durations that differ by less than this count as equal, because planned times are rounded to ms. */
const EPSILON_S = 0.0025;

/** Whether a fault repeats `prior`: it hits the same node in the same way, and both faults last as long as the gap between them. */
function isFlap({ target, kind, severity, injectAtS, liftAtS }: PlannedFault, prior: PlannedFault): boolean {
  if (target !== 'same' || kind !== prior.kind || severity !== prior.severity) return false;
  if (liftAtS === null || prior.liftAtS === null) return false;
  const flapS = prior.liftAtS - prior.injectAtS;
  return [injectAtS - prior.liftAtS, liftAtS - injectAtS].every((s) => Math.abs(s - flapS) < EPSILON_S);
}

function describeFault(
  name: string,
  { target, node, severity, unit, injectAtS, liftAtS }: PlannedFault,
): string {
  const severityText = unit ? ` ${severity} ${displayName(unit)}` : '';
  const endText = liftAtS === null ? 'to the end' : `to ${liftAtS} s`;
  return `${name}${severityText} on ${node ?? TARGET_WORDS[target] ?? `the ${target}`} from ${injectAtS} s ${endText}`;
}

const TARGET_WORDS: Partial<Record<PlannedFault['target'], string>> = {
  all: 'all nodes',
  another: 'another node',
  'another-follower': 'another follower',
  same: 'the same node',
};
