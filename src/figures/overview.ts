import { baselineDetails, peakWords, queryBaseline } from './baseline.js';
import { queryFaults, ROLE_FIGURES } from './faults.js';
import { baselineOffer, baselinePart } from './parts/baseline-plot.js';
import { faultDetails, settingWords, worstBarWords } from './parts/fault-caption.js';
import type { FaultPlot } from './parts/fault-choice.js';
import { faultOffer, faultPart, hasKindsSideBySide, isWidePlot, labelWidthPx } from './parts/fault-plot.js';
import { COLUMN_PX, figure, type Plot, type Spec } from './parts/figure.js';
import { PADDING_PX, partSpec, sentences, setSpec, withMovedWords } from './parts/five-plots.js';
import type { LoadPlot } from './parts/load-plot.js';

interface Overview {
  baseline: LoadPlot;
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
  namesDatabase: true,
  isWide: () => true,
  spec,
  offer: ({ baseline, faults }) => {
    const offers = [baselineOffer(baseline), ...faults.map(faultOffer)];
    return {
      options: offers.flatMap((one) => one.options),
      faults: offers.flatMap((one) => one.faults),
      labels: offers.flatMap((one) => one.labels),
    };
  },
  caption: (overview) => {
    const { baseline, faults } = overview;
    const [leader, , follower] = faults;
    return captionOf(overview, [
      peakWords(baseline),
      worstBarWords(leader!),
      worstBarWords(follower!),
      settingWords(leader!),
      ...baselineDetails(baseline),
      ...faultDetails(leader!),
      ...faultDetails(follower!),
    ]);
  },
  short: (overview) => {
    const [leader] = overview.faults;
    return captionOf(overview, [worstBarWords(leader!), settingWords(leader!)]);
  },
});

function captionOf({ baseline, faults }: Overview, findings: readonly string[]): string {
  const partsOf = () => [
    baselinePart(baseline, COLUMN_PX),
    ...faults.map((one) => faultPart(one, COLUMN_PX)),
  ];
  return withMovedWords(sentences(...findings), baseline.choices, partsOf);
}

function spec({ baseline, faults }: Overview, widthPx = COLUMN_PX): Spec {
  const isPaired =
    widthPx >= MIN_PAIR_PX && !faults.some((one) => isWidePlot(one) || hasKindsSideBySide(one));
  const partPx = isPaired ? (widthPx + PADDING_PX - PAIR_GAP_PX) / 2 : widthPx;
  const labelPx = Math.max(...faults.map((one) => labelWidthPx(one, partPx)));
  // Vega lets all rows begin where the labels of the bars end
  const curvePx = widthPx - labelPx + (isPaired ? 24 : 0);
  const curve = baselinePart(baseline, curvePx, true);
  const parts = faults.map((one) => faultPart(one, partPx, labelPx));
  const plots = parts.map((one) => partSpec(one, partPx));
  const pairs = [plots.slice(0, 2), plots.slice(2)].map(
    (hconcat) => ({ spacing: PAIR_GAP_PX, hconcat }) as Plot,
  );
  return setSpec([partSpec(curve, curvePx), ...(isPaired ? pairs : plots)], [curve, ...parts], widthPx);
}
