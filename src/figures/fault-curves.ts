// The figure `fault-curves`: load curves with and without a fault, where their loads differ.

import { capitalize } from '../common/capitalize.js';
import { counted } from '../common/counted.js';
import { spreadsheetCsv } from '../common/csv.js';
import { groupBy } from '../common/group.js';
import { naturalOrder } from '../common/natural-order.js';
import { configurationLabel } from '../format/labels.js';
import { faultLabel, joinWithCommas, labelOnRole } from '../format/phrases.js';
import { formatRatio, formatRatioValue } from '../format/ratio.js';
import type { Estimate } from '../results/core/interval.js';
import { bySystem } from '../results/derived/systems.js';
import { failedFraction } from '../results/performance/harm.js';
import { loadOf } from '../results/performance/load-curve.js';
import { compareFaults } from '../results/performance/order.js';
import { type PeakComparison, peakComparisons } from '../results/performance/peaks.js';
import {
  type ConfigurationSummary,
  eachStatistic,
  isMeasured,
  relativeTo,
} from '../results/performance/summaries.js';
import { CHOICE_NAMES, choicesIn, relabel } from './parts/choices.js';
import { type Curve, type CurvePanel, curvePanel } from './parts/curve-panel.js';
import { chooseFaults, type FaultPlot, faultsOf } from './parts/faults/choice.js';
import { faultOffer, finalLabel } from './parts/faults/labels.js';
import { faultNumbers } from './parts/faults/numbers.js';
import {
  COLUMN_PX,
  type FigureOptions,
  figure,
  MissingData,
  type Queryable,
  type Spec,
} from './parts/figure.js';
import { contentWidth, paragraphs, stackSpec } from './parts/layout/layout.js';
import { warningLines } from './parts/layout/warning-lines.js';
import { errorBarScope, loadPanels, variantOf } from './parts/load/panels.js';
import { runIdsOf } from './parts/numbers/mean-table.js';
import type { FigureNumbers } from './parts/numbers/numbers.js';
import {
  amountText,
  formatStatistic,
  requireMeasured,
  statisticsFor,
  THROUGHPUT,
} from './parts/statistic.js';
import {
  type CaptionParts,
  captionsFrom,
  caveats,
  failedRequests,
  methodSentences,
} from './parts/text/captions.js';
import { NO_FAULT_NAMES, systemLabel } from './parts/text/names.js';

interface PeakPlot extends FaultPlot {
  comparisons: PeakComparison[];
  /** Of all curves. */
  points: ConfigurationSummary[];
}

export default figure<PeakPlot>({
  name: 'fault-curves',
  order: 0.5,
  title: 'Load curves with and without a fault',
  question: 'How much of the peak throughput is left under each fault?',
  namesDatabase: true,
  query,
  spec,
  numbers,
  tables,
  offer(plot) {
    const { faults, labels } = faultOffer(plot, [THROUGHPUT, plot.statistic]);
    const options = CHOICE_NAMES.filter((name) => name !== 'shares');
    return { options, faults, labels: [...labels, NO_FAULT_NAMES, [subjectOf(plot)]] };
  },
  ...captionsFrom(caption),
});

async function query(data: Queryable, options: FigureOptions): Promise<PeakPlot> {
  const faults = chooseFaults(await faultsOf(data), choicesIn(options));
  const comparisons = (await peakComparisons(data))
    .filter(({ peak }) => faults.means.includes(peak))
    .sort(
      ({ peak: a }, { peak: b }) =>
        a.systemNumber - b.systemNumber ||
        naturalOrder(variantOf(a), variantOf(b)) ||
        naturalOrder(a.kind, b.kind) ||
        compareFaults(a, b, faults.means),
    );
  if (comparisons.length === 0)
    throw new MissingData('no chosen fault has a load curve with loads of its own');

  const curves = comparisons.flatMap((comparison) => [comparison.baselinePoints, comparison.points]);
  const points = [...new Set(curves.flat())];
  requireMeasured(points, faults.choices);
  const latency = statisticsFor('latency', points, faults.choices).find((statistic) =>
    curves.every((curve) => curve.some(({ means }) => means[statistic])),
  );
  return { ...faults, comparisons, points, statistic: latency ?? THROUGHPUT };
}

function subjectOf({ statistic }: PeakPlot): string {
  const xAxis = statistic === THROUGHPUT ? 'load' : 'throughput';
  return `${capitalize(formatStatistic(statistic))} against ${xAxis}, with and without a fault`;
}

function spec(plot: PeakPlot, widthPx = COLUMN_PX): Spec {
  const width = contentWidth(widthPx);
  const failed = plot.inDataset?.filter((summary) => !isMeasured(summary)) ?? [];
  const strips = [
    ...panelsOf(plot).map((panel) => curvePanel({ ...panel, marginPx: 30 }, width)),
    ...warningLines([...failed, ...plot.points], width),
    ...paragraphs(omissions(plot), width),
  ];
  return stackSpec(strips, relabel(plot.choices, subjectOf(plot)), caption(plot), widthPx);
}

/** A panel for each curve without a fault. A fault has the same style in all of them. */
function panelsOf(plot: PeakPlot): CurvePanel[] {
  const { comparisons, statistic, choices } = plot;
  const faultNames = [...new Set(comparisons.map((comparison) => faultNameOf(comparison, plot)))];
  return [...groupBy(comparisons, ({ baselinePoints }) => baselinePoints).values()].flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const faults = group.map((comparison) => ({
      label: faultText(comparison, plot),
      points: comparison.points,
      style: 1 + faultNames.indexOf(faultNameOf(comparison, plot)),
    }));
    const series = [{ label: baselineText(first, plot), points: first.baselinePoints }, ...faults];
    const styleOf = (label: string) => faults.find((fault) => fault.label === label)?.style ?? 0;
    const panels = loadPanels(
      series,
      statistic === THROUGHPUT ? 'load' : THROUGHPUT,
      statistic,
      choices,
      styleOf,
    );
    return panels.map((panel) => ({
      ...panel,
      heading: headingOf(first, plot),
      curves: panel.curves.map(withoutLoads),
      hasLegend: true,
    }));
  });
}

