// What `baseline`, the four plots of faults and `overview` share, so that they look like one set.

import { systemLabels } from '../../answers/labels.js';
import { capitalize } from '../../common/capitalize.js';
import type { Mean } from '../../results/performance/means.js';
import { noteBelow } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { signsNote } from './marks.js';
import { labelLinesWithin, wrapPx } from './wrap.js';

/** All letters but those of headings. These are 7.5 pt, and still 7 pt if a narrow column shrinks the picture. */
export const FONT_PX = 10;
export const LINE_PX = 11;
export const PANEL_GAP_PX = 16;
/** The padding of the theme, on both sides together. */
export const PADDING_PX = 8;

export const PANEL_2022 = '2022';

/** The picture names this many faults that it leaves out. The caption names all. */
const MAX_NAMED_FAULTS = 3;

/** One plot of the set, with what the notes below it must tell. */
export interface Part {
  heading: string;
  /** The panels of a line stand side by side. */
  lines: Plot[][];
  marks: readonly Mean[];
  has2022: boolean;
  /** The names of faults. */
  leftOut: readonly string[];
}

export function panelTitle(title: string, panelPx: number) {
  const lines = labelLinesWithin(title, FONT_PX, panelPx + PANEL_GAP_PX / 2);
  const text = lines.length > 1 ? lines : title;
  return { text, anchor: 'start', frame: 'group', fontSize: FONT_PX, offset: 3 } as const;
}

/** Returns a function that gives the panel of a system its title. Imported runs beside 2022 may be its own, and have no release. */
export function systemTitles(all: readonly Mean[], has2022: boolean): (one: Mean) => string {
  const labelOf = systemLabels(all);
  return (one) => `${labelOf(one)}${has2022 && one.source === 'imported' ? ', imported' : ''}`;
}

/** The title of a panel of reads, or of writes. The system may have no name. */
export const kindTitle = (system: string, kinds: string): string =>
  system ? `${system}, ${kinds}` : capitalize(kinds);

/** Spreads panels evenly over as few lines as possible. */
export function inLines<T>(panels: readonly T[], maxAcross: number): T[][] {
  const length = Math.ceil(panels.length / Math.max(2, Math.floor(maxAcross)));
  const across = Math.ceil(panels.length / length);
  return Array.from({ length }, (_, i) => panels.slice(i * across, (i + 1) * across));
}

export function partSpec({ heading, lines }: Part, widthPx: number): Plot {
  const text = wrapPx(heading, FONT_PX + 2, widthPx - PADDING_PX);
  const resolve = { scale: { color: 'independent', strokeDash: 'independent' } };
  const vconcat = lines.map((hconcat) => ({ spacing: PANEL_GAP_PX, hconcat, resolve }));
  return {
    title: { text, fontSize: FONT_PX + 1.5, offset: 5 },
    ...(vconcat.length > 1 ? { spacing: 10, vconcat, resolve } : vconcat[0]),
  } as Plot;
}

export const singleSpec = (part: Part, widthPx: number): Spec =>
  setSpec([partSpec(part, widthPx)], [part], widthPx);

/** Puts plots below each other, and the notes of their parts below them. */
export function setSpec(rows: readonly Plot[], parts: readonly Part[], widthPx: number): Spec {
  const lines = notesOf(parts).flatMap((note) => wrapPx(note, FONT_PX, widthPx - PADDING_PX));
  const sizes = { labelFontSize: FONT_PX, titleFontSize: FONT_PX };
  return {
    ...(lines.length > 0 && { title: { ...noteBelow(lines), fontSize: FONT_PX, offset: 6 } }),
    config: { axis: { ...sizes, titlePadding: 4 }, legend: sizes, text: { fontSize: FONT_PX } },
    spacing: 14,
    vconcat: [...rows],
  } as Spec;
}

/** At most two notes: what the marks are of, and what their signs mean. */
function notesOf(parts: readonly Part[]): string[] {
  const marks = parts.flatMap((part) => part.marks);
  const leftOut = [...new Set(parts.flatMap((part) => part.leftOut))];
  const names =
    leftOut.length > MAX_NAMED_FAULTS ? `${leftOut.length} faults, see the long caption` : leftOut.join('; ');
  const about = [
    runsNote(marks.map(({ trials }) => trials.length)),
    parts.some(({ has2022 }) => has2022) && `${PANEL_2022}: one run, own scale`,
    names && `Not drawn: ${names}`,
  ];
  return [about.filter(Boolean).join('. '), signsNote(marks)].filter(Boolean);
}

function runsNote(trials: readonly number[]): string {
  const [least, most] = [Math.min(...trials), Math.max(...trials)];
  if (most === 1) return 'One run each';
  return `Mean of ${least === most ? most : `${least} to ${most}`} runs, with 95\u00a0% interval`;
}

/** Empty for imported runs, which may be those of 2022. */
export function machineSentence(all: readonly Mean[]): string {
  return all.some(({ source }) => source === 'imported') ? '' : '2022 had another machine.';
}

/** Joins the sentences of a caption, each once. */
export function sentences(...all: (string | false | undefined)[]): string {
  return [...new Set(all)].filter(Boolean).join(' ');
}
