// The heading and the notes of any spec. Both are in its `title`: notes are a title at the bottom, or the subtitle of a heading.

import { fixedLayoutOf } from '../../render/fixed-layout.js';
import type { Spec } from '../../render/spec.js';
import { MIN_FONT_PX } from '../../render/theme.js';
import { noteBelow } from '../layout/axis.js';
import { textPx } from '../layout/wrap.js';

/** Each is a list of lines. */
export type Texts = Record<'heading' | 'notes', string[]>;

interface Title {
  text?: unknown;
  subtitle?: unknown;
  orient?: unknown;
  fontSize?: unknown;
}

const MARGIN_PX = 12;

export function textsOf(spec: Spec): Texts {
  const { text, subtitle, orient } = titleOf(spec);
  const lines = (...values: unknown[]) => values.flat().filter((line) => typeof line === 'string');
  if (orient === 'bottom') return { heading: [], notes: lines(text, subtitle) };
  return { heading: lines(text), notes: lines(subtitle) };
}

export function withTexts(spec: Spec, { heading, notes }: Texts): Spec {
  const { title: _title, ...untitled } = spec;
  const { subtitle: _subtitle, ...style } = titleOf(spec);
  if (heading.length > 0) {
    const subtitle = notes.length > 0 && {
      subtitle: notes,
      subtitleFontSize: MIN_FONT_PX,
      subtitleColor: '$muted',
    };
    return { ...spec, title: { ...subtitle, ...style, text: heading } } as Spec;
  }
  if (notes.length === 0) return untitled as Spec;
  return { ...spec, title: style.orient === 'bottom' ? { ...style, text: notes } : noteBelow(notes) } as Spec;
}

/**
 * Appends a note to the last line of notes. If that line is full, a fixed layout drops its last clauses, which its caption repeats. Any
 * other spec, such as a user's, stays as it is.
 */
export function withNote(spec: Spec, note: string | undefined, widthPx: number): Spec {
  if (!note) return spec;
  const { heading, notes } = textsOf(spec);
  const fontPx = (heading.length === 0 && Number(titleOf(spec).fontSize)) || MIN_FONT_PX;
  const clauses = notes.at(-1)?.split(/(?<=[.,;]) /) ?? [];
  const line = () => joinSentences([clauses.join(' '), note]);
  while (clauses.length > 0 && textPx(line(), fontPx) > widthPx - MARGIN_PX) {
    if (!fixedLayoutOf(spec)) return spec;
    clauses.pop();
  }
  return withTexts(spec, { heading, notes: [...notes.slice(0, -1), line()] });
}

/** Ends each text with a full stop, if it needs one. */
export function joinSentences(texts: readonly string[]): string {
  const complete = (text: string) => (/[.?!]\)?$/.test(text) ? text : text.replace(/[,;]?$/, '.'));
  return texts.filter(Boolean).map(complete).join(' ');
}

function titleOf({ title }: Spec): Title {
  return typeof title === 'string' || Array.isArray(title) ? { text: title } : (title ?? {});
}
