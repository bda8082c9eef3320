import { estimatesCsv } from '../results/derived/estimates.js';
import { loadCurve } from '../results/derived/load-curve.js';
import { figure } from './parts/figure.js';
import { curvesOf, loadSpec } from './parts/load-plot.js';
import { capitalize, LATENCY_LABELS, latencyMeasureFor, loadWords, number } from './parts/words.js';

export default figure({
  name: 'baseline',
  order: 10,
  title: 'Throughput and latency without a fault',
  question: 'How many requests are answered at each load without a fault, and how long do they take?',
  query: async (data, { without2022 }) => {
    const measurements = await loadCurve(data);
    return { ...measurements, curves: curvesOf(measurements, without2022) };
  },
  spec: ({ points, curves }) => {
    const latency = latencyMeasureFor(points[0]!);
    return loadSpec(curves, [
      ['Answers a second', ({ throughput }) => throughput],
      [`${capitalize(LATENCY_LABELS[latency])} (ms)`, ({ estimates }) => estimates[latency]],
    ]);
  },
  tables: ({ points }) => estimatesCsv(points, 'answered', 'mean_ms', 'p99_ms'),
  caption: ({ points, served_all, capacity_unsure: capacityDoubt }) => {
    const best = points.reduce((a, b) => (b.throughput.value > a.throughput.value ? b : a));
    const peakWords = `${number(best.throughput.value)} ${best.kind}s a second`;
    if (served_all)
      return `The cluster kept up with every load, up to ${peakWords}, so its capacity is higher.`;
    const isShareOfCapacity = best.load.endsWith('%');
    const caveat = isShareOfCapacity && capacityDoubt ? ` (${capacityDoubt})` : '';
    return `At most ${peakWords} are answered, with ${loadWords(best.load)}${caveat}.`;
  },
});
