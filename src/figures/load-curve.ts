import { capitalize } from '../common/capitalize.js';
import { MissingData } from '../results/core/query.js';
import { type CaptionParts, captionsFrom, methodSentences } from './parts/captions.js';
import { curvePanel } from './parts/curve-panel.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { beside, contentWidth, GAP_PX, stackSpec } from './parts/layout.js';
import { loadPanels } from './parts/load-panels.js';
import {
  hasSeveralLoads,
  type LoadPlot,
  loadCsv,
  loadNotes,
  loadPlot,
  plateauSentence,
  seriesOf,
  statisticsOf,
} from './parts/load-plot.js';
import { statisticWords } from './parts/statistic.js';

export default figure<LoadPlot>({
  name: 'load-curve',
  order: 12,
  title: 'Throughput and latency by load',
  question: 'At which load does throughput stop growing, and waiting begin?',
  namesDatabase: true,
  query: async (data) => {
    const plot = await loadPlot(data, {}, 'mean_ms');
    if (!hasSeveralLoads(plot)) throw new MissingData('fewer than two loads without a fault');
    return plot;
  },
  spec: (plot, widthPx = COLUMN_PX) => {
    const columns = statisticsOf(plot).map((statistic) => loadPanels(seriesOf(plot), 'load', statistic, {}));
    const width = (contentWidth(widthPx) + GAP_PX) / columns.length - GAP_PX;
    const length = Math.max(...columns.map((panels) => panels.length));
    const strips = Array.from({ length }, (_, row) =>
      beside(
        ...columns
          .flatMap((panels) => panels[row] ?? [])
          .map((panel) => curvePanel({ ...panel, height: 90, marginPx: 40 }, width)),
      ),
    );
    return stackSpec(strips, '', caption(plot), widthPx);
  },
  tables: loadCsv,
  ...captionsFrom(caption),
});

function caption(plot: LoadPlot): CaptionParts {
  return {
    subject: `${capitalize(statisticsOf(plot).map(statisticWords).join(' and '))} against load, without a fault.`,
    method: methodSentences(plot.curves.flat(), {}),
    findings: [plateauSentence(plot)],
    notes: loadNotes(plot),
    choices: {},
  };
}
