// What the curve of an imported time series alone would not show.

import { round } from '../../../format/phrases.js';
import { areAdjacent, type Bin, quantileOf, throughputOf } from '../../../results/runs/bins.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import type { LegendEntry } from '../layout/legend.js';
import { dots, type Marks, marks, type Position } from '../layout/panel.js';

const DROP = { shape: 'circle', color: '$fail', size: 50 };
const NO_DATA = { color: '$muted', strokeWidth: 1, strokeDash: [1, 2] };
/** A drop that takes less of the time axis is as thin as the line of the fault, which may cover it. */
const SHORT_FRACTION = 0.008;
/** More are the usual noise of a series. */
const MAX_MARKED_DROPS = 20;

export function seriesMarks(row: TimelineRow, timeline: Timeline): Marks[] {
  return [marks('rule', gapsIn(row), { ...NO_DATA, clip: true }), dots(shortDrops(row, timeline), DROP)];
}

export function seriesLegend(timeline: Timeline): LegendEntry[] {
  const { rows } = timeline;
  return [
    rows.some((row) => shortDrops(row, timeline).length > 0) && {
      label: 'Lowest point of a short drop',
      style: DROP,
    },
    rows.some((row) => gapsIn(row).length > 0) && { label: 'No data', style: NO_DATA },
  ].flatMap((entry) => entry || []);
}

/** A blank alone would look like an outage. */
function gapsIn({ series, bins }: TimelineRow): Position[] {
  if (!series) return [];
  return bins.flatMap((bin, i) => {
    const next = bins[i + 1];
    if (!next || areAdjacent(bin, next)) return [];
    return {
      x: round(bin.toS, 7),
      x2: round(next.fromS, 7),
      y: round(throughputOf(bin)),
      y2: round(throughputOf(next)),
    };
  });
}

function shortDrops({ series, bins }: TimelineRow, { range: [fromS, toS] }: Timeline): Position[] {
  const short = dropsIn(bins).filter((drop) => drop.toS - drop.fromS < SHORT_FRACTION * (toS - fromS));
  if (!series || short.length > MAX_MARKED_DROPS) return [];
  return short.map((drop) => ({ x: round((drop.fromS + drop.toS) / 2, 7), y: round(drop.lowest) }));
}

type Drop = Record<'fromS' | 'toS' | 'lowest', number>;

/** The stretches below a third of the usual throughput. */
function dropsIn(bins: readonly Bin[]): Drop[] {
  const limit = quantileOf(bins.map(throughputOf), 0.5) / 3;
  const drops: Drop[] = [];
  for (const [i, bin] of bins.entries()) {
    const rate = throughputOf(bin);
    if (rate >= limit) continue;
    const previous = bins[i - 1];
    const begun = previous && throughputOf(previous) < limit ? drops.pop() : undefined;
    drops.push({
      fromS: begun?.fromS ?? bin.fromS,
      toS: bin.toS,
      lowest: Math.min(rate, begun?.lowest ?? rate),
    });
  }
  return drops;
}
