import { capitalize, formatRoleAndFault, round } from '../../format/phrases.js';
import { faultPeriods } from '../../results/runs/milestones.js';
import { type Witness, witnessOf } from '../../results/runs/witness.js';
import { figure, type Spec } from '../parts/figure.js';
import { plotHeading } from '../parts/layout/axis.js';
import { layersWithRows } from '../parts/layout/layers.js';
import { eventBars, faultWindowLayer, leadersIn, secondsAxis } from '../parts/single-run/run.js';
import { barLayers, domainOf, ROW_PX, timeAxis } from '../parts/single-run/witness-bars.js';

export default figure<Witness>({
  name: 'witness',
  order: 250,
  title: 'Operations that contradict each other',
  question: 'Which responses of the database contradict each other?',
  ofRun: true,
  query: (data, { run }) => witnessOf(data, run),
  spec,
  caption: ({ run, reason }) =>
    `Operations that contradict each other in run ${run.run_id}, each drawn from its request to its response. ${formatRoleAndFault(run)}. ${capitalize(reason.replace(/[:;].*/s, ''))}.`,
});

function spec({ run, operations }: Witness): Spec {
  const spans = operations.map(({ sent_s, done_s }) => ({ from: sent_s, to: done_s }));
  const startS = Math.min(...spans.map(({ from }) => from));
  const domain = domainOf(spans, 1e-4);
  const toMs = (s: number) => round((s - startS) * 1000);
  const bars = operations.map((one, i) => ({
    ...one,
    label: `${i + 1}. client ${one.client}${one.node === null ? '' : `, ${one.node}`}`,
    from: toMs(one.sent_s),
    to: one.done_s === null ? null : toMs(one.done_s),
  }));
  const x = timeAxis(
    domain.map(toMs),
    `Time in ms, from ${startS.toFixed(3)} s after the start of the workload`,
  );
  const faultWindow = faultPeriods(run, run.marks)
    .filter(([fromS, toS]) => fromS < domain[1] && toS > domain[0])
    .map(([fromS, toS]) => ({ from: toMs(Math.max(fromS, domain[0])), to: toMs(Math.min(toS, domain[1])) }));
  const leaderChanges = leadersIn(run).filter(({ time_s: s }) => s > Math.max(0, domain[0]) && s < domain[1]);
  return {
    title: plotHeading(formatRoleAndFault(run)),
    spacing: 22,
    vconcat: [
      {
        spacing: 3,
        vconcat: [
          ...eventBars(run),
          {
            height: 12,
            data: { values: operations.map(({ sent_s }) => ({ at: round(sent_s), row: 'Operations' })) },
            mark: { type: 'tick', color: '$published', thickness: 1.5 },
            encoding: {
              x: { ...secondsAxis(run, true), field: 'at' },
              y: { field: 'row', type: 'nominal', title: null },
            },
          },
        ],
      },
      {
        height: ROW_PX * bars.length,
        layer: layersWithRows([
          { ...faultWindowLayer(run, x), data: { values: faultWindow } },
          {
            data: { values: leaderChanges.map(({ time_s }) => ({ from: toMs(time_s) })) },
            mark: { type: 'rule', color: '$muted', strokeDash: [4, 2], strokeWidth: 1 },
            encoding: { x: { ...x, field: 'from' } },
          },
          ...barLayers(bars, x),
        ]),
      },
    ],
    resolve: { scale: { x: 'independent' } },
  };
}
