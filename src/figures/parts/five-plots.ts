// What `baseline`, the four plots of faults and `overview` share, so that they look like one set.

import { noteBelow } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { wrapPx } from './wrap.js';

/** All letters but those of headings. These are 7.5 pt, and still 7 pt if a narrow column shrinks the picture. */
export const FONT_PX = 10;
export const LINE_PX = 11;
export const PANEL_GAP_PX = 16;
/** The padding of the theme, on both sides together. */
export const PADDING_PX = 8;

export const PANEL_2022 = '2022';
export const PANEL_TODAY = 'Today';

/** One plot of the set: its panels side by side, and what must be said below them. */
export interface Part {
  heading: string;
  panels: Plot[];
  notes: string[];
}

export function panelTitle(text: string) {
  return { text, anchor: 'start', frame: 'group', fontSize: FONT_PX, offset: 3 } as const;
}

export function partSpec({ heading, panels }: Part, widthPx: number): Plot {
  const text = wrapPx(heading, FONT_PX + 2, widthPx - PADDING_PX);
  return {
    title: { text, fontSize: FONT_PX + 1.5, offset: 5 },
    spacing: PANEL_GAP_PX,
    hconcat: panels,
    resolve: { scale: { color: 'independent', strokeDash: 'independent' } },
  } as Plot;
}

/** Puts plots below each other, and their notes below them. */
export function setSpec(rows: readonly Plot[], notes: readonly string[], widthPx: number): Spec {
  const lines = [...new Set(notes)].flatMap((note) => wrapPx(note, FONT_PX, widthPx - PADDING_PX));
  const sizes = { labelFontSize: FONT_PX, titleFontSize: FONT_PX };
  return {
    ...(lines.length > 0 && { title: { ...noteBelow(lines), fontSize: FONT_PX, offset: 6 } }),
    config: { axis: { ...sizes, titlePadding: 4 }, legend: sizes, text: { fontSize: FONT_PX } },
    spacing: 14,
    vconcat: [...rows],
  } as Spec;
}

export const OWN_SCALES_NOTE = `${PANEL_2022} had another machine, so each panel has its own scale`;

/** Tells what the marks are of: `Mean of 12 runs; lines: 95 % intervals`. */
export function runsNote(trials: readonly number[], has2022: boolean): string {
  const [least, most] = [Math.min(...trials), Math.max(...trials)];
  if (most === 1) return 'One run each';
  const means = `mean of ${least === most ? most : `${least} to ${most}`} runs, with 95\u00a0% interval`;
  return has2022 ? `${PANEL_2022}: one run. ${PANEL_TODAY}: ${means}` : `Each: ${means}`;
}
