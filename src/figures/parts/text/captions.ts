// The sentences that the captions and notes of the main figures share.

import { capitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { METRICS } from '../../../results/performance/table.js';
import { NOTES } from '../../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../../vocabulary/workloads.js';
import type { Choices } from '../choices.js';
import type { DrawnStatistic } from '../statistic.js';
import { concernsAny, formatCaveat, hasOtherDivisor } from './caveats.js';
import { formatSharedSetup, setupSentence, systemLabel } from './names.js';

const MAX_SHORT_WORDS = 60;
const MAX_NAMED = 2;
const COUNTED_PLACES = /\d+ configurations\)\.$/;

/** Joins sentences, each once. */
export function sentences(...all: (string | false | undefined)[]): string {
  return [...new Set(all)].filter(Boolean).join(' ');
}

/** The system, the load, the trials and the error bars. */
export interface Method {
  /** For the caption. */
  full: string;
  /** For the line below the picture. */
  brief: string;
  /** If `brief` is too wide, the first of these that fits replaces it. */
  shorter?: readonly string[];
}

export interface CaptionParts {
  subject: string;
  method: Method;
  findings: readonly string[];
  /** Caveats on what is drawn. */
  notes: readonly string[];
  /** Only for the long caption. */
  details?: readonly string[];
  choices: Choices;
}

/** Both captions have the notes. The short one has as many findings as fit, and the notes never displace the first. */
export function captionsFrom<A>(
  partsOf: (answer: A) => CaptionParts,
): Record<'short' | 'caption', (answer: A) => string> {
  return {
    short(answer) {
      const { subject, method, findings, notes } = partsOf(answer);
      const found = findings.filter(Boolean);
      const upTo = (count: number) => sentences(subject, method.full, ...found.slice(0, count));
      const fits = (...texts: string[]) => sentences(...texts).split(/\s/).length <= MAX_SHORT_WORDS;
      const fitting = found.filter((_, i) => (i === 0 ? fits(upTo(1)) : fits(upTo(i + 1), ...notes)));
      return sentences(upTo(fitting.length), ...notes);
    },
    caption(answer) {
      const { subject, method, findings, notes, details = [] } = partsOf(answer);
      const isDetailed = (note: string) =>
        COUNTED_PLACES.test(note) &&
        details.some((detail) => detail.startsWith(note.replace(COUNTED_PLACES, '')));
      const otherNotes = notes.filter((note) => !isDetailed(note));
      return sentences(subject, method.full, ...findings, ...otherNotes, ...details);
    },
  };
}

/**
 * @param scope what the error bars are of, if not of each mean
 * @param statistic what is drawn. A trial that lacks it does not count
 */
export function methodSentences(
  all: readonly ConfigurationSummary[],
  choices: Choices,
  scope = '',
  statistic?: DrawnStatistic,
): Method {
  const means = all.filter(isMeasured);
  const range = trialRange(means, statistic);
  const trials =
    range === '1'
      ? 'One trial each, so no error bars.'
      : `Means of ${range} trials${trialsBySystem(means, choices, statistic)}; error bars: 95% confidence intervals${scope}.`;
  const briefTrials = range === '1' ? 'One trial each.' : `${range} trials, 95% CIs.`;
  const lineWith = (names: string) => sentences(names && `${names}.`, briefTrials);
  const { systems, load } = formatSharedSetup(means, choices);
  // several systems are named at their marks
  const essential = bySystem(means).length > 1 ? capitalize(load) : systems;
  return {
    full: sentences(setupSentence(means, choices), trials),
    brief: lineWith(joinWithCommas(systems, load)),
    shorter: [lineWith(essential), briefTrials],
  };
}

function trialRange(means: readonly ConfigurationSummary[], statistic?: DrawnStatistic): string {
  const counts = means.map((mean) => (statistic && mean.means[statistic]?.trials) ?? mean.trials.length);
  return [...new Set([Math.min(...counts), Math.max(...counts)])].join(' to ');
}

/** Returns ` (20 for dqlite, 3 for etcd)` if the systems differ in their number of trials. */
function trialsBySystem(
  means: readonly ConfigurationSummary[],
  choices: Choices,
  statistic?: DrawnStatistic,
): string {
  const byRange = groupBy(bySystem(means), (system) => trialRange(system, statistic));
  const parts = [...byRange].map(
    ([range, systems]) =>
      `${range} for ${systems.map(([first]) => systemLabel(first, means, choices)).join(' and ')}`,
  );
  return parts.length > 1 ? ` (${parts.join(', ')})` : '';
}

const SOME_TRIALS = / in \d+ of \d+ trials$/;
const TREND = /^throughput .* during the run$/;

/**
 * A sentence for each note of `performance_summary`, with the configurations that have it.
 * @param isComplete whether to name them all, as the long caption does
 * @param statistics what is drawn. Notes on other statistics are left out
 */
export function caveats(
  means: readonly ConfigurationSummary[],
  labelOf: (mean: ConfigurationSummary) => string,
  isComplete = false,
  statistics: readonly DrawnStatistic[] = METRICS,
): string[] {
  const each = means.flatMap((mean) =>
    mean.notes.flatMap((note) => {
      const text = note.replace(SOME_TRIALS, '');
      if (!concernsAny(text, mean, statistics)) return [];
      if (text === NOTES.otherWindow && !isComplete && !hasOtherDivisor(mean, statistics)) return [];
      // in a study, reads and writes are separate runs
      const kind = mean.workload === SLICED_WORKLOAD ? `, ${mean.kind}s` : '';
      return {
        text: text.replace(TREND, 'throughput drifts during the runs'),
        database: mean.database,
        where: labelOf(mean) + kind + note.slice(text.length),
      };
    }),
  );
  return [...groupBy(each, ({ text }) => text)].flatMap(
    ([text, occurrences]) => caveatSentence(text, occurrences, means, isComplete) ?? [],
  );
}

/** States a note, and where it applies. Undefined if the caption leaves the note out. */
function caveatSentence(
  text: string,
  occurrences: readonly { database: ConfigurationSummary['database']; where: string }[],
  means: readonly ConfigurationSummary[],
  isComplete: boolean,
): string | undefined {
  const words = capitalize(formatCaveat(text));
  if (text === NOTES.idle) return isComplete ? `${words}.` : undefined;
  // the picture shows it at its mark
  if (text === NOTES.leaderReplaced && !isComplete) return undefined;
  if (text === NOTES.queued) {
    const databases = new Set(occurrences.map(({ database }) => database));
    const isOfAll = means.every(({ database }) => databases.has(database));
    return isOfAll ? `${words}.` : `With ${[...databases].join(' and ')}, ${text}.`;
  }
  const places = [...new Set(occurrences.map(({ where }) => where))];
  if (text === NOTES.disturbed && places.length > MAX_NAMED)
    return `${words} in ${countRuns(means, text)} of ${countRuns(means)} runs.`;
  const namesPlaces = isComplete || places.length <= MAX_NAMED;
  return `${words} (${namesPlaces ? places.join('; ') : `${places.length} configurations`}).`;
}

/** Runs from different sources can have the same ID. */
function countRuns(means: readonly ConfigurationSummary[], withNote = ''): number {
  const runs = means.flatMap(({ origin, rows }) =>
    rows.filter(({ note }) => (note ?? '').includes(withNote)).map(({ run_id }) => `${origin}\n${run_id}`),
  );
  return new Set(runs).size;
}
