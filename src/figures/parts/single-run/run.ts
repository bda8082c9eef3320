import { round } from '../../../format/phrases.js';
import { faultPeriods } from '../../../results/runs/milestones.js';
import type { Mark, RunDetails } from '../../../results/runs/run.js';
import { LEADER_DETECTION_MS } from '../../../vocabulary/events.js';
import { MIN_FONT_PX } from '../../render/theme.js';
import type { Layer, Plot } from '../figure.js';
import { layersWithRows } from '../layout/layers.js';

/** Returns the time axis of a run. Of stacked plots, only the one at the bottom has labels. */
export function secondsAxis(run: Pick<RunDetails, 'duration_s'>, atBottom: boolean) {
  return {
    type: 'quantitative' as const,
    title: null,
    axis: { labels: atBottom, grid: false, tickCount: 6, labelExpr: "format(datum.value, ',~g') + ' s'" },
    scale: { domain: [0, run.duration_s], nice: false, clamp: true },
  };
}

export const WINDOW_MARK = { name: 'while the fault lasts', shape: 'square', fill: '$window' };

/** Shades the time of each fault. If a fault was never lifted, the shade ends with the run. */
export function faultWindowLayer(run: RunDetails, x: object): Layer {
  return {
    data: {
      values: faultPeriods(run, run.marks).map(([fromS, toS]) => ({ from: round(fromS), to: round(toS) })),
    },
    mark: { type: 'rect', color: WINDOW_MARK.fill },
    encoding: { x: { ...x, field: 'from' }, x2: { field: 'to' } },
  } as Layer;
}

const CHAR_WIDTH_PX = 5.4;
/** The width of a plot in a figure that fills one column of a page. */
const PLOT_WIDTH_PX = 235;

/** Draws a bar for each fault, and a bar for each leader. If a bar is too short for the name of its node, the name is left out. */
export function eventBars(run: RunDetails): Plot[] {
  const { duration_s, target_node } = run;
  const leaders = leadersIn(run);
  const bars = [
    ...faultPeriods(run, run.marks).map(([from_s, to_s]) => ({
      row: 'Fault',
      from_s,
      to_s,
      text: target_node ?? '',
      colour: WINDOW_MARK.fill,
    })),
    ...leaders.map(({ node, time_s }, i) => ({
      row: 'Leader',
      from_s: time_s,
      to_s: leaders[i + 1]?.time_s ?? duration_s,
      text: node || 'none',
      colour: node ? '$neutral' : '$none',
    })),
  ].map(({ from_s: from, to_s: to, ...one }) => ({
    ...one,
    from: round(from),
    to: round(to),
    middle: round((from + to) / 2),
  }));
  if (bars.length === 0) return [];
  const textFits = ({ text, from, to }: (typeof bars)[number]) =>
    text.length * CHAR_WIDTH_PX + 4 < ((to - from) / duration_s) * PLOT_WIDTH_PX;
  const x = secondsAxis(run, false);
  const y = {
    field: 'row',
    type: 'nominal',
    title: null,
    sort: null,
    axis: { labels: true, ticks: false, domain: false, grid: false },
  } as const;
  return [
    {
      height: { step: 15 },
      layer: layersWithRows([
        {
          data: { values: bars },
          mark: { type: 'bar', height: { band: 0.86 }, stroke: '$paper', strokeWidth: 1 },
          encoding: {
            x: { ...x, field: 'from' },
            x2: { field: 'to' },
            y,
            color: { field: 'colour', type: 'nominal', scale: null },
          },
        },
        {
          data: { values: bars.filter(textFits) },
          mark: { type: 'text', fontSize: MIN_FONT_PX },
          encoding: { x: { ...x, field: 'middle' }, y, text: { field: 'text' } },
        },
      ]),
    },
  ];
}

/** Returns the leaders of a run in order. Each led from its `time_s` until the next began. If `node` is null, there was no leader. */
export function leadersIn<M extends Mark>({ marks, duration_s }: { marks: M[]; duration_s: number }): M[] {
  const changes = marks.filter(({ event }) => event === 'leader_changed');
  const beforeStart = changes.findLast(({ time_s }) => time_s <= 0);
  // the first leader may have been recorded shortly after the workload began
  const afterStart = changes.find(({ time_s: s, node }) => node && s > 0 && s * 1000 <= LEADER_DETECTION_MS);
  const first = beforeStart?.node ? beforeStart : (afterStart ?? beforeStart);
  const later = changes.filter(({ time_s: s }) => s > (first?.time_s ?? 0) && s <= duration_s);
  return [...(first ? [{ ...first, time_s: 0 }] : []), ...later];
}
