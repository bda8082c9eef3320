import { commaList, loadWords, number } from '../answers/words.js';
import { counted } from '../common/counted.js';
import type { LoadCurve, LoadPoint } from '../results/performance/load-curve.js';
import { baselineOffer, baselinePart } from './parts/baseline-plot.js';
import { COLUMN_PX, type FigureOptions, figure, MissingData, type Queryable } from './parts/figure.js';
import { machineSentence, sentences, singleSpec, withMovedWords } from './parts/five-plots.js';
import {
  type LoadPlot,
  loadCsv,
  loadPlot,
  pointsOf,
  RECOMPUTED_SENTENCE,
  variantOf,
} from './parts/load-plot.js';
import { noteSentences } from './parts/marks.js';
import { settingSentence, systemLabel } from './parts/names.js';
import { THROUGHPUT } from './parts/statistic.js';

export default figure<LoadPlot>({
  name: 'baseline',
  order: 2,
  title: 'Throughput and latency without a fault',
  question: 'How many requests are answered at each load without a fault, and how long do they take?',
  query: queryBaseline,
  namesDatabase: true,
  isWide: ({ systems, has2022 }) => systems.length + Number(has2022) > 2,
  spec: (plot, widthPx = COLUMN_PX) => singleSpec(baselinePart(plot, widthPx), widthPx),
  tables: loadCsv,
  offer: baselineOffer,
  short: (plot) => captionOf(plot),
  caption: (plot) => captionOf(plot, baselineDetails(plot)),
});

export async function queryBaseline(data: Queryable, options: FigureOptions): Promise<LoadPlot> {
  const plot = await loadPlot(data, options);
  const hasBoth = (one: LoadPoint) => one.means[THROUGHPUT] && one.means[plot.latency];
  const systems = plot.systems.filter(({ points }) => points.some(hasBoth));
  if (systems.length === 0)
    throw new MissingData('no load with both a throughput and a latency (load-curve shows either)');
  return { ...plot, systems };
}

function captionOf(plot: LoadPlot, details: readonly string[] = []): string {
  const caption = sentences(peakWords(plot), settingSentence(pointsOf(plot), plot.choices), ...details);
  return withMovedWords(caption, plot.choices, () => [baselinePart(plot, COLUMN_PX)]);
}

const perS = ({ means }: LoadPoint) => means.throughput_per_s?.value ?? 0;
const peakOf = ({ points }: LoadCurve) => points.reduce((a, b) => (perS(b) > perS(a) ? b : a));

/** Empty if the plot has only one system. */
export function systemOf(point: LoadPoint, plot: LoadPlot): string {
  return plot.systems.length > 1
    ? commaList(systemLabel(point, pointsOf(plot), plot.choices), variantOf(point, plot))
    : '';
}

/** Tells the highest throughput of all systems. */
export function peakWords(plot: LoadPlot): string {
  const curve = plot.systems.reduce((a, b) => (perS(peakOf(b)) > perS(peakOf(a)) ? b : a));
  const best = peakOf(curve);
  const system = systemOf(best, plot);
  const peak = `${number(perS(best))} ${best.kind}s a second`;
  if (curve.served_all)
    return `${system || 'The cluster'} kept up with every load, up to ${peak}, so its capacity is higher.`;
  const caveat = best.load.endsWith('%') && curve.capacity_unsure ? ` (${curve.capacity_unsure})` : '';
  return `Throughput peaks at ${peak}, with ${loadWords(best.load)}${system && ` on ${system}`}${caveat}.`;
}

/** The sentences for which the picture has no room. */
export function baselineDetails(plot: LoadPlot): string[] {
  const points = pointsOf(plot);
  const marks = points.map((one) => ({
    notes: one.notes,
    workload: one.workload,
    label: commaList(systemOf(one, plot), `${one.kind}s`, loadWords(one.load)),
  }));
  const [example] = plot.leftOut;
  const leftOut = example
    ? `Not drawn: ${counted(plot.leftOut.length, 'more setting')} in the table performance, such as “${example}”.`
    : '';
  return [
    ...noteSentences(marks),
    leftOut,
    ...(plot.has2022 ? [RECOMPUTED_SENTENCE, machineSentence(points)] : []),
  ];
}
