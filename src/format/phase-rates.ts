// How outputs word the throughput before, during and after a fault.

import { number } from '../common/quantities.js';
import { meanRate, type PhaseRates, type PlannedStep } from '../results/runs/phase-rates.js';
import { faultLabel, joinWithCommas, levelLabel, onRole } from './phrases.js';

/** The level of each step, with its fault and its target if the steps differ in those too. */
export function stepLabels(steps: readonly PlannedStep[]): string[] {
  const hasOneKind = new Set(steps.map(({ kind }) => kind)).size === 1;
  const hasOneTarget = new Set(steps.map(({ target }) => target)).size === 1;
  return steps.map((step) => {
    const fault = { ...step, fault: step.kind };
    const label = (hasOneKind && levelLabel(fault)) || faultLabel(fault);
    if (hasOneTarget) return label;
    return `${label} ${step.node ? `on ${step.node}` : onRole(step.target.replace('another-', ''))}`;
  });
}

/** Returns `101/s before, 27/s during, 158/s after`, with the means of the trials. Steps stand in place of `during`. */
export function formatPhaseRates(trials: readonly PhaseRates[]): string {
  const rate = (rateOf: (rates: PhaseRates) => number | undefined, when: string) => {
    const mean = meanRate(trials, rateOf);
    return mean && `${number(mean.value)}/s ${when}`;
  };
  const steps = stepLabels(trials[0]?.steps ?? []).map((label, i) =>
    rate((rates) => rates.steps[i]?.perS, `at ${label}`),
  );
  return joinWithCommas(
    rate(({ before }) => before, 'before'),
    ...(steps.length > 0 ? steps : [rate(({ during }) => during, 'during')]),
    rate(({ after }) => after, 'after'),
  );
}
