// The notes of the table `performance`: a sign at the mark, a few words below the picture, and the whole note in the caption.

import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import type { Mean } from '../../results/performance/means.js';
import { NOTES } from '../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';

type Noted = Pick<Mean, 'notes'> & Partial<Pick<Mean, 'workload'>>;

/** A note has the first sign whose `start` it begins with. */
const SIGNS = [
  { start: NOTES.belowLimit, sign: '*', words: 'limit not reached' },
  { start: 'throughput ', sign: '†', words: 'trend within the runs' },
  { start: NOTES.disturbed, sign: '‡', words: 'disturbed' },
  { start: NOTES.late, sign: '§', words: 'late successes' },
  { start: NOTES.idle, sign: '°', words: 'no writes to replicate' },
  { start: NOTES.loadIsLimit, sign: '¶', words: 'the load is the limit' },
];
const OTHER = { sign: '#', words: 'see the long caption' };

const signOf = (note: string) => SIGNS.find(({ start }) => note.startsWith(start)) ?? OTHER;
const SOME_TRIALS = / in \d+ of \d+ trials$/;

/** Settings that take turns are all disturbed alike, so a sign would stand at every mark. Such a note is only told once. */
const sharedNotes = ({ notes, workload }: Noted): string[] =>
  notes.filter((note) => workload === SLICED_WORKLOAD && note.startsWith(NOTES.disturbed));
const ownNotes = (one: Noted): string[] => one.notes.filter((note) => !sharedNotes(one).includes(note));

function usedSigns(all: readonly Noted[]) {
  const bySign = groupBy(all.flatMap(ownNotes), signOf);
  return [...SIGNS, OTHER].flatMap((one) => {
    const notes = bySign.get(one);
    return notes ? { ...one, notes } : [];
  });
}

export function signsOf(all: readonly Noted[]): string {
  return usedSigns(all)
    .map(({ sign }) => sign)
    .join('');
}

/** Explains the signs in one note. Empty if there is none. */
export function signsNote(all: readonly Noted[]): string {
  const explanations = usedSigns(all).map(({ sign, words, notes }) => {
    const ofSome = sign === OTHER.sign ? 0 : notes.filter((note) => SOME_TRIALS.test(note)).length;
    const extent = ofSome < notes.length ? ' in some or all runs' : ' in some runs';
    return `${sign}\u00a0${words}${ofSome > 0 ? extent : ''}`;
  });
  return [...explanations, ...new Set(all.flatMap(sharedNotes))].join('; ');
}

/** A note of more marks is told without their names. */
const MAX_NAMED = 3;

/** Returns a sentence for each note, with the marks that have it. */
export function noteSentences(all: readonly (Noted & { label: string })[]): string[] {
  const each = all.flatMap((one) =>
    ownNotes(one).map((note) => ({
      text: note.replace(SOME_TRIALS, ''),
      where: `${one.label}${SOME_TRIALS.exec(note)?.[0].replace(' ', ', ') ?? ''}`,
    })),
  );
  const ofMarks = [...groupBy(each, ({ text }) => text)].map(([text, same]) => {
    const places = [...new Set(same.map(({ where }) => where))];
    return `${capitalize(text)} (${places.length > MAX_NAMED ? `marked ${signOf(text).sign}` : places.join('; ')}).`;
  });
  return [...ofMarks, ...new Set(all.flatMap(sharedNotes).map((note) => `${capitalize(note)}.`))];
}
