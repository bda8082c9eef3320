import { orEmpty, type Queryable } from '../../results/core/query.js';
import { impacts } from '../../results/derived/impacts.js';
import {
  hasPhases,
  meanRate,
  PHASES,
  type PhaseRates,
  phaseRatesByRun,
} from '../../results/runs/phase-rates.js';
import { faultAndRoleLabel, faultLabels } from '../labels.js';
import { plusMinus } from '../mean.js';
import { stepRows } from '../phase-rates.js';
import type { CaptionedTable } from './formats.js';

const MISSING_TRIALS =
  'Trials are left out if their timeline is not stored, or if they have no whole second before or during the fault.';

/** The throughput before, during and after each fault, for `summary`. A run with several faults has a further row for each step. */
export async function phaseTable(data: Queryable): Promise<CaptionedTable> {
  const byRun = await phaseRatesByRun(data);
  const all = await orEmpty(impacts(data));
  const labelOf = faultLabels(all, faultAndRoleLabel);
  const rows = all.flatMap((configuration) => {
    const trials = configuration.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    const cell = (rateOf: (rates: PhaseRates) => number | undefined) => {
      const mean = meanRate(trials, rateOf);
      if (!mean) return null;
      return mean.trials < trials.length ? `${plusMinus(mean)} (n = ${mean.trials})` : plusMinus(mean);
    };
    if (trials.length === 0) return [];
    const phases = Object.fromEntries(PHASES.map((phase) => [phase, cell((rates) => rates[phase])]));
    const steps = stepRows(trials).map(({ label, rateOf }) => ({
      configuration: label,
      n: trials.length,
      during: cell(rateOf),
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
