import { capitalize } from '../common/capitalize.js';
import { formatMeanTrials } from '../format/impact.js';
import { MissingData, type Queryable } from '../results/core/query.js';
import { loadCurves } from '../results/performance/load-curve.js';
import { ROLES, roleOf } from '../results/performance/order.js';
import { baselineOffer } from './baseline.js';
import { CHOICE_NAMES, choicesIn, type Names, relabel } from './parts/choices.js';
import { faultCaption } from './parts/faults/caption.js';
import {
  type ChosenFaults,
  chooseFaults,
  comparableStatistic,
  faultsOf,
  requireFewRows,
} from './parts/faults/choice.js';
import { faultOffer } from './parts/faults/labels.js';
import { mostHarmful } from './parts/faults/most-harmful.js';
import { faultNumbers } from './parts/faults/numbers.js';
import { noBarError } from './parts/faults/query.js';
import { roleTable } from './parts/faults/role-table.js';
import { headingNames } from './parts/faults/role-text.js';
import { COLUMN_PX, type FigureOptions, figure } from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import { hasSeveralLoads, type LoadPlot, loadPlot } from './parts/load/plot.js';
import { type Outage, overviewPanels, withOutageTexts, worstOutage } from './parts/overview-panels.js';
import {
  type DrawnStatistic,
  formatMetric,
  formatStatistic,
  isUnbounded,
  requireMeasured,
} from './parts/statistic.js';
import { type CaptionParts, captionsFrom } from './parts/text/captions.js';
import { formatSharedSetup } from './parts/text/names.js';
import { kindsIn } from './parts/text/operation-types.js';
import { timelineTitles } from './parts/timeline/panels.js';
import type { Spec } from './render/spec.js';

interface Overview {
  faults: ChosenFaults;
  statistics: DrawnStatistic[];
  load: LoadPlot | undefined;
  outage: Outage | undefined;
}

const HEADING = 'Performance with a fault, relative to no fault';

export default figure<Overview>({
  name: 'overview',
  order: 1,
  title: 'Throughput and latency, without a fault and with one on the leader or a follower',
  question: 'How fast is the cluster, and how do faults on the leader and on a follower affect it?',
  query,
  namesDatabase: true,
  isWide: () => true,
  spec,
  offer: ({ faults, statistics, load, outage }) => {
    // earlier releases drew the mean, so papers may have labels for it
    const named: DrawnStatistic[] = [...statistics, 'mean_ms'];
    const offer = faultOffer(chooseFaults(faults.available, faults.choices), named);
    const headings = ROLES.flatMap((role) =>
      named.flatMap((statistic) => headingNames({ statistic, choices: {} }, role)),
    );
    const titles = named.flatMap((statistic) =>
      kindsIn(faults.means).map((kind): Names => [capitalize(formatMetric(statistic, kind))]),
    );
    return {
      options: CHOICE_NAMES.filter((name) => name !== 'xRange' && name !== 'yRange'),
      faults: offer.faults,
      labels: [
        ...offer.labels,
        overviewHeading(faults),
        ...titles,
        ...(load ? baselineOffer(load).labels : []),
        ...(outage ? timelineTitles(outage.timeline) : []),
        ['', ...headings],
      ],
    };
  },
  numbers: ({ faults, statistics }) => faultNumbers(faults, statistics),
  ...captionsFrom(caption),
});

const overviewHeading = ({ means }: ChosenFaults): Names =>
  means.some(({ baseline }) => baseline) ? [HEADING] : ['Performance with a fault', HEADING];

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
  const chosen = chooseFaults(all, choices);
  const statistics = [comparableStatistic(chosen, ['throughput']), latencyStatistic(chosen)].flatMap(
    (statistic) => statistic ?? [],
  );
  if (statistics.length === 0) throw noBarError(all, choices);
  const faults = mostHarmful(chosen, statistics);
  requireFewRows(faults);
  return {
    faults,
    statistics,
    load: hasCurve ? await loadPlot(data, choices) : undefined,
    outage: await worstOutage(data, faults),
  };
}

/** In a closed loop, mean latency only inverts the throughput. So p99 is preferred, unless a row would lose its bar. */
function latencyStatistic(faults: ChosenFaults): DrawnStatistic | undefined {
  const usual = comparableStatistic(faults, ['latency']);
  if (!usual || faults.choices.statistic) return usual;
  const hasP99 = faults.means.every(
    (mean) => !mean.ratios[usual] || mean.ratios.p99_ms || isUnbounded(mean, 'p99_ms'),
  );
  const p99 = comparableStatistic({ ...faults, choices: { statistic: 'p99' } }, ['latency']);
  return (hasP99 && p99) || usual;
}

function caption(overview: Overview): CaptionParts {
  const { faults, statistics, load } = overview;
  const timeline = overview.outage?.timeline;
  const outage = faults.outages.length > 1 ? 'the worst outage' : 'the outage';
  const below = [load && 'the baseline by load', timeline && `the median trial of ${outage}`]
    .filter(Boolean)
    .join(', and ');
  const subject = `${capitalize(statistics.map(formatStatistic).join(' and '))} relative to no fault${below && `; below, ${below}`}.`;
  const parts = faultCaption(faults, statistics, subject, '');
  const isSelection = chooseFaults(faults.available, faults.choices).means.length > faults.means.length;
  const selection = isSelection ? 'Each fault is at its most harmful level.' : '';
  parts.details = [selection, ...(parts.details ?? []), outageLoad(overview)];
  return overview.outage ? withOutageTexts(parts, overview.outage) : parts;
}

function outageLoad({ faults, outage }: Overview): string {
  const drawn = outage?.timeline.rows.map(({ configuration }) => configuration);
  const load = drawn && formatSharedSetup(drawn, faults.choices).load;
  return load ? `Load in the outage: ${load}.` : '';
}

function spec(overview: Overview, widthPx = COLUMN_PX): Spec {
  const { faults, statistics, load, outage } = overview;
  const width = contentWidth(widthPx);
  // a single outage is named above its timeline, and needs no row
  const rows = outage && faults.outages.length === 1 ? [] : faults.outages;
  const inTable = {
    ...faults,
    outages: rows.map((row) => ({ ...row, text: row.text + formatMeanTrials([row]) })),
  };
  return stackSpec(
    [...roleTable(inTable, statistics, width), ...overviewPanels(load, outage, faults.choices, width)],
    relabel(faults.choices, ...overviewHeading(faults)),
    caption(overview),
    widthPx,
  );
}
