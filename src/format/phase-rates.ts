// How outputs word the throughput before, during and after a fault.

import { number } from '../common/quantities.js';
import { orEmpty, type Queryable } from '../results/core/query.js';
import { impacts } from '../results/derived/impacts.js';
import {
  hasPhases,
  meanRate,
  PHASES,
  type PhaseRates,
  type PlannedStep,
  phaseRatesByRun,
} from '../results/runs/phase-rates.js';
import { faultAndRoleLabel, faultLabels } from './labels.js';
import { plusMinus } from './mean.js';
import { faultLabel, joinWithCommas, levelLabel, onRole } from './phrases.js';
import type { CaptionedTable } from './tables/formats.js';

const MISSING_TRIALS =
  'Trials are left out if their timeline is not stored, or if they have no whole second before or during the fault.';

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

/** The table of `summary`. A fault in steps has a further row for each step. */
export async function phaseTable(data: Queryable): Promise<CaptionedTable> {
  const byRun = await phaseRatesByRun(data);
  const all = await orEmpty(impacts(data));
  const labelOf = faultLabels(all, faultAndRoleLabel);
  const rows = all.flatMap((configuration) => {
    const trials = configuration.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    const cell = (rateOf: (rates: PhaseRates) => number | undefined) => {
      const mean = meanRate(trials, rateOf);
      return mean ? plusMinus(mean) : null;
    };
    const [first] = trials;
    if (!first) return [];
    const phases = Object.fromEntries(PHASES.map((phase) => [phase, cell((rates) => rates[phase])]));
    const steps = stepLabels(first.steps).map((label, i) => ({
      configuration: `step ${i + 1}: ${label}`,
      n: trials.length,
      during: cell((rates) => rates.steps[i]?.perS),
    }));
    return [{ configuration: labelOf(configuration), n: trials.length, ...phases }, ...steps];
  });
  const caption =
    'Requests per second before, during and after the fault, in the whole seconds of each phase: mean of n trials ± 95% confidence interval.';
  const lacksTrials = all.some(({ trials }) =>
    trials.some((run) => hasPhases(run) && !byRun.has(run.run_id)),
  );
  return { name: 'phases', caption, rows, notes: lacksTrials ? [MISSING_TRIALS] : [] };
}
