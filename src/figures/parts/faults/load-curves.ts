// Curves for the faults that were measured at several loads.

import { groupBy } from '../../../common/group.js';
import { faultLabel, joinWithCommas } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { formsCurve, groupByCurve, loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { asksForBars } from '../choices.js';
import type { Curve, CurvePanel } from '../curve-panel.js';
import { type LoadSeries, loadPanels, variantOf } from '../load/panels.js';
import { THROUGHPUT } from '../statistic.js';
import { MAX_CURVES } from '../styles.js';
import { systemLabel } from '../text/names.js';
import { type FaultPlot, withBaselines } from './choice.js';
import { finalLabel } from './labels.js';
import { peakPanels } from './peak-curves.js';

/** Returns a curve for each such fault, and one for its baseline. */
export function faultCurves(plot: FaultPlot): LoadSeries[] {
  return [...peakPanels(plot).flatMap(({ series }) => series), ...curvesAtEqualLoads(plot)];
}

function curvesAtEqualLoads(plot: FaultPlot): LoadSeries[] {
  if (asksForBars(plot.choices)) return [];
  const withPeaks = peakPanels(plot).flatMap(({ series }) => series.flatMap(({ points }) => points));
  const measured = plot.means.filter(
    (summary) => summary.means[plot.statistic] && loadOf(summary) > 0 && !withPeaks.includes(summary),
  );
  const faultPoints = groupByCurve(measured).filter(formsCurve).flat();
  const drawnPoints = withBaselines(faultPoints);
  const labelOf = curveLabeller(drawnPoints, plot);
  const faultOf = (point: ConfigurationSummary) => joinWithCommas(faultLabel(point), variantOf(point));
  const ofFaults = [...groupBy(drawnPoints, faultOf).values()];
  const curves = groupByCurve(ofFaults.flatMap((points) => bySystem(points).flat()));
  // with a panel for each fault, a colour can stand for a system
  const isSplit = bySystem(drawnPoints).length > 1 && new Set(drawnPoints.map(labelOf)).size > MAX_CURVES;
  return curves.flatMap((points) => {
    const [first] = points;
    return first ? { label: labelOf(first), panel: isSplit ? faultOf(first) : undefined, points } : [];
  });
}

export function loadCurvePanels(plot: FaultPlot): CurvePanel[] {
  const ofPeaks = peakPanels(plot).flatMap(({ heading, series }) => {
    const styleOf = (label: string) => series.find((curve) => curve.label === label)?.style ?? 0;
    return panelsOf(series, plot, styleOf).map((panel) => ({
      ...panel,
      heading,
      hasLegend: true,
      curves: panel.curves.map(withoutLoads),
    }));
  });
  return [...ofPeaks, ...panelsOf(curvesAtEqualLoads(plot), plot)];
}

/** A load beside a point would be taken for its peak. */
function withoutLoads(curve: Curve): Curve {
  return { ...curve, points: curve.points.map((point) => ({ ...point, text: '' })) };
}

/** Latency is plotted against throughput if every point has one. Otherwise, the x axis is the load. */
function panelsOf(
  curves: readonly LoadSeries[],
  plot: FaultPlot,
  styleOf?: (label: string) => number,
): CurvePanel[] {
  const { statistic, choices } = plot;
  const hasThroughput = curves.every(({ points }) => points.every(({ means }) => means.throughput_per_s));
  const xAxis = statistic !== THROUGHPUT && hasThroughput ? THROUGHPUT : 'load';
  return loadPanels(curves, xAxis, statistic, choices, styleOf);
}

/** A label names the system only if the plot has several, and the variant only if the curves differ in it. */
function curveLabeller(
  points: readonly ConfigurationSummary[],
  plot: FaultPlot,
): (point: ConfigurationSummary) => string {
  const all = [...points, ...plot.means];
  const systemsDiffer = bySystem(all).length > 1;
  const variantsDiffer = new Set(points.map(variantOf)).size > 1;
  return (point) =>
    joinWithCommas(
      systemsDiffer && systemLabel(point, all, plot.choices),
      finalLabel(point, faultLabel(point), plot),
      variantsDiffer && variantOf(point),
    );
}
