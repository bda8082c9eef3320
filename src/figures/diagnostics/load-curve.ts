import { capitalize } from '../../common/capitalize.js';
import { configurationLabel } from '../../format/labels.js';
import { MissingData } from '../../results/core/query.js';
import { textChoicesIn } from '../parts/choices.js';
import { curvePanel } from '../parts/curve-panel.js';
import { COLUMN_PX, figure } from '../parts/figure.js';
import { beside, chunks, contentWidth, GAP_PX, type Strip, stackSpec } from '../parts/layout/layout.js';
import { legend } from '../parts/layout/legend.js';
import { warningLines } from '../parts/layout/warning-lines.js';
import { loadNumbers } from '../parts/load/numbers.js';
import { type LoadSeries, loadPanels, seriesNumbers } from '../parts/load/panels.js';
import {
  hasSeveralLoads,
  type LoadPlot,
  loadCsv,
  loadNotes,
  loadPlot,
  plateauSentence,
  seriesOf,
  statisticsOf,
} from '../parts/load/plot.js';
import { formatStatistic } from '../parts/statistic.js';
import { MAX_CURVES, seriesStyle } from '../parts/styles.js';
import { type CaptionParts, captionsFrom, failedRequests, methodSentences } from '../parts/text/captions.js';

export default figure<LoadPlot>({
  name: 'load-curve',
  order: 12,
  title: 'Throughput and latency by load',
  question: 'At which load does throughput stop growing, and latency start to rise?',
  namesDatabase: true,
  query: async (data, options) => {
    const plot = await loadPlot(data, textChoicesIn(options), 'mean_ms');
    if (!hasSeveralLoads(plot)) throw new MissingData('fewer than two loads without a fault');
    return plot;
  },
  spec: (plot, widthPx = COLUMN_PX) => {
    const width = contentWidth(widthPx);
    const strips = [
      ...chunks(seriesOf(plot), MAX_CURVES).flatMap((series) => gridOf(plot, series, width)),
      ...warningLines([...(plot.failed ?? []), ...plot.curves.flat()], width),
    ];
    return stackSpec(strips, '', caption(plot), widthPx);
  },
  numbers: loadNumbers,
  tables: loadCsv,
  ...captionsFrom(caption),
});

/** A column for each statistic, a row for each operation type, and one legend. */
function gridOf(plot: LoadPlot, series: readonly LoadSeries[], width: number): Strip[] {
  const styleOf = seriesNumbers(seriesOf(plot));
  const columns = statisticsOf(plot).map((statistic) => loadPanels(series, 'load', statistic, {}, styleOf));
  const panelPx = (width + GAP_PX) / columns.length - GAP_PX;
  const labels = [...new Set(series.map(({ label }) => label))];
  const sharesLegend = labels.length > 1 && labels.length === series.length;
  const length = Math.max(...columns.map((panels) => panels.length));
  const rows = Array.from({ length }, (_, row) => {
    const strips = columns
      .flatMap((panels) => panels[row] ?? [])
      .map((panel) =>
        curvePanel({ ...panel, height: 90, marginPx: 40, isUnlabelled: sharesLegend }, panelPx),
      );
    return beside(...strips);
  });
  const entries = labels.map((label) => {
    const { colour, shape } = seriesStyle(styleOf(label));
    return { label, style: { color: colour, shape } };
  });
  return sharesLegend ? [...rows, legend(entries, width)] : rows;
}

function caption(plot: LoadPlot): CaptionParts {
  return {
    subject: `${capitalize(statisticsOf(plot).map(formatStatistic).join(' and '))} against load, without a fault.`,
    method: methodSentences(plot.curves.flat(), plot.choices),
    failures: failedRequests(plot.curves.flat(), configurationLabel),
    findings: [plateauSentence(plot)],
    notes: loadNotes(plot),
    choices: plot.choices,
  };
}
