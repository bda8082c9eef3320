import { systemAndLoadWords } from '../answers/labels.js';
import { type Baseline, peakWords, queryBaseline } from './baseline.js';
import { queryFaults, ROLE_FIGURES } from './faults.js';
import { baselinePart } from './parts/baseline-plot.js';
import { worstBarWords } from './parts/fault-caption.js';
import { faultPart, has2022, labelWidthPx, trialCounts } from './parts/fault-plot.js';
import { type FaultPlot, rowsOf } from './parts/fault-rows.js';
import { COLUMN_PX, figure, type Plot, type Spec } from './parts/figure.js';
import { PADDING_PX, partSpec, runsNote, setSpec } from './parts/five-plots.js';
import { isOf2022 } from './parts/load-plot.js';

interface Overview {
  baseline: Baseline;
  /** The leader's throughput and latency, and then a follower's. */
  faults: FaultPlot[];
}

/** In a narrower picture, all five stand below each other. */
const MIN_PAIR_PX = 520;
const PAIR_GAP_PX = 20;

export default figure<Overview>({
  name: 'overview',
  order: 1,
  title: 'Throughput and latency, without a fault and with one on the leader or a follower',
  question: 'What does the cluster serve, and what do faults of the leader and of a follower cost?',
  query: async (data, options) => {
    const baseline = await queryBaseline(data, options);
    const faults: FaultPlot[] = [];
    for (const one of ROLE_FIGURES) faults.push(await queryFaults(data, one, options));
    return { baseline, faults };
  },
  isWide: () => true,
  spec,
  caption: ({ baseline, faults: [leader, , follower] }) =>
    [peakWords(baseline), worstBarWords(leader!), worstBarWords(follower!), settingWords(leader!)]
      .join(' ')
      .trim(),
  short: ({ faults: [leader] }) => `${worstBarWords(leader!)} ${settingWords(leader!)}`.trim(),
});

const settingWords = (plot: FaultPlot) =>
  systemAndLoadWords(rowsOf(plot).flatMap((row) => row.configuration ?? []));

function spec({ baseline, faults }: Overview, widthPx = COLUMN_PX): Spec {
  const isPaired = widthPx >= MIN_PAIR_PX;
  const partPx = isPaired ? (widthPx + PADDING_PX - PAIR_GAP_PX) / 2 : widthPx;
  const labelPx = Math.max(...faults.map((one) => labelWidthPx(one, partPx)));
  // Vega lets all rows begin where the labels of the bars end
  const curve = baselinePart(
    baseline.curves,
    baseline.latency,
    widthPx - labelPx + (isPaired ? 24 : 0),
    true,
  );
  const parts = faults.map((one) => faultPart(one, partPx, labelPx));
  const plots = parts.map((one) => partSpec(one, partPx));
  const pairs = [plots.slice(0, 2), plots.slice(2)].map(
    (hconcat) => ({ spacing: PAIR_GAP_PX, hconcat }) as Plot,
  );
  const trials = [
    ...baseline.points.map(({ throughput }) => throughput.trials),
    ...faults.flatMap(trialCounts),
  ];
  const is2022Drawn = baseline.curves.some(isOf2022) || faults.some((one) => has2022(rowsOf(one)));
  const notes = [
    settingWords(faults[0]!),
    runsNote(trials, is2022Drawn),
    ...[curve, ...parts].flatMap((one) => one.notes),
  ].filter(Boolean);
  return setSpec([partSpec(curve, widthPx), ...(isPaired ? pairs : plots)], notes, widthPx);
}
