// Many rows and figures share the same caveats. The page prints each once, and refers to it by its number.

import { capitalize } from '../../common/capitalize.js';
import { formatCaveat } from '../../figures/parts/text/caveats.js';
import type { Queryable } from '../../results/core/query.js';
import { configurationSummaries } from '../../results/performance/summaries.js';
import { NOTES } from '../../vocabulary/notes.js';
import type { Tabular } from './tabular.js';

/** A change of leader is a result, so it stays in its row. */
const CAVEATS: readonly string[] = Object.values(NOTES).filter((note) => note !== NOTES.leaderReplaced);

/** The caveats that apply to a dataset, in the order of their numbers. */
export async function footnotesOf(data: Queryable): Promise<string[]> {
  const used = (await configurationSummaries(data)).flatMap(({ notes }) => notes);
  return CAVEATS.filter((caveat) => used.some((note) => note.startsWith(caveat)));
}

const markOf = (index: number): string => `[${index + 1}]`;

export function footnoteLines(footnotes: readonly string[]): string[] {
  return footnotes.map((note, i) => `${markOf(i)} ${capitalize(formatCaveat(note))}.`);
}

/** Shows the numbers in a table's columns of notes. Its CSV file keeps the words. */
export function tableWithMarks(table: Tabular, footnotes: readonly string[]): Tabular {
  const withMarks = (cell: unknown) =>
    footnotes.reduce((text, note, i) => text.replace(note, markOf(i)), String(cell ?? ''));
  const texts = table.names.flatMap((name, column) =>
    name.endsWith('note') ? [[name, table.rows.map((row) => withMarks(row[column]))]] : [],
  );
  return { ...table, texts: { ...table.texts, ...Object.fromEntries(texts) } };
}

/** Replaces the sentences that repeat a footnote by one reference at the end. */
export function captionWithMarks(caption: string, footnotes: readonly string[]): string {
  const sentences = caption.split(/(?<=\.) /);
  const marks = footnotes.flatMap((note, i) =>
    sentences.some((text) => repeats(text, note)) ? markOf(i) : [],
  );
  if (marks.length === 0) return caption;
  const others = sentences.filter((text) => !footnotes.some((note) => repeats(text, note)));
  return `${others.join(' ')} See ${marks.length > 1 ? 'notes' : 'note'} ${marks.join(', ')}.`;
}

function repeats(sentence: string, note: string): boolean {
  const plain = (text: string) => text.replace(/\s/g, ' ').toLowerCase();
  return [note, formatCaveat(note)].some((words) => plain(sentence).includes(plain(words)));
}