/** A load beside a point would be taken for its peak. */
function withoutLoads(curve: Curve): Curve {
  return { ...curve, points: curve.points.map((point) => ({ ...point, text: '' })) };
}

function headingOf({ peak }: PeakComparison, { points, choices }: PeakPlot): string {
  return joinWithCommas(
    bySystem(points).length > 1 && systemLabel(peak, points, choices),
    variantOf(peak),
    peak.kind !== 'request' && `${peak.kind}s`,
  );
}

function faultNameOf({ peak }: PeakComparison, plot: PeakPlot): string {
  return labelOnRole(finalLabel(peak, faultLabel(peak), plot), peak.target_role);
}

function peakText(peak: ConfigurationSummary, { unsaturated }: PeakComparison): string {
  const throughput = amountText(THROUGHPUT, peak.means.throughput_per_s?.value ?? 0);
  return unsaturated.flat().includes(peak) ? `not saturated at ${throughput}` : `peak ${throughput}`;
}

function baselineText(comparison: PeakComparison, { choices }: PeakPlot): string {
  return `${relabel(choices, ...NO_FAULT_NAMES)}: ${peakText(comparison.baselinePeak, comparison)}`;
}

function faultText(comparison: PeakComparison, plot: PeakPlot): string {
  const peak = joinWithCommas(peakText(comparison.peak, comparison), ratioText(comparison));
  return `${faultNameOf(comparison, plot)}: ${peak}`;
}

/** If one curve is not saturated, the ratio is a bound. If neither is, it only compares the offered loads. */
function ratioText({ ratio, points, unsaturated, isSaturated }: PeakComparison): string {
  if (isSaturated) return formatRatio(ratio, '%');
  if (unsaturated.length > 1) return '';
  return `${unsaturated.includes(points) ? 'at least' : 'at most'} ${formatRatioValue(ratio, '%')}`;
}

function omissions({ means, points, statistic }: PeakPlot): string[] {
  const otherFaults = means.filter((summary) => isMeasured(summary) && !points.includes(summary));
  const withoutLatency = points.filter((point) => !point.means[statistic]);
  const parts = [
    withoutLatency.length > 0 &&
      `${counted(withoutLatency.length, 'point')} without a ${formatStatistic(statistic)}`,
    otherFaults.length > 0 && `${counted(otherFaults.length, 'other configuration')} with a fault`,
  ].filter(Boolean);
  return parts.length > 0 ? [`Not drawn: ${parts.join('; ')}.`] : [];
}

function saturationNotes({ comparisons }: PeakPlot): string[] {
  if (comparisons.every(({ isSaturated }) => isSaturated)) return [];
  return [
    'A curve that served its highest load in full is not saturated, so its peak is only a lower bound.',
  ];
}

function caption(plot: PeakPlot): CaptionParts {
  const { comparisons, points, statistic, choices } = plot;
  const findings = comparisons.map(
    (comparison) =>
      `${capitalize(joinWithCommas(headingOf(comparison, plot), faultText(comparison, plot)))}.`,
  );
  return {
    subject: `${subjectOf(plot)}. Percentages are of the peak throughput without a fault.`,
    method: methodSentences(points, choices, errorBarScope(panelsOf(plot))),
    findings,
    failures: failedRequests(points, configurationLabel),
    definitions: saturationNotes(plot),
    notes: caveats(points, configurationLabel, false, [THROUGHPUT, statistic]),
    details: omissions(plot),
    choices,
  };
}

/** Only the peaks of saturated curves have a ratio that a paper can quote. */
function numbers(plot: PeakPlot): FigureNumbers {
  const means = plot.comparisons.map(({ peak, baselinePeak, isSaturated }) => {
    const relative = relativeTo(peak, baselinePeak);
    return isSaturated ? relative : { ...relative, ratios: eachStatistic(() => null) };
  });
  const peaks = { means, outages: [] };
  const { table, values } = faultNumbers({ ...peaks, available: peaks, choices: plot.choices }, [THROUGHPUT]);
  const notes = [
    'Each row is the highest throughput of a load curve.',
    ...saturationNotes(plot),
    ...table.notes,
  ];
  return { table: { ...table, notes }, values, runIds: runIdsOf(plot.points) };
}

function tables({ comparisons, points, statistic }: PeakPlot): Record<string, string> {
  const rows = points.map((point) => {
    const comparison = comparisons.find(({ peak }) => peak === point);
    return {
      configuration: configurationLabel(point),
      kind: point.kind,
      load: loadOf(point),
      trials: point.rows.length,
      ...estimateColumns(THROUGHPUT, point.means.throughput_per_s),
      ...estimateColumns(statistic, point.means[statistic]),
      failed_fraction: failedFraction(point),
      ...estimateColumns('peak_ratio', comparison?.ratio),
      saturated: comparison?.isSaturated,
    };
  });
  return { csv: spreadsheetCsv(Object.keys(rows[0] ?? {}), rows) };
}

function estimateColumns(
  name: string,
  estimate?: Estimate | null,
): Record<string, number | null | undefined> {
  return { [name]: estimate?.value, [`${name}_ci_low`]: estimate?.low, [`${name}_ci_high`]: estimate?.high };
}
