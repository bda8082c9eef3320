// Which latency distributions are drawn.

import { groupBy } from '../../../common/group.js';
import { naturalOrder } from '../../../common/natural-order.js';
import { formatFaultVariant, joinWithCommas } from '../../../format/phrases.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { systemKey } from '../../../results/derived/systems.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import {
  type Distribution,
  hasCurve,
  tailRatio,
} from '../../../results/performance/latency-distributions.js';
import { roleOf } from '../../../results/performance/order.js';
import { type Choices, textChoicesIn, UnmetChoice } from '../choices.js';
import { type ChosenFaults, chooseFaults, requireFewRows } from '../faults/choice.js';
import { requireMeasured } from '../statistic.js';
import { allNames, faultsNamed } from '../text/names.js';

export interface DistributionPlot extends ChosenFaults {
  /** In the order of the legend. One without a curve only stands there, with the reason. */
  means: readonly Distribution[];
  /** Other levels of the drawn faults, and faults for which there is no room. */
  milder: readonly Distribution[];
  /** Faults without latencies, or without a baseline. */
  unusable: readonly Distribution[];
}

/** More lines in one panel would be hard to tell apart. */
const MAX_FAULTS = 5;
/** Tails are noisy, so a smaller ratio of p99 latencies neither decides a level nor counts as a finding. */
export const CLEAR_TAIL_RATIO = 2;

export function chooseDistributions(all: readonly Distribution[], options: Choices): DistributionPlot {
  const { faults, kind } = options;
  const choices = { faults, kind, ...textChoicesIn(options) };
  requireMeasured(all, choices);
  const chosen = chooseFaults({ means: all, outages: [] }, choices);
  const wanted = all.filter((fault) => chosen.means.includes(fault));
  const usable = wanted.filter((fault) => fault.baseline && (hasCurve(fault) || hasFailed(fault)));
  if (!usable.some(hasCurve)) throw noCurveError(all, choices);
  const drawn = faults ? usable : longestTails(usable);
  const plot = {
    ...chosen,
    means: inOrder(drawn, faults),
    milder: usable.filter((fault) => !drawn.includes(fault)),
    unusable: wanted.filter((fault) => !usable.includes(fault)),
  };
  requireFewRows(plot);
  return plot;
}

function hasFailed(fault: Distribution): boolean {
  const hasTrialWithoutSuccess =
    !hasCurve(fault) && fault.rows.some(({ throughput_per_s }) => throughput_per_s === 0);
  return hasTrialWithoutSuccess || countExcluded(fault, 'system') > 0;
}

export const faultLevelKey = (fault: Distribution): string =>
  `${formatFaultVariant(fault)}\n${levelKey(fault)}`;

/** For each system and role, keeps each fault's level with the longest tail. Where a fault is harmless, it has the level of the other panels. */
function longestTails(all: readonly Distribution[]): Distribution[] {
  const byLevel = groupBy(all, faultLevelKey);
  const ratioHere = (fault: Distribution) => Math.max(tailRatio(fault), CLEAR_TAIL_RATIO);
  const ratioAnywhere = (fault: Distribution) =>
    Math.max(...(byLevel.get(faultLevelKey(fault)) ?? []).map(tailRatio));
  const groups = groupBy(all, (fault) => `${systemKey(fault)}\n${roleOf(fault)}`);
  return [...groups.values()].flatMap((group) => {
    const ranked = group
      .filter(hasCurve)
      .sort((a, b) => ratioHere(b) - ratioHere(a) || ratioAnywhere(b) - ratioAnywhere(a));
    const settings = [...groupBy(ranked, formatFaultVariant).values()]
      .slice(0, MAX_FAULTS)
      .map(([worst]) => worst?.setting);
    return group.filter((fault) => settings.includes(fault.setting) || hasFailed(fault));
  });
}

function inOrder(all: readonly Distribution[], names: readonly string[] = []): Distribution[] {
  const named = names.map((name) => faultsNamed(all, name));
  const place = (fault: Distribution) => named.findIndex((faults) => faults.includes(fault));
  return all.toSorted(
    (a, b) =>
      place(a) - place(b) ||
      naturalOrder(formatFaultVariant(a), formatFaultVariant(b)) ||
      (a.severity ?? 0) - (b.severity ?? 0),
  );
}

function noCurveError(all: readonly Distribution[], { faults = [], kind }: Choices): UnmetChoice {
  const names = new Set(
    all.filter((fault) => fault.baseline && hasCurve(fault)).map((fault) => allNames(fault)[0]),
  );
  return new UnmetChoice(
    `no latency distribution for ${joinWithCommas(...faults, kind) || 'reads'}. There are: ${[...names].join('; ')}`,
  );
}
