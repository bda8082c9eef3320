import { settingLabels } from '../../format/labels.js';
import { faultOnRole, formatP99, joinWithCommas, round } from '../../format/phrases.js';
import { type LoopPair, loopPairs } from '../../results/performance/latency-distributions.js';
import { figure, type Plot, type Spec } from '../parts/figure.js';
import { plotHeading, powersOfTen, styleEncoding } from '../parts/layout/axis.js';
import { trialCount } from '../parts/text/system-note.js';

const LOOPS = [
  { loop: 'open', name: 'open loop', colour: '$published' },
  { loop: 'closed', name: 'closed loop', colour: '$ink' },
] as const;
const KIND_STYLES = [
  { name: 'reads', dash: [] },
  { name: 'writes', dash: [4, 2] },
];
const ANY_KIND_STYLE = { name: 'requests', dash: [1, 1] };

export default figure<LoopPair[]>({
  name: 'closed-loop',
  order: 230,
  title: 'The same fault in an open and a closed loop',
  question: 'How much of a fault goes unseen if clients wait for each response before they send again?',
  query: loopPairs,
  spec,
  caption: ([pair]) => {
    const { open, closed } = pair!;
    const firstWithRequests = open.findIndex(({ points }) => points.length > 0);
    const i = Math.max(0, firstWithRequests);
    return `Latency CDF under the same fault in an open loop and in a closed loop, counted from when each request was due (${trialCount([...open, ...closed])}). ${faultOnRole(open[i]!)}: p99 ${open[i]!.kind} latency is ${formatP99(open[i]!.points)} in the open loop, and ${formatP99(closed[i]!.points)} in the closed loop, whose clients wait for each response.`;
  },
});

function spec(pairs: LoopPair[]): Spec {
  const latencies = pairs.flatMap(({ open, closed }) => [...open, ...closed]);
  const ticks = powersOfTen(latencies.flatMap(({ points }) => points.map(({ ms }) => ms.value)));
  const hasAnyKind = latencies.some(({ kind, points }) => kind === 'request' && points.length > 0);
  const kindStyles = hasAnyKind
    ? [...KIND_STYLES, ANY_KIND_STYLE].filter(({ name }) =>
        latencies.some(({ kind, points }) => `${kind}s` === name && points.length > 0),
      )
    : KIND_STYLES;
  const settingLabel = settingLabels(pairs.map(({ open }) => open[0]!));
  const plot = (pair: LoopPair, i: number): Plot => {
    const isLast = i === pairs.length - 1;
    const lines = LOOPS.flatMap(({ loop, name }) =>
      pair[loop].flatMap(({ kind, points }) =>
        points.map(({ share, ms }) => ({ loop: name, kind: `${kind}s`, share, ms: round(ms.value) })),
      ),
    );
    return {
      height: pairs.length > 2 ? 44 : 80,
      title: plotHeading(joinWithCommas(faultOnRole(pair.open[0]!), settingLabel(pair.open[0]!))),
      data: { values: lines },
      mark: { type: 'line', strokeWidth: 1.4, interpolate: 'monotone' },
      encoding: {
        x: {
          field: 'ms',
          type: 'quantitative',
          title: isLast ? 'Latency (ms)' : null,
          scale: { type: 'log', domainMin: ticks[0]!, domainMax: ticks.at(-1)! },
          axis: { values: ticks, format: ',~g', labels: isLast, labelOverlap: true },
        },
        y: {
          field: 'share',
          type: 'quantitative',
          title: 'CDF',
          axis: { tickCount: 2, format: '~g' },
        },
        order: { field: 'share' },
        color: styleEncoding('loop', LOOPS, 'colour'),
        strokeDash: styleEncoding('kind', kindStyles, 'dash'),
      },
    };
  };
  return {
    spacing: 10,
    vconcat: pairs.map(plot),
    resolve: { scale: { color: 'shared', strokeDash: 'shared' } },
  };
}
