import { systemAndLoadWords } from '../answers/labels.js';
import { latencyMeasureFor, loadWords, number } from '../answers/words.js';
import { estimatesCsv } from '../results/derived/estimates.js';
import { type LoadCurve, loadCurve } from '../results/derived/load-curve.js';
import { baselinePart, type Latency } from './parts/baseline-plot.js';
import { COLUMN_PX, type FigureOptions, figure, MissingData, type Queryable } from './parts/figure.js';
import { partSpec, runsNote, setSpec } from './parts/five-plots.js';
import { type Curve, curvesOf, isOf2022 } from './parts/load-plot.js';

export interface Baseline extends LoadCurve {
  curves: Curve[];
  latency: Latency;
}

export default figure<Baseline>({
  name: 'baseline',
  order: 2,
  title: 'Throughput and latency without a fault',
  question: 'How many requests are answered at each load without a fault, and how long do they take?',
  query: queryBaseline,
  spec: ({ curves, points, latency }, widthPx = COLUMN_PX) => {
    const part = baselinePart(curves, latency, widthPx);
    const trials = points.map(({ throughput }) => throughput.trials);
    const notes = [runsNote(trials, curves.some(isOf2022)), ...part.notes];
    return setSpec([partSpec(part, widthPx)], notes, widthPx);
  },
  tables: ({ points }) => estimatesCsv(points, 'answered', 'mean_ms', 'p99_ms'),
  caption: (answer) => `${peakWords(answer)} ${systemAndLoadWords(answer.points)}`.trim(),
});

export async function queryBaseline(data: Queryable, { without2022 }: FigureOptions): Promise<Baseline> {
  const measurements = await loadCurve(data);
  const curves = curvesOf(measurements, without2022);
  const measured = curves.flatMap((one) => (isOf2022(one) ? [] : one.points));
  const count = (measure: Latency) => measured.filter(({ estimates }) => estimates[measure]).length;
  // a load at which over 1 % of the requests fail has no 99th percentile, but a mean
  const latency = count('mean_ms') > count('p99_ms') ? 'mean_ms' : latencyMeasureFor(measurements.points[0]!);
  if (count(latency) === 0) throw new MissingData('no load with a known latency');
  return { ...measurements, curves, latency };
}

export function peakWords({ points, served_all, capacity_unsure: capacityDoubt }: Baseline): string {
  const best = points.reduce((a, b) => (b.throughput.value > a.throughput.value ? b : a));
  const peak = `${number(best.throughput.value)} ${best.kind}s a second`;
  if (served_all) return `The cluster kept up with every load, up to ${peak}, so its capacity is higher.`;
  const caveat = best.load.endsWith('%') && capacityDoubt ? ` (${capacityDoubt})` : '';
  return `Throughput peaks at ${peak}, with ${loadWords(best.load)}${caveat}.`;
}
