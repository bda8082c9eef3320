import { commaList } from '../answers/words.js';
import { capitalize } from '../common/capitalize.js';
import { formerLabels } from '../compat/figure-labels.js';
import { loadOf } from '../results/performance/load-curve.js';
import { type BarCell, barTable } from './parts/bar-table.js';
import { type CaptionParts, captionsFrom, methodSentences } from './parts/captions.js';
import { CHOICE_NAMES, choicesIn, labelFor, type Names, type Offer, relabel } from './parts/choices.js';
import { curvePanel } from './parts/curve-panel.js';
import { barAxis } from './parts/fault-rows.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { kindsIn } from './parts/kinds.js';
import { contentWidth, type Strip, stackSpec } from './parts/layout.js';
import { loadText } from './parts/load-panels.js';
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
} from './parts/load-plot.js';
import { NO_FAULT_NAMES, systemNames } from './parts/names.js';
import { absenceText, amountText, axisNames, metricWords, statisticWords } from './parts/statistic.js';

export default figure<LoadPlot>({
  name: 'baseline',
  order: 2,
  title: 'Throughput and latency without a fault',
  question: 'What are the throughput and latency at each load, without a fault?',
  query: (data, options) => loadPlot(data, choicesIn(options)),
  namesDatabase: true,
  spec: (plot, widthPx = COLUMN_PX) => {
    const width = contentWidth(widthPx);
    const curves = baselinePanels(plot).map((panel) => curvePanel({ ...panel, marginPx: 30 }, width));
    const strips = [...curves, ...systemBars(plot, width)];
    return stackSpec(strips, relabel(plot.choices, ...headingNames(plot)), caption(plot), widthPx);
  },
  tables: loadCsv,
  offer: baselineOffer,
  ...captionsFrom(caption),
});

function subjectOf(plot: LoadPlot): string {
  const names = statisticsOf(plot).map(statisticWords);
  if (!hasSeveralLoads(plot)) return names.join(' and ');
  return ['load', ...names].slice(-2).reverse().join(' against ');
}

function headingNames(plot: LoadPlot): Names {
  const former = ['workers', 'load (% of capacity)', 'load (requests/s)'].map(
    (load) => `No fault: latency against throughput, by ${load}`,
  );
  return [`${relabel(plot.choices, ...NO_FAULT_NAMES)}: ${subjectOf(plot)}`, ...former];
}

function caption(plot: LoadPlot): CaptionParts {
  const { curves, choices, leftOut } = plot;
  const isThinned = baselinePanels(plot).some((panel) =>
    panel.curves.some(({ points }) => points.some((point) => point.hidesErrorBars)),
  );
  const ownHeading = choices.withoutTitle && labelFor(choices, headingNames(plot));
  return {
    subject: `${ownHeading || `${capitalize(subjectOf(plot))} without a fault`}.`,
    method: methodSentences(curves.flat(), choices, isThinned ? ' at selected loads' : ''),
    findings: [plateauSentence(plot)],
    notes: loadNotes(plot),
    details: leftOut.length > 0 ? [`Not drawn: ${leftOut.join('; ')}.`] : [],
    choices,
  };
}

/** Systems that were measured at one load get a bar each. */
function systemBars(plot: LoadPlot, width: number): Strip[] {
  const all = plot.curves.flat();
  const statistics = statisticsOf(plot);
  const loadsDiffer = new Set(all.map(loadOf)).size > 1;
  return kindsIn(all)
    .filter((kind) => !hasCurve(plot, kind))
    .flatMap((kind) => {
      const rows = seriesOf(plot).flatMap(({ label, points }) =>
        points
          .filter((mean) => mean.kind === kind)
          .map((mean) => ({
            label: commaList(label, loadsDiffer && loadOf(mean) > 0 && loadText(mean)),
            cells: statistics.map((statistic): BarCell => {
              const bar = mean.means[statistic];
              return bar
                ? { bar, text: amountText(statistic, bar.value) }
                : { text: absenceText(mean, statistic) };
            }),
          })),
      );
      const columns = statistics.map((statistic, i) => ({
        title: capitalize(metricWords(statistic, kind)),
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
      headingNames(plot),
      ...axes,
      ['', ...formerLabels()],
    ],
  };
}
