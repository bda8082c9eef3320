// Reduces each fault to one of its loads, so that a plot of a role fits on a page. `load-curve` has the others.

import { groupBy } from '../../../common/group.js';
import { faultOf } from '../../../results/findings/subjects.js';
import { failedFraction, MAX_UNREPORTED_FAILURES, slowdownOf } from '../../../results/performance/harm.js';
import { formsCurve, groupByCurve, loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { loadText } from '../load/panels.js';
import type { FaultPlot } from './choice.js';
import { hasFailedRuns, sharedLoadKey } from './most-harmful.js';
import { faultCurves } from './peak-curves.js';

/** A further load is drawn if the fault costs this many times more there. */
const CLEAR_FACTOR = 2;
/** Less is enough for the worst of all bars, which the opening names, and for a fault that would look harmless. */
const NOTABLE_FACTOR = 1.25;
const HARMLESS_FACTOR = 1.1;

/** Keeps the load that most faults have, or else the highest, as `overview` does. A load with far more harm stays too. */
export function atOneLoad<Plot extends FaultPlot>(plot: Plot): Plot {
  const countByLoad = groupBy(plot.inDataset?.filter(({ baseline }) => baseline) ?? [], sharedLoadKey);
  const countAt = (summary: ConfigurationSummary) => countByLoad.get(sharedLoadKey(summary))?.length ?? 0;
  const onPeakCurves = new Set(faultCurves(plot).flatMap(({ points }) => points));
  const harmOf = (summary: ConfigurationSummary) => slowdownOf([summary], plot.statistic);

  const sweeps = groupByCurve(plot.means.filter((mean) => loadOf(mean) > 0 && !onPeakCurves.has(mean)));
  const otherLoads = sweeps.filter(formsCurve).flatMap((sweep) => {
    const [usual, ...others] = sweep.toSorted(
      (a, b) => Number(!a.baseline) - Number(!b.baseline) || countAt(b) - countAt(a) || loadOf(b) - loadOf(a),
    );
    if (!usual) return [];
    const worstBy = (measure: (summary: ConfigurationSummary) => number, least: number) =>
      others.toSorted((a, b) => measure(b) - measure(a)).find((other) => measure(other) > least);
    const kept = [
      harmOf(usual) > HARMLESS_FACTOR
        ? worstBy(harmOf, CLEAR_FACTOR * harmOf(usual))
        : worstBy(harmOf, NOTABLE_FACTOR * Math.max(1, harmOf(usual))),
      worstBy(failedFraction, Math.max(MAX_UNREPORTED_FAILURES, CLEAR_FACTOR * failedFraction(usual))),
    ];
    return others.filter((other) => !kept.includes(other) && !hasFailedRuns(other));
  });
  const hidden = new Set(otherLoads);
  const [worst, worstDrawn] = [plot.means, plot.means.filter((mean) => !hidden.has(mean))].map(
    (means) => means.toSorted((a, b) => harmOf(b) - harmOf(a))[0],
  );
  if (worst && worstDrawn && harmOf(worst) > NOTABLE_FACTOR * Math.max(1, harmOf(worstDrawn)))
    for (const other of otherLoads)
      if (faultOf(other) === faultOf(worst) && loadOf(other) === loadOf(worst)) hidden.delete(other);
  return { ...plot, means: plot.means.filter((mean) => !hidden.has(mean)), otherLoads: [...hidden] };
}

/** Returns `At 32 workers. The figure load-curve has the other loads.` */
export function oneLoadSentence({ means }: FaultPlot): string {
  const [load, second] = new Set(means.filter((mean) => loadOf(mean) > 0).map(loadText));
  return `${second ? 'Only some loads are drawn' : `At ${load}`}. The figure load-curve has the other loads.`;
}
