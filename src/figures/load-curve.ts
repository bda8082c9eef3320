import { loadWords } from '../answers/words.js';
import { meanOf } from '../results/core/interval.js';
import { estimatesCsv } from '../results/derived/estimates.js';
import { loadCurve } from '../results/derived/load-curve.js';
import { figure, MissingData } from './parts/figure.js';
import { type Curve, type CurvePoint, curvesOf, isOf2022, loadSpec } from './parts/load-plot.js';

/** The knee is the lowest load whose throughput is at least this share of the mean throughput at higher loads. */
const KNEE_SHARE = 0.9;

export default figure({
  name: 'load-curve',
  order: 12,
  title: 'What more load gives, and what it costs',
  question: 'At which load does throughput stop growing, and waiting begin?',
  query: async (data, { without2022 }) => {
    const measurements = await loadCurve(data);
    const curves = curvesOf(measurements, without2022)
      .map((one) => ({ ...one, points: one.points.filter(({ estimates }) => estimates.mean_ms) }))
      .filter(({ points }) => points.length > 1);
    if (curves.every(isOf2022)) throw new MissingData('fewer than two loads with a known latency');
    return { ...measurements, curves };
  },
  spec: ({ curves }) =>
    loadSpec(curves, [
      ['Throughput (per s)', ({ throughput }) => throughput],
      ['Mean latency (ms)', ({ estimates }) => estimates.mean_ms],
    ]),
  tables: ({ points }) => estimatesCsv(points, 'answered', 'mean_ms'),
  caption: ({ curves }) => {
    const msOf = (one: CurvePoint) => one.estimates.mean_ms!.value;
    const latencyGrowth = ({ points }: Curve) => msOf(points.at(-1)!) / msOf(points[0]!);
    const { name, points } = curves
      .filter((one) => !isOf2022(one))
      .reduce((a, b) => (latencyGrowth(b) > latencyGrowth(a) ? b : a));
    const answeredPerS = points.map(({ throughput }) => throughput.value);
    // throughput is noisy, so each load is compared with the mean of all higher loads, not with the next load
    const isKnee = (i: number) => answeredPerS[i]! >= KNEE_SHARE * meanOf(answeredPerS.slice(i + 1));
    const knee = points.slice(0, -1).find((_, i) => isKnee(i));
    const last = points.at(-1)!;
    if (!knee) return `Up to ${loadWords(last.load)}, throughput grows with the load.`;
    return `Beyond ${loadWords(knee.load)}, throughput hardly grows, and ${name} take up to ${(msOf(last) / msOf(knee)).toFixed(1)} times as long.`;
  },
});
