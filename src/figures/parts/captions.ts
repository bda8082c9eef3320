// The sentences that the captions and notes of the main figures share.

import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import { isMeasured, type Mean } from '../../results/performance/means.js';
import { NOTES } from '../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import type { Choices } from './choices.js';
import { settingSentence } from './names.js';
import type { Statistic } from './statistic.js';

const MAX_SHORT_WORDS = 60;
const MAX_NAMED = 2;

/** Joins sentences, each once. */
export function sentences(...all: (string | false | undefined)[]): string {
  return [...new Set(all)].filter(Boolean).join(' ');
}

/** The system, the load, the trials and the error bars: for the caption, and for below the picture. */
type Method = Record<'full' | 'brief', string>;

export interface CaptionParts {
  subject: string;
  method: Method;
  findings: readonly string[];
  /** These also stand below the picture. */
  notes: readonly string[];
  details?: readonly string[];
  choices: Choices;
}

/** The short caption has as many findings as fit. Both have the notes if the picture does not. */
export function captionsFrom<A>(
  partsOf: (answer: A) => CaptionParts,
): Record<'short' | 'caption', (answer: A) => string> {
  return {
    short(answer) {
      const { subject, method, findings, notes, choices } = partsOf(answer);
      const upTo = (count: number) => sentences(subject, method.full, ...findings.slice(0, count));
      const count = findings.filter((_, i) => upTo(i + 1).split(/\s/).length <= MAX_SHORT_WORDS).length;
      return sentences(upTo(count), ...(choices.withoutNotes ? notes : []));
    },
    caption(answer) {
      const { subject, method, findings, notes, details = [] } = partsOf(answer);
      return sentences(subject, method.full, ...findings, ...notes, ...details);
    },
  };
}

/**
 * @param scope what the error bars are of, if not of each mean
 * @param statistic what is drawn. A trial that lacks it does not count
 */
export function methodSentences(
  all: readonly Mean[],
  choices: Choices,
  scope = '',
  statistic?: Statistic,
): Method {
  const means = all.filter(isMeasured);
  const counts = means.map((mean) => (statistic && mean.means[statistic]?.trials) ?? mean.trials.length);
  const range = [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
  const trials =
    range === '1'
      ? 'One trial each, so no error bars.'
      : `Means of ${range} trials; error bars: 95% confidence intervals${scope}.`;
  const setting = settingSentence(means, choices);
  const names = setting.replace(/^(System|Load): /, '').replace('; load:', ',');
  return {
    full: sentences(setting, trials),
    brief: sentences(names, range === '1' ? 'One trial each.' : `${range} trials, 95% CIs.`),
  };
}

const SOME_TRIALS = / in \d+ of \d+ trials$/;
const TREND = /^throughput .* during the run$/;

/** A sentence for each note of `performance_summary`, with the configurations that have it. A picture names only a few of them. */
export function caveats(
  means: readonly Mean[],
  labelOf: (mean: Mean) => string,
  isComplete = false,
): string[] {
  const each = means.flatMap((mean) =>
    mean.notes.map((note) => {
      const text = note.replace(SOME_TRIALS, '');
      // in a study, reads and writes are separate runs
      const kind = mean.workload === SLICED_WORKLOAD ? `, ${mean.kind}s` : '';
      return {
        text: text.replace(TREND, 'throughput drifts during the runs'),
        database: mean.database,
        where: labelOf(mean) + kind + note.slice(text.length),
      };
    }),
  );
  return [...groupBy(each, ({ text }) => text)].flatMap(([text, same]) => {
    if (text === NOTES.idle)
      return isComplete ? 'Under reads alone, a follower has nothing to replicate.' : [];
    // in a picture, it stands at its bar
    if (text === NOTES.leaderReplaced && !isComplete) return [];
    if (text === NOTES.queued) {
      const databases = new Set(same.map(({ database }) => database));
      const isOfAll = means.every(({ database }) => databases.has(database));
      return isOfAll ? `${capitalize(text)}.` : `With ${[...databases].join(' and ')}, ${text}.`;
    }
    const places = [...new Set(same.map(({ where }) => where))];
    if (text === NOTES.disturbed && places.length > MAX_NAMED) {
      const rows = means.flatMap((mean) => mean.rows);
      const countRuns = (some: typeof rows) => new Set(some.map(({ run_id }) => run_id)).size;
      return `${capitalize(text)} (${countRuns(rows.filter(({ note }) => note?.includes(text)))} of ${countRuns(rows)} runs).`;
    }
    return `${capitalize(text)} (${isComplete || places.length <= MAX_NAMED ? places.join('; ') : `${places.length} configurations`}).`;
  });
}
