// How outputs word the throughput before, during and after a fault.

import { groupBy } from '../common/group.js';
import { number } from '../common/quantities.js';
import type { PlannedFault, Step } from '../results/runs/milestones.js';
import { meanRate, type PhaseRates } from '../results/runs/phase-rates.js';
import { faultInSentence, joinWithCommas, levelLabel, onRole } from './phrases.js';

type Steps = readonly Pick<Step, 'faults'>[];

function countDistinct(steps: Steps, keyOf: (fault: PlannedFault) => unknown): number {
  return new Set(steps.flatMap(({ faults }) => faults.map(keyOf))).size;
}

function hitsOneTarget(steps: Steps): boolean {
  return countDistinct(steps, targetText) === 1 && steps.every(({ faults }) => faults.length <= 1);
}

/** Whether the steps are one fault on one target, at levels that follow each other. */
export function areLevels(steps: Steps): boolean {
  return countDistinct(steps, ({ kind }) => kind) === 1 && hitsOneTarget(steps);
}

function targetText({ node, target }: PlannedFault): string {
  if (node) return `on ${node}`;
  return target === 'all' ? 'on all nodes' : onRole(target.replace('another-', ''));
}

/** Returns a function that gives a fault's level, with its kind and its target if the faults differ in those. */
export function faultNames(steps: Steps): (fault: PlannedFault) => string {
  const hasOneKind = countDistinct(steps, ({ kind }) => kind) === 1;
  const needsTarget = !hitsOneTarget(steps);
  return (planned) => {
    const fault = { ...planned, fault: planned.kind };
    const level = levelLabel(fault);
    const kind = faultInSentence({ ...fault, severity: null });
    const name = hasOneKind ? level || kind : `${kind}${level && ` (${level})`}`;
    return needsTarget ? `${name} ${targetText(planned)}` : name;
  };
}

/** Names the faults of each step. Empty for a step between two faults. */
export function stepLabels(steps: Steps): string[] {
  const nameOf = faultNames(steps);
  return steps.map(({ faults }) => {
    const counts = [...groupBy(faults, nameOf)].map(([name, { length }]) =>
      length > 1 ? name.replace(/on a ([\w ]+)$/, `on ${length} $1s`) : name,
    );
    return counts.join(' + ');
  });
}

/** Whether the steps are more than repetitions of the same faults. */
export function stepsDiffer(steps: Steps): boolean {
  return new Set(stepLabels(steps).filter(Boolean)).size > 1;
}

export interface StepRow {
  /** Such as `step-2`, or `after-step-2` for the time until the next fault. */
  key: string;
  label: string;
  rateOf(rates: PhaseRates): number | undefined;
}

/** The steps that have a rate in some trial. */
export function stepRows(trials: readonly PhaseRates[]): StepRow[] {
  let stepNumber = 0;
  const rows = stepLabels(trials[0]?.steps ?? []).map((faults, index): StepRow => {
    if (faults) stepNumber += 1;
    const name = `${faults ? '' : 'after '}step ${stepNumber}`;
    return {
      key: name.replaceAll(' ', '-'),
      label: `${name}: ${faults || 'no fault'}`,
      rateOf: ({ steps }) => steps[index]?.perS,
    };
  });
  return rows.filter(({ rateOf }) => meanRate(trials, rateOf));
}

/** Returns `101/s before, 27/s during, 158/s after`, with the means of the trials. Steps that differ stand in place of `during`. */
export function formatPhaseRates(trials: readonly PhaseRates[], allTrials = trials.length): string {
  const rate = (rateOf: (rates: PhaseRates) => number | undefined, when: string) => {
    const mean = meanRate(trials, rateOf);
    const scope = mean && mean.trials < allTrials ? ` (in ${mean.trials} of ${allTrials} trials)` : '';
    return mean && `${number(mean.value)}/s ${when}${scope}`;
  };
  const steps = trials[0]?.steps ?? [];
  const link = areLevels(steps) ? 'at' : 'with';
  const ofSteps = stepLabels(steps).map(
    (label, index) => label && rate((rates) => rates.steps[index]?.perS, `${link} ${label}`),
  );
  return joinWithCommas(
    rate(({ before }) => before, 'before'),
    ...(stepsDiffer(steps) ? ofSteps : [rate(({ during }) => during, 'during')]),
    rate(({ after }) => after, 'after'),
  );
}
