import { capitalize } from '../common/capitalize.js';
import { formerLabels } from '../compat/figure-labels.js';
import { formatRowWarnings } from '../format/failed-runs.js';
import { joinWithCommas } from '../format/phrases.js';
import { loadOf } from '../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { type BarCell, barTable } from './parts/bar-table.js';
import { CHOICE_NAMES, choicesIn, labelFor, type Names, type Offer, relabel } from './parts/choices.js';
import { curvePanel } from './parts/curve-panel.js';
import { barAxis } from './parts/faults/rows.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { contentWidth, type Strip, stackSpec } from './parts/layout/layout.js';
import { warningLines } from './parts/layout/warning-lines.js';
import { levelGrid } from './parts/levels/grid.js';
import { loadNumbers } from './parts/load/numbers.js';
import { loadText } from './parts/load/panels.js';
import {
  type ParameterSweep,
  parameterRows,
  parameterSweep,
  sweepNames,
} from './parts/load/parameter-rows.js';
import {
  baselinePanels,
  hasCurve,
  hasSeveralLoads,
  type LoadPlot,
  loadCsv,
  loadNotes,
  loadPlot,
  plateauSentence,
  seriesOf,
  statisticsOf,
} from './parts/load/plot.js';
import { absenceText, amountText, axisNames, formatMetric, formatStatistic } from './parts/statistic.js';
import { type CaptionParts, captionsFrom, methodSentences } from './parts/text/captions.js';
import { NO_FAULT_NAMES, systemNames } from './parts/text/names.js';
import { kindsIn } from './parts/text/operation-types.js';

/** With so few trials, and a margin of error above this fraction of a mean, the trials say more than error bars. */
const FEW_TRIALS = 4;
const WIDE_MARGIN = 0.3;

export default figure<LoadPlot>({
  name: 'baseline',
  order: 2,
  title: 'Throughput and latency without a fault',
  question: 'What are the throughput and latency at each load, without a fault?',
  query: (data, options) => loadPlot(data, choicesIn(options)),
  namesDatabase: true,
  spec: (plot, widthPx = COLUMN_PX) => {
    const strips = baselineStrips(plot, contentWidth(widthPx));
    return stackSpec(strips, relabel(plot.choices, ...headingNames(plot)), caption(plot), widthPx);
  },
  numbers: loadNumbers,
  tables: loadCsv,
  offer: baselineOffer,
  ...captionsFrom(caption),
});

function baselineStrips(plot: LoadPlot, width: number): Strip[] {
  const sweep = sweepOf(plot);
  const isLeft = (mean: ConfigurationSummary) => !sweep?.points.some((point) => point.mean === mean);
  const onLoadCurves = plot.curves.flat().filter(({ kind }) => hasCurve(plot, kind));
  const bars = plot.curves.flat().filter((mean) => isLeft(mean) && !onLoadCurves.includes(mean));
  return [
    ...baselinePanels(plot, showsTrials(plot)).map((panel) => curvePanel({ ...panel, marginPx: 30 }, width)),
    ...(sweep ? levelGrid(parameterRows(sweep, statisticsOf(plot), plot.choices), width) : []),
    ...systemBars(plot, bars, width),
    ...warningLines([...(plot.failed ?? []).filter(isLeft), ...onLoadCurves], width),
  ];
}

/** At a constant load, a numeric parameter takes the x axis, unless an option refers to the bars. */
function sweepOf(plot: LoadPlot): ParameterSweep | undefined {
  const { curves, choices, failed = [] } = plot;
  if (hasSeveralLoads(plot) || choices.xRange) return undefined;
  const rowLabels = seriesOf({ ...plot, choices: {} }).map(({ label }) => label);
  return labelFor(choices, rowLabels) ? undefined : parameterSweep([...curves.flat(), ...failed], choices);
}

function showsTrials(plot: LoadPlot): boolean {
  const all = plot.curves.flat();
  const estimates = all.flatMap(({ means }) =>
    statisticsOf(plot).flatMap((statistic) => means[statistic] ?? []),
  );
  const isVague = estimates.some(
    ({ value, high, trials }) => trials <= FEW_TRIALS && (high ?? 0) > (1 + WIDE_MARGIN) * value,
  );
  return isVague && kindsIn(all).every((kind) => hasCurve(plot, kind));
}

