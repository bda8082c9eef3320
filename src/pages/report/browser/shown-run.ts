import type { RunView } from '../run-view.js';

export type Point = RunView['requests']['types'][number] & { s: number; ms: number };

export interface ShownRun extends RunView {
  points: Point[];
}

export function shownRun(view: RunView): ShownRun {
  const { gaps, ticksPerS, ms, type, types } = view.requests;
  let tick = 0;
  const points = gaps.map((gap, i) => {
    tick += gap;
    return { ...types[type[i]!]!, s: tick / ticksPerS, ms: ms[i]! };
  });
  return { ...view, points };
}

export function hasTimeline({ points, heat, late, events }: ShownRun): boolean {
  return points.length + heat.length + events.rows.length > 0 || late !== null;
}
