// The faults that were measured at several loads, as `load-curve` shows them.

import { groupBy } from '../../../common/group.js';
import { faultLabel, joinWithCommas, labelOnRole, targetOf } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { formsCurve, groupByCurve, loadOf } from '../../../results/performance/load-curve.js';
import { roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { type Choices, relabel } from '../choices.js';
import { baselinesOf } from '../faults/choice.js';
import { NO_FAULT_NAMES, systemLabeller } from '../text/names.js';
import { type LoadSeries, variantOf, withDistinctLabels } from './panels.js';

export interface FaultSweep {
  heading: string;
  /** One for each system and variant, with all its operation types. */
  series: LoadSeries[];
}

export function faultSweeps(faults: readonly ConfigurationSummary[], choices: Choices): FaultSweep[] {
  const measured = faults.filter((summary) => isMeasured(summary) && loadOf(summary) > 0);
  const points = groupByCurve(measured).filter(formsCurve).flat();
  const hasSystems = bySystem(points).length > 1;
  const hasVariants = new Set(points.map(variantOf)).size > 1;
  const headingOf = (point: ConfigurationSummary) => {
    const label = relabel(choices, faultLabel(point));
    return roleOf(point) === 'control' ? label : labelOnRole(label, targetOf(point));
  };
  const systemOf = systemLabeller(points, choices);
  const labelOf = (point: ConfigurationSummary) =>
    joinWithCommas(hasSystems && systemOf(point), hasVariants && variantOf(point));
  return [...groupBy(points, headingOf)].map(([heading, own]) => {
    const curves = groupByCurve(bySystem(own).flat(), false);
    const series = curves.flatMap((curve) => (curve[0] ? { label: labelOf(curve[0]), points: curve } : []));
    // a single curve has room for its baseline
    const baselines = hasSystems || hasVariants || series.length > 1 ? [] : baselinesOf(own);
    if (baselines.length === 0) return { heading, series: withDistinctLabels(series) };
    const noFault = { label: relabel(choices, ...NO_FAULT_NAMES), points: baselines };
    return { heading, series: [noFault, { label: 'With the fault', points: own }] };
  });
}
