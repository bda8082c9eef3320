// Selects the data for a figure of the faults on one role, or explains why there is none.

import { joinWithCommas, onRole } from '../../../format/phrases.js';
import { campaignAdvice } from '../../../results/core/run-filters.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { failoverRuns } from '../../../results/derived/failover-runs.js';
import { bySystem } from '../../../results/derived/systems.js';
import { type Role, roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { asksForBars, type Choices, choicesIn, UnmetChoice } from '../choices.js';
import { type FigureOptions, MissingData, type Queryable } from '../figure.js';
import { type RolePlot, roleCurves } from '../severity/role-curves.js';
import { type Quantity, requireMeasured } from '../statistic.js';
import { allNames } from '../text/names.js';
import {
  chooseFaults,
  comparableStatistic,
  everyFault,
  type Faults,
  faultsOf,
  filterFaults,
  requireFewRows,
} from './choice.js';
import { atOneLoad } from './one-load.js';

export interface FaultSelection {
  role: Role;
  /** The figure shows the first of these for which the dataset has values to compare. */
  quantities: readonly Quantity[];
  /** Limits the figure to one fault: the first of these that was measured at several levels. */
  levelsOf?: readonly string[];
}

/**
 * @throws MissingData if the dataset has nothing for the figure
 * @throws UnmetChoice if it has something, but not what the options ask for
 */
export async function queryFaults(
  data: Queryable,
  selection: FaultSelection,
  options: FigureOptions,
): Promise<RolePlot> {
  const faults = await faultsOf(data);
  const defaultPlot = plotOf(faults, selection);
  if (!defaultPlot) throw new MissingData(await explainMissingData(data, selection));

  const choices = choicesIn(options);
  if (!selection.quantities.includes('latency')) delete choices.statistic;
  requireMeasured(defaultPlot.available.means, choices);

  const atAllLoads = plotOf(faults, selection, choices);
  if (!atAllLoads) throw noBarError(defaultPlot, choices);
  // a plot of levels has a curve for each load
  const keepsLoads = asksForBars(choices) || (selection.levelsOf && roleCurves(atAllLoads));
  const plot = keepsLoads ? atAllLoads : atOneLoad(atAllLoads);
  if (choices.shares && !plot.means.some(({ baseline }) => baseline))
    throw new UnmetChoice('ratios need runs without a fault, which the data lacks');

  const onCurves = roleCurves(plot)?.means ?? [];
  const onBars = plot.means.filter((summary) => !onCurves.includes(summary));
  requireFewRows({ means: onBars, outages: plot.outages });
  if (onCurves.length === 0) return plot;

  // Curves also show the other role, and mark where the leader was replaced.
  const counterparts = counterpartsOf(plot, faults, selection.role);
  return { ...plot, counterparts, failovers: await failoverRuns(data) };
}

/** Returns undefined if the plot would have nothing to compare. */
export function plotOf(
  faults: Faults,
  selection: FaultSelection,
  choices: Choices = {},
): RolePlot | undefined {
  const roleFaults = filterFaults(faults, (item) => roleOf(item) === selection.role);
  if (!selection.levelsOf)
    return comparablePlot(withControls(roleFaults, faults), selection.quantities, choices);

  const quantities: readonly Quantity[] = choices.statistic ? ['latency'] : selection.quantities;
  for (const fault of selection.levelsOf) {
    const levels = filterFaults(roleFaults, (item) => item.fault === fault);
    const plot = comparablePlot(withControls(levels, faults), quantities, choices);
    if (plot && hasSeveralLevels(levels)) return { ...plot, levelsOf: fault };
  }
  return undefined;
}

function comparablePlot(
  available: Faults,
  quantities: readonly Quantity[],
  choices: Choices,
): RolePlot | undefined {
  const chosen = chooseFaults(available, choices);
  const statistic = comparableStatistic(chosen, quantities);
  return statistic ? { ...chosen, statistic } : undefined;
}

/** Adds the controls that have the same baseline as a selected fault. */
function withControls(selected: Faults, datasetFaults: Faults): Faults {
  const baselines = new Set(selected.means.map(({ baseline }) => baseline));
  const controls = datasetFaults.means.filter(
    (summary) => roleOf(summary) === 'control' && baselines.has(summary.baseline),
  );
  return { ...selected, means: [...controls, ...selected.means] };
}

function hasSeveralLevels(faults: Faults): boolean {
  const measured = faults.means.filter(isMeasured);
  return bySystem(measured).some((summaries) => new Set(summaries.map(levelKey)).size > 1);
}

/** Returns the same fault on a follower for a plot of the leader, and the other way round. */
function counterpartsOf(plot: RolePlot, faults: Faults, role: Role): readonly ConfigurationSummary[] {
  if (role === 'node') return [];
  const otherRole = role === 'leader' ? 'follower' : 'leader';
  const counterparts = filterFaults(
    faults,
    (item) => item.fault === plot.levelsOf && roleOf(item) === otherRole,
  );
  return chooseFaults(counterparts, plot.choices).means;
}

/** Adds the counterparts that have a curve to `means`, so that captions and tables cover them too. */
export function withCounterparts(plot: RolePlot): RolePlot {
  const onCurves = roleCurves(plot)?.means ?? [];
  const drawn = new Set([...plot.means, ...onCurves]);
  return { ...plot, means: [...drawn] };
}

export function noBarError(available: Faults, { faults = [], kind, statistic }: Choices): UnmetChoice {
  const requested = joinWithCommas(...faults, kind, statistic);
  const labels = new Set(everyFault(available).map((item) => allNames(item)[0]));
  return new UnmetChoice(`no bar for ${requested}. There are: ${[...labels].join('; ')}`);
}

async function explainMissingData(
  data: Queryable,
  { role, quantities, levelsOf }: FaultSelection,
): Promise<string> {
  const target = onRole(role);
  if (levelsOf)
    return `fewer than two severities of ${levelsOf[0]} ${target}, or no run without a fault to compare with`;

  const roleFaults = filterFaults(await faultsOf(data), (item) => roleOf(item) === role);
  if (roleFaults.means.some((summary) => isMeasured(summary) && summary.baseline))
    return `no ${quantities[0]} of both a fault ${target} and its baseline`;
  if (roleFaults.outages.length > 0) {
    const hint = 'outage-anatomy shows the loss of the leader';
    return `no fault ${target} with a ratio to runs without a fault (${hint})`;
  }

  const advice = await campaignAdvice(
    data,
    'the campaign needs such a fault, and the scenario “baseline”',
    'a mapping gives the fault and the target_role of each file',
  );
  return `no usable run with a fault ${target}, or no run of the same load without a fault${advice}`;
}
