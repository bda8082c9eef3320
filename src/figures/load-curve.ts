import { loadWords } from '../answers/words.js';
import { meanOf } from '../results/core/interval.js';
import type { LoadCurve } from '../results/performance/load-curve.js';
import { baselineDetails, systemOf } from './baseline.js';
import { noteBelow, plotHeading } from './parts/axis.js';
import { best, isLike2022 } from './parts/fault-choice.js';
import { COLUMN_PX, figure, type Spec } from './parts/figure.js';
import { PADDING_PX, sentences } from './parts/five-plots.js';
import {
  type CurvePoint,
  curves2022,
  curvesOf,
  type LoadPlot,
  loadCsv,
  loadPlot,
  loadSpec,
  pointsOf,
} from './parts/load-plot.js';
import { signsNote } from './parts/marks.js';
import { axisTitle, statisticWords } from './parts/statistic.js';
import { wrapPx } from './parts/wrap.js';

/** The knee is the lowest load whose throughput is at least this share of the mean throughput at higher loads. */
const KNEE_SHARE = 0.9;

export default figure<LoadPlot>({
  name: 'load-curve',
  order: 12,
  title: 'What more load gives, and what it costs',
  question: 'At which load does throughput stop growing, and waiting begin?',
  query: async (data, { without2022 }) => loadPlot(data, { without2022 }, 'mean_ms'),
  spec,
  tables: loadCsv,
  short: (plot) => sentences(...plot.systems.slice(0, 2).map((one) => finding(one, plot))),
  caption: (plot) => sentences(...plot.systems.map((one) => finding(one, plot)), ...baselineDetails(plot)),
});

function spec(plot: LoadPlot, widthPx = COLUMN_PX): Spec {
  const vconcat = plot.systems.map((system) => {
    const name = systemOf(system.points[0]!, plot);
    const of2022 = plot.has2022 && system.points.some(isLike2022) ? curves2022() : [];
    const panels = loadSpec(
      [...curvesOf(system, plot.latency), ...of2022],
      [
        ['Throughput (per s)', ({ throughput }) => throughput],
        [axisTitle(plot.latency, 'request'), ({ latency }) => latency],
      ],
    );
    return { ...(name && { title: plotHeading(name) }), ...panels };
  });
  const note = signsNote(pointsOf(plot));
  return {
    ...(note && { title: noteBelow(wrapPx(note, 8, widthPx - PADDING_PX)) }),
    vconcat,
    resolve: { scale: { color: 'independent', strokeDash: 'independent' } },
  } as Spec;
}

/** By which factor the latency grows from the first point to the last; 0 if that is not known. */
function growth(points: readonly CurvePoint[]): number {
  const [first, last] = [points[0]?.latency?.value, points.at(-1)?.latency?.value];
  return first && last ? last / first : 0;
}

function finding(system: LoadCurve, plot: LoadPlot): string {
  const { name, points } = best(curvesOf(system, plot.latency), [(curve) => growth(curve.points)])[0]!;
  const systemName = systemOf(system.points[0]!, plot);
  const loadAt = (i: number) => `${loadWords(points.at(i)!.load)}${systemName && ` on ${systemName}`}`;
  const latencyFrom = (i: number) => {
    const factor = growth(points.slice(i));
    const change = factor ? `gets ${factor.toFixed(1)} times as long` : 'is not measured';
    return `the ${statisticWords(plot.latency)} of ${name} ${change}`;
  };
  const perS = points.flatMap(({ throughput }) => throughput?.value ?? []);
  if (perS.length < points.length) return `Up to ${loadAt(-1)}, ${latencyFrom(0)}.`;
  // throughput is noisy, so each load is compared with the mean of all higher loads, not with the next load
  const knee = perS.slice(0, -1).findIndex((value, i) => value >= KNEE_SHARE * meanOf(perS.slice(i + 1)));
  if (knee < 0) return `Up to ${loadAt(-1)}, throughput grows with the load.`;
  return `Beyond ${loadAt(knee)}, throughput hardly grows, and ${latencyFrom(knee)}.`;
}
