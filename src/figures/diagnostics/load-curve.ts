import { capitalize } from '../../common/capitalize.js';
import { configurationLabel } from '../../format/labels.js';
import { joinWithCommas } from '../../format/phrases.js';
import { MissingData, type Queryable } from '../../results/core/query.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { type Choices, choicesIn, type Offer, relabel, textChoicesIn } from '../parts/choices.js';
import { curvePanel } from '../parts/curve-panel.js';
import { chooseFaults, faultsOf } from '../parts/faults/choice.js';
import { COLUMN_PX, type FigureOptions, figure } from '../parts/figure.js';
import { beside, chunks, contentWidth, GAP_PX, type Strip, stackSpec } from '../parts/layout/layout.js';
import { legend } from '../parts/layout/legend.js';
import { warningLines } from '../parts/layout/warning-lines.js';
import { type FaultSweep, faultSweeps } from '../parts/load/fault-sweeps.js';
import { loadNumbers } from '../parts/load/numbers.js';
import { loadPanels, seriesNumbers } from '../parts/load/panels.js';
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
import { type DrawnStatistic, formatStatistic, statisticsFor } from '../parts/statistic.js';
import { MAX_CURVES, seriesStyle } from '../parts/styles.js';
import { type CaptionParts, captionsFrom, failedRequests, methodSentences } from '../parts/text/captions.js';
import { allNames, NO_FAULT_NAMES } from '../parts/text/names.js';

interface CurvePlot extends LoadPlot {
  sweeps: FaultSweep[];
}

export default figure<CurvePlot>({
  name: 'load-curve',
  order: 12,
  title: 'Throughput and latency by load',
  question: 'At which load does throughput stop growing, and latency start to rise?',
  namesDatabase: true,
  query,
  spec: (plot, widthPx = COLUMN_PX) => {
    const width = contentWidth(widthPx);
    const noFault = plot.sweeps.length > 0 ? relabel(plot.choices, ...NO_FAULT_NAMES) : '';
    const baseline = { heading: noFault, series: seriesOf(plot) };
    const all = [baseline, ...plot.sweeps].filter(({ series }) => series.length > 0);
    const numberOf = seriesNumbers(
      all.flatMap(({ series }) => series).filter(({ label }) => label !== noFault || !label),
    );
    const styleOf = (label: string) => (noFault && label === noFault ? numberOf('') : numberOf(label));
    const grids = all.flatMap(({ heading, series }) =>
      chunks(series, MAX_CURVES).flatMap((some) => gridOf({ heading, series: some }, plot, styleOf, width)),
    );
    const warnings = warningLines([...(plot.failed ?? []), ...pointsOf(plot)], width);
    return stackSpec([...grids, ...warnings], '', caption(plot), widthPx);
  },
  numbers: (plot) => (plot.curves.length > 0 ? loadNumbers(plot) : undefined),
  tables: (plot) => loadCsv(plot, faultPoints(plot)),
  offer,
  ...captionsFrom(caption),
});

/** Throughput and latency stand side by side, so there is no `yRange`. */
const SWEEP_CHOICES = ['faults', 'kind', 'statistic', 'scale', 'xRange'] as const;

function offer(plot: CurvePlot): Offer {
  const options = plot.sweeps.length > 0 ? SWEEP_CHOICES : [];
  return { options, faults: faultPoints(plot).map(allNames), labels: [] };
}

async function query(data: Queryable, options: FigureOptions): Promise<CurvePlot> {
  const faults = await faultsOf(data);
  const given = choicesIn(options);
  const sweeps = faultSweeps(chooseFaults(faults, given).means, given);
  const choices: Choices = sweeps.length > 0 ? given : textChoicesIn(options);
  if (hasSeveralLoads({ curves: await loadCurves(data) }))
    return { ...(await loadPlot(data, choices, choices.statistic ? undefined : 'mean_ms')), sweeps };
  if (sweeps.length === 0) throw new MissingData('fewer than two loads without a fault');
  const points = faultPoints({ sweeps });
  const latency = statisticsFor('latency', points, choices).find((name) =>
    points.some(({ means }) => means[name]),
  );
  return { curves: [], choices, latency: latency ?? 'mean_ms', leftOut: [], sweeps };
}

const faultPoints = ({ sweeps }: Pick<CurvePlot, 'sweeps'>): ConfigurationSummary[] =>
  sweeps
    .flatMap(({ series }) => series.flatMap(({ points }) => points))
    .filter(({ fault }) => fault !== NO_FAULT);
const pointsOf = (plot: CurvePlot): ConfigurationSummary[] => [...plot.curves.flat(), ...faultPoints(plot)];
const drawnStatistics = (plot: CurvePlot): DrawnStatistic[] =>
  statisticsOf({ ...plot, curves: [pointsOf(plot)] });

/** A column for each statistic, a row for each operation type, and one legend. */
function gridOf(
  { heading, series }: FaultSweep,
  plot: CurvePlot,
  styleOf: (label: string) => number,
  width: number,
): Strip[] {
  // a fault without its baseline in its panel is compared with that of another
  const lacksBaseline = ({ series: own }: FaultSweep) =>
    !own.some(({ points }) => points[0]?.fault === NO_FAULT);
  const elsewhere = plot.sweeps.some(lacksBaseline) ? pointsOf(plot) : [];
  const { scale, xRange } = plot.choices;
  const columns = drawnStatistics(plot).map((statistic) =>
    loadPanels(series, 'load', statistic, { scale, xRange }, styleOf, elsewhere),
  );
  const panelPx = (width + GAP_PX) / columns.length - GAP_PX;
  const labels = [...new Set(series.map(({ label }) => label))];
  const sharesLegend = labels.length > 1;
  const headingOf = (kind = '') => (heading ? joinWithCommas(heading, kind.toLowerCase()) : kind);
  const length = Math.max(...columns.map((panels) => panels.length));
  const rows = Array.from({ length }, (_, row) => {
    const strips = columns
      .flatMap((panels) => panels[row] ?? [])
      .map((panel) =>
        curvePanel(
          {
            ...panel,
            heading: headingOf(panel.heading),
            height: 90,
            marginPx: 40,
            isUnlabelled: sharesLegend,
          },
          panelPx,
        ),
      );
    return beside(...strips);
  });
  const entries = labels.map((label) => {
    const { colour, shape } = seriesStyle(styleOf(label));
    return { label, style: { color: colour, shape } };
  });
  return sharesLegend ? [...rows, legend(entries, width)] : rows;
}

function caption(plot: CurvePlot): CaptionParts {
  const scopes = [plot.curves.length > 0 && 'without a fault', plot.sweeps.length > 0 && 'with each fault'];
  const quantities = capitalize(drawnStatistics(plot).map(formatStatistic).join(' and '));
  return {
    subject: `${quantities} against load, ${scopes.filter(Boolean).join(' and ')}.`,
    method: methodSentences(pointsOf(plot), plot.choices),
    failures: failedRequests(pointsOf(plot), configurationLabel),
    findings: [plateauSentence(plot)],
    notes: loadNotes(plot),
    choices: plot.choices,
  };
}
