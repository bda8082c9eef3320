import { bySystem } from '../results/derived/systems.js';
import { latencyDistributions } from '../results/performance/latency-distributions.js';
import { distributionCaption } from './parts/distribution/caption.js';
import { UPRIGHT_TITLE } from './parts/distribution/cdf-panel.js';
import { chooseDistributions, type DistributionPlot } from './parts/distribution/choice.js';
import { distributionStrips, fixedTexts, rowsOf } from './parts/distribution/layout.js';
import { faultOffer } from './parts/faults/labels.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import { captionsFrom } from './parts/text/captions.js';
import { kindsIn } from './parts/text/operation-types.js';

const MAX_PANELS_IN_COLUMN = 3;
/** With a third row and its caption, the figure can be higher than a column of LaTeX's class `article`. */
const MAX_ROWS_IN_COLUMN = 2;

export default figure<DistributionPlot>({
  name: 'latency-distribution',
  order: 140,
  title: 'Distribution of latency',
  question: 'How long do the slowest requests take, with a fault and without?',
  namesDatabase: true,
  query: async (data, options) => chooseDistributions(await latencyDistributions(data), options),
  isWide: (plot) =>
    bySystem(plot.means).length * kindsIn(plot.means).length > MAX_PANELS_IN_COLUMN ||
    rowsOf(plot, contentWidth(COLUMN_PX)).length > MAX_ROWS_IN_COLUMN,
  spec: (plot, widthPx = COLUMN_PX) => {
    const spec = stackSpec(
      distributionStrips(plot, contentWidth(widthPx)),
      '',
      distributionCaption(plot),
      widthPx,
    );
    return { ...spec, config: { ...spec.config, axisY: UPRIGHT_TITLE } };
  },
  offer: (plot) => {
    const { faults, labels } = faultOffer(plot, []);
    return { options: ['faults', 'kind', 'labels'], faults, labels: [...labels, ...fixedTexts(plot)] };
  },
  ...captionsFrom(distributionCaption),
});
