// Applies `withoutTitle`, `withoutNotes` and the name of the dataset to any figure. What the picture then lacks goes into the captions.

import type { Choices } from '../choices.js';
import { COLUMN_PX, type Figure, type Spec } from '../figure.js';
import { joinSentences, textsOf, withNote, withTexts } from './notes.js';

export interface TextOptions extends Pick<Choices, 'withoutTitle' | 'withoutNotes'> {
  /** The picture names this dataset. */
  datasetNote?: string;
}

export function withTextOptions(figure: Figure, options: TextOptions): Figure {
  const { withoutTitle, withoutNotes, datasetNote } = options;
  if (!withoutTitle && !withoutNotes && !datasetNote) return figure;
  const source = datasetNote ? `Dataset: ${datasetNote}` : '';

  const spec = (answer: unknown, widthPx = COLUMN_PX): Spec => {
    const complete = withNote(figure.spec(answer, widthPx), source, widthPx);
    const { heading, notes } = textsOf(complete);
    return withTexts(complete, { heading: withoutTitle ? [] : heading, notes: withoutNotes ? [] : notes });
  };
  const extend = (caption: string, answer: unknown): string => {
    const { heading, notes } = textsOf(figure.spec(answer));
    const before = withoutTitle ? [heading.join(' ')] : [];
    const after = withoutNotes ? [...notes, source] : [source];
    const isNew = (text: string) => !caption.includes(text);
    return joinSentences([...before.filter(isNew), caption, ...after.filter(isNew)]);
  };
  return {
    ...figure,
    spec,
    short: (answer) => extend(figure.short?.(answer) ?? figure.caption(answer), answer),
    caption: (answer) => extend(figure.caption(answer), answer),
  };
}
