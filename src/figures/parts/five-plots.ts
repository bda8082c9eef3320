// What `baseline`, the four plots of faults and `overview` share, so that they look like one set.

import { capitalize } from '../../common/capitalize.js';
import type { Mean } from '../../results/performance/means.js';
import { noteBelow } from './axis.js';
import { type Choices, labelFor, relabel } from './choices.js';
import type { Plot, Spec } from './figure.js';
import { signsNote, signsOf } from './marks.js';
import { systemNames } from './names.js';
import { fillLines, labelLinesWithin, wrapPx } from './wrap.js';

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
  choices: Choices;
  /** The panels of a line stand side by side. */
  lines: Plot[][];
  marks: readonly Mean[];
  /** The number of trials of each outage that stands in the place of a bar. */
  outageTrials?: readonly number[];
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
export function systemTitles(
  all: readonly Mean[],
  has2022: boolean,
  choices: Choices = {},
): (one: Mean) => string {
  const namesOf = systemNames(all);
  return (one) =>
    labelFor(choices, namesOf(one)) ??
    `${namesOf(one)[0]}${has2022 && one.source === 'imported' ? ', imported' : ''}`;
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

export function partSpec({ heading, lines, choices }: Part, widthPx: number): Plot {
  const text = wrapPx(heading, FONT_PX + 2, widthPx - PADDING_PX);
  const resolve = { scale: { color: 'independent', strokeDash: 'independent' } };
  const vconcat = lines.map((hconcat) => ({ spacing: PANEL_GAP_PX, hconcat, resolve }));
  return {
    ...(!choices.withoutTitle && { title: { text, fontSize: FONT_PX + 1.5, offset: 5 } }),
    ...(vconcat.length > 1 ? { spacing: 10, vconcat, resolve } : vconcat[0]),
  } as Plot;
}

export const singleSpec = (part: Part, widthPx: number): Spec =>
  setSpec([partSpec(part, widthPx)], [part], widthPx);

/** Puts plots below each other, and the notes of their parts below them. */
export function setSpec(rows: readonly Plot[], parts: readonly Part[], widthPx: number): Spec {
  const lines = noteLines(parts, widthPx);
  const sizes = { labelFontSize: FONT_PX, titleFontSize: FONT_PX };
  return {
    ...(lines.length > 0 && { title: { ...noteBelow(lines), fontSize: FONT_PX, offset: 6 } }),
    config: { axis: { ...sizes, titlePadding: 4 }, legend: sizes, text: { fontSize: FONT_PX } },
    spacing: 14,
    vconcat: [...rows],
  } as Spec;
}

/** Below several plots, notes that need more than two lines are cut short. The long caption has the rest. */
function noteLines(parts: readonly Part[], widthPx: number): string[] {
  if (parts.some(({ choices }) => choices.withoutNotes)) return [];
  const notes = notesOf(parts).map((note) => wrapNote(note, widthPx - PADDING_PX));
  if (parts.length === 1 || notes.flat().length <= 2) return notes.flat();
  const marks = parts.flatMap((part) => part.marks);
  const brief = [runsNote(parts), `${signsOf(marks)} see the long caption`];
  return notes.flatMap((lines, i) => (lines.length > 1 ? brief.slice(i, i + 1) : lines));
}

/** Breaks between the parts of a note, and only within a part that is too long. */
function wrapNote(note: string, maxPx: number): string[] {
  const lines = fillLines(note.split(/(?<=[.;]) /), FONT_PX, maxPx);
  return lines.flatMap((line) => wrapPx(line.replace(/\.$/, ''), FONT_PX, maxPx));
}

/** Adds to a caption the headings and notes that the user took off the picture. */
export function withMovedWords(
  caption: string,
  { withoutTitle, withoutNotes }: Choices,
  partsOf: () => Part[],
): string {
  if (!withoutTitle && !withoutNotes) return caption;
  const parts = partsOf();
  const headings = `${parts.length > 1 ? 'In reading order: ' : ''}${parts.map(({ heading }) => heading).join('; ')}.`;
  const notes = withoutNotes ? notesOf(parts).map((note) => `${note}.`) : [];
  return sentences(withoutTitle && headings, caption, ...notes);
}

/** At most two notes: what the marks are of, and what their signs mean. */
function notesOf(parts: readonly Part[]): string[] {
  const marks = parts.flatMap((part) => part.marks);
  const leftOut = [...new Set(parts.flatMap((part) => part.leftOut))];
  const names =
    leftOut.length > MAX_NAMED_FAULTS ? `${leftOut.length} faults, see the long caption` : leftOut.join('; ');
  const choices = parts.find(({ has2022 }) => has2022)?.choices;
  const about = [
    runsNote(parts),
    choices && `${relabel(choices, PANEL_2022)}: one run${choices.shares ? '' : ', own scale'}`,
    marks.some(({ severity_share }) => severity_share != null) && 'Limits: % of usual use',
    names && `Not drawn: ${names}`,
  ];
  return [about.filter(Boolean).join('. '), signsNote(marks)].filter(Boolean);
}

function runsNote(parts: readonly Part[]): string {
  const trials = parts.flatMap(({ marks }) => marks.map((mark) => mark.trials.length));
  const [least, most] = [Math.min(...trials), Math.max(...trials)];
  const ofOutages = parts.flatMap(({ outageTrials = [] }) => outageTrials);
  const differs = ofOutages.some((count) => count < least || count > most);
  const aside = differs ? ` (${rangeWords(ofOutages)} for an outage)` : '';
  if (most === 1) return `One run each${aside}`;
  return `Mean of ${rangeWords(trials)} runs${aside}, with 95\u00a0% interval`;
}

function rangeWords(counts: readonly number[]): string {
  return [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
}

/** Empty for imported runs, which may be those of 2022. */
export function machineSentence(all: readonly Mean[]): string {
  return all.some(({ source }) => source === 'imported') ? '' : '2022 had another machine.';
}

/** Joins the sentences of a caption, each once. */
export function sentences(...all: (string | false | undefined)[]): string {
  return [...new Set(all)].filter(Boolean).join(' ');
}