const quantitiesOf = (plot: LoadPlot): string => statisticsOf(plot).map(formatStatistic).join(' and ');

function subjectOf(plot: LoadPlot): string {
  const names = statisticsOf(plot).map(formatStatistic);
  const sweep = sweepOf(plot);
  if (sweep) return `${quantitiesOf(plot)} against ${relabel(plot.choices, sweep.title)}`;
  if (!hasSeveralLoads(plot)) return quantitiesOf(plot);
  return ['load', ...names].slice(-2).reverse().join(' against ');
}

function headingNames(plot: LoadPlot): Names {
  const former = ['workers', 'load (% of capacity)', 'load (requests/s)'].map(
    (load) => `No fault: latency against throughput, by ${load}`,
  );
  const subject = hasSeveralLoads(plot) ? subjectOf(plot) : quantitiesOf(plot);
  return [`${relabel(plot.choices, ...NO_FAULT_NAMES)}: ${subject}`, ...former];
}

function caption(plot: LoadPlot): CaptionParts {
  const { choices, leftOut } = plot;
  const ownHeading = choices.withoutTitle && labelFor(choices, headingNames(plot));
  return {
    subject: `${ownHeading || `${capitalize(subjectOf(plot))} without a fault`}.`,
    method: methodOf(plot),
    findings: [plateauSentence(plot)],
    notes: loadNotes(plot),
    details: leftOut.length > 0 ? [`Not drawn: ${leftOut.join('; ')}.`] : [],
    choices,
  };
}

function methodOf(plot: LoadPlot): CaptionParts['method'] {
  const isThinned = baselinePanels(plot).some((panel) =>
    panel.curves.some(({ points }) => points.some((point) => point.hidesErrorBars)),
  );
  const scope = isThinned ? ' at selected loads' : '';
  const method = methodSentences(plot.curves.flat(), plot.choices, scope);
  if (!showsTrials(plot)) return method;
  const withDots = (line: string) => line.replace(', 95% CIs', ' (small dots)');
  return {
    full: method.full.replace(/; error bars: .*/, `${scope}; small dots: all single trials.`),
    brief: withDots(method.brief),
    shorter: method.shorter?.map(withDots),
  };
}

/** Systems that were measured at one load get a bar each. */
function systemBars(plot: LoadPlot, all: readonly ConfigurationSummary[], width: number): Strip[] {
  const statistics = statisticsOf(plot);
  const loadsDiffer = new Set(all.map(loadOf)).size > 1;
  return kindsIn(all).flatMap((kind) => {
    const rows = seriesOf(plot).flatMap(({ label, points }) =>
      points
        .filter((mean) => mean.kind === kind && all.includes(mean))
        .map((mean) => ({
          label: joinWithCommas(label, loadsDiffer && loadOf(mean) > 0 && loadText(mean)),
          cells: statistics.map((statistic): BarCell => {
            const bar = mean.means[statistic];
            return bar
              ? { bar, text: joinWithCommas(amountText(statistic, bar.value), formatRowWarnings(mean)) }
              : { text: absenceText(mean, statistic) };
          }),
        })),
    );
    const columns = statistics.map((statistic, i) => ({
      title: capitalize(formatMetric(statistic, kind)),
      axis: barAxis(
        rows.flatMap(({ cells }) => cells[i] ?? []),
        { statistic, kind, isRelative: false },
        plot.choices,
      ),
    }));
    return barTable(columns, rows, width);
  });
}

export function baselineOffer(plot: LoadPlot): Offer {
  const points = plot.curves.flat();
  const axes = kindsIn(points).flatMap((kind) =>
    statisticsOf(plot).map((statistic) => axisNames(statistic, kind)),
  );
  const curves = seriesOf({ ...plot, choices: {} }).map(({ label }): Names => [label]);
  return {
    options: CHOICE_NAMES.filter((name) => name !== 'faults' && name !== 'shares'),
    faults: [],
    labels: [
      NO_FAULT_NAMES,
      ...points.map(systemNames(points)),
      ...curves,
      ...sweepNames(sweepOf(plot)),
      headingNames(plot),
      ...axes,
      ['', ...formerLabels()],
    ],
  };
}
