import { commaList } from '../answers/words.js';
import { capitalize } from '../common/capitalize.js';
import { MissingData, type Queryable } from '../results/core/query.js';
import { worstFirst } from '../results/derived/impacts.js';
import { bySystem } from '../results/derived/systems.js';
import { loadCurves } from '../results/performance/load-curve.js';
import { baselineOffer } from './baseline.js';
import { headingNames, noBarError } from './faults.js';
import { type CaptionParts, captionsFrom } from './parts/captions.js';
import { CHOICE_NAMES, choicesIn, type Names, relabel } from './parts/choices.js';
import { curvePanel } from './parts/curve-panel.js';
import { faultCaption } from './parts/fault-caption.js';
import {
  type ChosenFaults,
  chooseFaults,
  comparableStatistic,
  everyFault,
  faultsOf,
  mostSevere,
  ROLES,
  requireFewRows,
  roleOf,
} from './parts/fault-choice.js';
import { faultOffer, rowLabels } from './parts/fault-labels.js';
import { roleTable } from './parts/fault-plot.js';
import { COLUMN_PX, type FigureOptions, figure } from './parts/figure.js';
import { kindsIn } from './parts/kinds.js';
import { beside, contentWidth, GAP_PX, stackSpec, textPanel } from './parts/layout.js';
import { baselinePanels, hasSeveralLoads, type LoadPlot, loadPlot } from './parts/load-plot.js';
import { NO_FAULT_NAMES, systemLabel } from './parts/names.js';
import { type OutageTicks, outageStrip, outageTicks } from './parts/outage-strip.js';
import {
  metricWords,
  requireMeasured,
  type Statistic,
  statisticWords,
  THROUGHPUT,
} from './parts/statistic.js';
import type { Spec } from './render/spec.js';

interface Overview {
  faults: ChosenFaults;
  statistics: Statistic[];
  load: LoadPlot | undefined;
  /** Of the worst outage. */
  ticks: OutageTicks | undefined;
}

/** In a narrower picture, the lower panels stand below each other. */
const MIN_PAIR_PX = 500;
const PANEL_HEIGHT_PX = 110;
const HEADING = 'Performance with a fault, relative to no fault';

export default figure<Overview>({
  name: 'overview',
  order: 1,
  title: 'Throughput and latency, without a fault and with one on the leader or a follower',
  question: 'What does the cluster serve, and what do faults of the leader and of a follower cost?',
  query,
  namesDatabase: true,
  isWide: () => true,
  spec,
  offer: ({ faults, statistics, load }) => {
    const offer = faultOffer(chooseFaults(faults.available, faults.choices), statistics);
    const headings = ROLES.flatMap((role) =>
      statistics.flatMap((statistic) => headingNames({ statistic, choices: {} }, role)),
    );
    const titles = statistics.flatMap((statistic) =>
      kindsIn(faults.means).map((kind): Names => [capitalize(metricWords(statistic, kind))]),
    );
    return {
      options: CHOICE_NAMES.filter((name) => name !== 'xRange' && name !== 'yRange'),
      faults: offer.faults,
      labels: [
        ...offer.labels,
        [HEADING],
        ...titles,
        ...(load ? baselineOffer(load).labels : []),
        ['', ...headings],
      ],
    };
  },
  ...captionsFrom(caption),
});

async function query(data: Queryable, options: FigureOptions): Promise<Overview> {
  const { xRange: _x, yRange: _y, ...choices } = choicesIn(options);
  const all = await faultsOf(data);
  const hasCurve = hasSeveralLoads({ curves: await loadCurves(data) });
  const partCount = new Set(all.means.map(roleOf)).size + Number(hasCurve);
  if (partCount < 2 || !comparableStatistic(chooseFaults(all, {}), ['throughput', 'latency']))
    throw new MissingData(
      'fewer than two of: a load curve, a ratio for a fault on the leader, and one for a fault on a follower',
    );
  requireMeasured(all.means, choices);
  const faults = mostSevere(chooseFaults(all, choices));
  requireFewRows(faults);
  const statistics = (['throughput', 'latency'] as const).flatMap(
    (measure) => comparableStatistic(faults, [measure]) ?? [],
  );
  if (statistics.length === 0) throw noBarError(all, choices);
  const [outage] = faults.outages.toSorted(worstFirst);
  return {
    faults,
    statistics,
    load: hasCurve ? await loadPlot(data, choices) : undefined,
    ticks: outage && (await outageTicks(data, outage)),
  };
}

function caption({ faults, statistics, load, ticks }: Overview): CaptionParts {
  const below = [load && 'the baseline by load', ticks && 'an outage'].filter(Boolean).join(', and ');
  const subject = `${capitalize(statistics.map(statisticWords).join(' and '))} relative to no fault${below && `; below, ${below}`}.`;
  const parts = faultCaption(faults, statistics[0] ?? THROUGHPUT, subject, '');
  const isSelection = chooseFaults(faults.available, faults.choices).means.length > faults.means.length;
  return {
    ...parts,
    notes: [isSelection ? 'Most severe level of each fault, at one load.' : '', ...parts.notes],
  };
}

function spec(overview: Overview, widthPx = COLUMN_PX): Spec {
  const { faults, statistics, load, ticks } = overview;
  const width = contentWidth(widthPx);
  const { strips, labelPx } = roleTable(faults, statistics, width);
  const isPaired = width >= MIN_PAIR_PX;
  // the lower panels begin where columns of bars do
  const marginPx = isPaired ? labelPx + GAP_PX : 0;
  const panelPx = isPaired ? 2 * Math.floor((width - labelPx) / 4) - GAP_PX : width;
  const panels = load ? baselinePanels(load) : [];
  const heading = `${relabel(faults.choices, ...NO_FAULT_NAMES)}, by load`;
  const curves = panels
    .filter((panel) => panel.heading === panels[0]?.heading)
    .map((panel) =>
      curvePanel(
        { ...panel, heading, marginPx, height: PANEL_HEIGHT_PX },
        ticks ? marginPx + panelPx : width,
      ),
    );
  const [outage] = faults.outages.toSorted(worstFirst);
  if (ticks && outage) {
    const all = everyFault(faults);
    const title = commaList(
      `${rowLabels(faults)(outage)} on the leader`,
      bySystem(all).length > 1 && systemLabel(outage, all, faults.choices),
    );
    const partner = isPaired ? curves.pop() : undefined;
    const strip = outageStrip(ticks, title, partner ? panelPx : width, PANEL_HEIGHT_PX);
    curves.push(partner ? beside(partner, strip) : strip);
  }
  const gap = { panels: [textPanel([], width)], height: 1 };
  return stackSpec(
    [...strips, ...curves.flatMap((strip) => [gap, strip])],
    relabel(faults.choices, HEADING),
    caption(overview),
    widthPx,
  );
}
