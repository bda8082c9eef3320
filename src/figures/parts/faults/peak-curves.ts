// Load curves whose loads differ from the baseline's. Each system has a panel, whose legend compares the peaks.

import { groupBy } from '../../../common/group.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { formatRatio, formatRatioValue } from '../../../format/ratio.js';
import { bySystem } from '../../../results/derived/systems.js';
import type { PeakComparison } from '../../../results/performance/peaks.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { asksForBars, relabel } from '../choices.js';
import type { Curve, CurvePanel } from '../curve-panel.js';
import { chunks } from '../layout/layout.js';
import { type LoadSeries, loadPanels, variantOf, withDistinctLabels } from '../load/panels.js';
import { amountText, THROUGHPUT } from '../statistic.js';
import { MAX_CURVES } from '../styles.js';
import { NO_FAULT_NAMES, systemLabel } from '../text/names.js';
import type { FaultPlot } from './choice.js';
import { finalLabeller } from './labels.js';

interface PeakPanel {
  heading: string;
  /** The baseline comes first. A fault has the same style in every panel. */
  series: (LoadSeries & { style: number })[];
}

export const faultCurves = (plot: FaultPlot): LoadSeries[] =>
  peakPanels(plot).flatMap(({ series }) => series);

/** Latency is plotted against throughput if every point has one. Otherwise, the x axis is the load. */
export function loadCurvePanels(plot: FaultPlot): CurvePanel[] {
  const { statistic, choices } = plot;
  return peakPanels(plot).flatMap(({ heading, series }) => {
    const styleOf = (label: string) => series.find((curve) => curve.label === label)?.style ?? 0;
    const hasThroughput = series.every(({ points }) => points.every(({ means }) => means.throughput_per_s));
    const xAxis = statistic !== THROUGHPUT && hasThroughput ? THROUGHPUT : 'load';
    return loadPanels(series, xAxis, statistic, choices, styleOf).map((panel) => ({
      ...panel,
      heading,
      hasLegend: true,
      curves: panel.curves.map(withoutLoads),
    }));
  });
}

/** A load beside a point would be taken for its peak. */
function withoutLoads(curve: Curve): Curve {
  return { ...curve, points: curve.points.map((point) => ({ ...point, text: '' })) };
}

function peakPanels(plot: FaultPlot): PeakPanel[] {
  const { means, statistic, choices } = plot;
  if (asksForBars(choices)) return [];
  const drawable = (points: readonly ConfigurationSummary[]) =>
    points.filter((point) => point.means[statistic]);
  const comparisons = (plot.peaks ?? [])
    .filter(({ points }) => drawable(points).filter((point) => means.includes(point)).length > 1)
    .sort(
      (a, b) => a.peak.systemNumber - b.peak.systemNumber || means.indexOf(a.peak) - means.indexOf(b.peak),
    );
  const labelOf = finalLabeller(plot);
  const nameOf = ({ peak }: PeakComparison) => labelOf(peak);
  const names = [...new Set(comparisons.map(nameOf))];

  const byBaseline = [...groupBy(comparisons, ({ baselinePoints }) => baselinePoints).values()];
  return byBaseline
    .flatMap((all) => chunks(all, MAX_CURVES - 1))
    .flatMap((group) => {
      const [first] = group;
      if (!first) return [];
      const { peak, baselinePeak, baselinePoints } = first;
      const heading = joinWithCommas(
        bySystem(means).length > 1 && systemLabel(peak, means, choices),
        variantOf(peak),
        peak.kind !== 'request' && `${peak.kind}s`,
      );
      const baselineLabel = `${relabel(choices, ...NO_FAULT_NAMES)}: ${peakText(baselinePeak, first)}`;
      const faults = group.map((comparison) => ({
        label: `${nameOf(comparison)}: ${joinWithCommas(peakText(comparison.peak, comparison), ratioText(comparison))}`,
        points: drawable(comparison.points),
        style: 1 + names.indexOf(nameOf(comparison)),
      }));
      return {
        heading,
        series: [
          { label: baselineLabel, points: drawable(baselinePoints), style: 0 },
          ...withDistinctLabels(faults),
        ],
      };
    });
}

function peakText(peak: ConfigurationSummary, { unsaturated }: PeakComparison): string {
  const throughput = amountText(THROUGHPUT, peak.means.throughput_per_s?.value ?? 0);
  return unsaturated.flat().includes(peak) ? `not saturated at ${throughput}` : `peak ${throughput}`;
}

/** If one curve is not saturated, the ratio is a bound. If neither is, it only compares the offered loads. */
function ratioText({ ratio, points, unsaturated }: PeakComparison): string {
  if (unsaturated.length === 0) return formatRatio(ratio, '%');
  if (unsaturated.length > 1) return '';
  return `${unsaturated.includes(points) ? 'at least' : 'at most'} ${formatRatioValue(ratio, '%')}`;
}

/** For a caption. Empty if the plot compares no peaks. */
export function peaksSentence(plot: FaultPlot): string {
  const parts = peakPanels(plot).map(({ heading, series }) =>
    [heading, series.map(({ label }) => label).join('; ')].filter(Boolean).join('. '),
  );
  return parts.length > 0
    ? `Percentages are of the peak throughput without a fault. ${parts.join('. ')}.`
    : '';
}
