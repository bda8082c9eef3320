// The panel of a timeline that has a line for each node.

import { naturalOrder } from '../../../common/natural-order.js';
import { joinWithCommas, round } from '../../../format/phrases.js';
import { quantileOf } from '../../../results/runs/bins.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import type { LegendEntry } from '../layout/legend.js';
import { marks } from '../layout/panel.js';
import { type Axis, verticalTicks } from '../layout/ticks.js';
import { distributionStyle } from '../styles.js';
import { type Curves, notMeasured } from './marks.js';

/** Leaves room for the remark. */
const HEADROOM = 1.45;
const LINE = { strokeWidth: 1, invalid: 'break-paths-filter-domains', clip: true, aria: false };

export function nodeCurves(row: TimelineRow, timeline: Timeline, height: number): Curves {
  const allLines = timeline.rows.flatMap(({ nodes }) => nodes?.lines ?? []);
  const values = allLines.flatMap(({ points }) => points.flatMap(({ value }) => value ?? []));
  const axis: Axis = { domain: [0, round(HEADROOM * quantileOf(values, 1), 3) || 1], isLog: false };
  const y = { ...axis, ticks: verticalTicks(axis, height) };
  if (!row.nodes?.lines.length) return notMeasured(y, timeline);

  const { lines, leader, target } = row.nodes;
  const names = nodeNames(timeline);
  const layers = lines.map(({ node, points }) => {
    const positions = points.map(({ timeS, value }) => ({ x: round(timeS), y: round(value, 4) }));
    const style = { ...LINE, ...distributionStyle(names.indexOf(node)) };
    return { ...marks('line', positions, style), isCompact: true };
  });
  const text = joinWithCommas(leader && `${leader} led at first`, target && `fault on ${target}`);
  return { y, layers, remark: text ? { text, timeS: timeline.range[0] } : undefined };
}

export function nodeLegend(timeline: Timeline): LegendEntry[] {
  return nodeNames(timeline).map((label, index) => ({ label, style: distributionStyle(index) }));
}

function nodeNames({ rows }: Timeline): string[] {
  const names = rows.flatMap(({ nodes }) => nodes?.lines.map(({ node }) => node) ?? []);
  return [...new Set(names)].sort(naturalOrder);
}
