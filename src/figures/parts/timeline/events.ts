// The vertical lines of a timeline, and their labels.

import { groupBy } from '../../../common/group.js';
import { round } from '../../../format/phrases.js';
import type { Milestone } from '../../../results/runs/milestones.js';
import { FONT_PX, type TextLine } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { type Marks, marks, textAbove } from '../layout/panel.js';
import { clamp, placeOn, type Scale } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';

const EVENTS = {
  fault: { label: 'Fault', style: { color: '$ink', strokeWidth: 0.9 } },
  removal: { label: 'Fault removed', style: { color: '$muted', strokeWidth: 0.9, strokeDash: [6, 2, 1, 2] } },
  leader: { label: 'New leader', style: { color: '$third', strokeWidth: 1.2, strokeDash: [4, 2] } },
  recovery: { label: 'Recovered', style: { color: '$heathigh', strokeWidth: 1.5, strokeDash: [1.5, 1.5] } },
} satisfies Record<Milestone['type'], LegendEntry>;

const LABEL_GAP_PX = 3;
/** A label may reach this far over the labels of the y axis. */
const OVERHANG_PX = 30;

export function eventsWithin(milestones: readonly Milestone[], time: Scale): Milestone[] {
  return milestones.filter(({ timeS }) => clamp(time, timeS) === timeS);
}

/** Beside its line, “New leader” would seem to name the time without a leader, so it stands in the legend. */
export const canBeLabelled = ({ type }: Milestone): boolean => type !== 'leader';

/** The lines reach from `bottom` to `top`, or to `labelTop` if they can have a label, in the units of the y axis. */
export function eventLines(
  milestones: readonly Milestone[],
  bottom: number,
  top: number,
  labelTop: number,
): Marks[] {
  return [...groupBy(milestones, ({ type }) => type)].map(([type, same]) => {
    const positions = same.map((event) => ({
      x: round(event.timeS),
      y: bottom,
      y2: canBeLabelled(event) ? labelTop : top,
    }));
    return marks('rule', positions, EVENTS[type].style);
  });
}

/** Puts each label beside its line, above the panel. Empty unless all have room. */
export function eventLabels(milestones: readonly Milestone[], time: Scale, width: number): TextLine[] {
  const pxOf = ({ timeS }: Milestone) => width * placeOn(time, timeS);
  const labels: TextLine[] = [];
  let freeFromPx = -OVERHANG_PX;
  for (const [i, milestone] of milestones.entries()) {
    const { label } = EVENTS[milestone.type];
    const linePx = pxOf(milestone);
    const neededPx = textPx(label, FONT_PX) + LABEL_GAP_PX;
    const next = milestones[i + 1];
    const text = textAbove(label, 0, false);
    const fitsRight = linePx + neededPx + LABEL_GAP_PX <= (next ? pxOf(next) : width);
    // a label reads as the name of the time below it, so it follows its line if it can
    if (!fitsRight && linePx - neededPx >= freeFromPx) {
      labels.push({ ...text, dx: linePx - LABEL_GAP_PX, align: 'right' });
      freeFromPx = linePx + LABEL_GAP_PX;
    } else if (fitsRight) {
      labels.push({ ...text, dx: linePx + LABEL_GAP_PX });
      freeFromPx = linePx + neededPx + 2 * LABEL_GAP_PX;
    } else return [];
  }
  return labels;
}

export function eventLegend(milestones: readonly Milestone[]): LegendEntry[] {
  // a horizontal solid line would look like a curve
  const fault = { ...EVENTS.fault, style: { color: '$ink', shape: 'M-0.1,-1H0.1V1H-0.1Z', size: 100 } };
  return Object.entries({ ...EVENTS, fault }).flatMap(([name, entry]) =>
    milestones.some(({ type }) => type === name) ? entry : [],
  );
}
