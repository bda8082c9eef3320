// The sentences that the captions and notes of the main figures share.

import { capitalize } from '../../../common/capitalize.js';
import { counted } from '../../../common/counted.js';
import { groupBy } from '../../../common/group.js';
import { formatFailedRequests } from '../../../format/failed-runs.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import { failedFraction } from '../../../results/performance/harm.js';
import { percentileNotes } from '../../../results/performance/percentile-notes.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { USUAL_METRICS } from '../../../results/performance/table.js';
import { disksOfRun, diskTypeOf } from '../../../vocabulary/disks.js';
import { NOTES, SHARED_DISK_CLAUSE } from '../../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../../vocabulary/workloads.js';
import type { Choices } from '../choices.js';
import type { DrawnStatistic } from '../statistic.js';
import { concernsAny, formatCaveat, hasOtherDivisor, invalidatesValue } from './caveats.js';
import { databaseToName, mentionDatabase } from './database-name.js';
import { formatSharedSetup, setupSentence, systemLabel } from './names.js';

const MAX_SHORT_WORDS = 40;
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
  /** The part of `full` that the short caption needs. Default: all of it. */
  trials?: string;
  /** The disks of a study, for the long and the short caption. */
  disks?: Record<'full' | 'brief', string>;
  /** For the line below the picture. */
  brief: string;
  /** If `brief` is too wide, the first of these that fits replaces it. */
  shorter?: readonly string[];
}

export interface CaptionParts {
  subject: string;
  method: Method;
  /** The result of `failedRequests`. */
  failures?: readonly string[];
  findings: readonly string[];
  /** Caveats on what is drawn. */
  notes: readonly string[];
  /** Say how to read the picture. The short caption has them if there is room. */
  definitions?: readonly string[];
  /** Only for the long caption. */
  details?: readonly string[];
  choices: Choices;
}

export function captionsFrom<A>(
  partsOf: (answer: A) => CaptionParts,
): Record<'short' | 'caption', (answer: A) => string> {
  return {
    short: (answer) => shortCaption(partsOf(answer), databaseToName(answer)),
    caption(answer) {
      const {
        subject,
        method,
        failures = [],
        findings,
        notes,
        definitions = [],
        details = [],
      } = partsOf(answer);
      const isDetailed = (note: string) =>
        COUNTED_PLACES.test(note) &&
        details.some((detail) => detail.startsWith(note.replace(COUNTED_PLACES, '')));
      const otherNotes = notes.filter((note) => !isDetailed(note));
      const failed = failureSentence(failures, MAX_LISTED_FAILURES);
      const setup = sentences(method.full, method.disks?.full);
      return sentences(subject, setup, ...findings, failed, ...definitions, ...otherNotes, ...details);
    },
  };
}

/** Says what is plotted, the trials, the error bars, and the caveats that invalidate a value. The system and the load need room. */
function shortCaption(caption: CaptionParts, database?: string): string {
  const { subject, method, failures = [], notes, definitions = [] } = caption;
  const failed = failureSentence(failures, 1);
  const serious = notes.filter(invalidatesValue);
  const withoutReasons = serious.map((note) => note.replace(/, (which|so) .*?(?= \(|\.$)/, ''));
  const withoutPlaces = withoutReasons.map((note) => note.replace(/ \(.*\)\.$/, ' (in some cases).'));
  const trials = method.trials ?? method.full;
  const briefTrials = method.shorter?.at(-1) ?? method.brief;
  const briefest = [briefTrials, serious.length > 0 && 'Caveats apply.'];
  const candidates = [
    [method.full, ...definitions, ...serious],
    [trials, ...definitions, ...withoutReasons],
    [trials, definitions.find(Boolean), ...withoutReasons],
    // a study's disks take the room of the words on its trials
    ...(method.disks ? [[briefTrials, ...definitions, ...withoutReasons]] : []),
    [method.full, ...withoutReasons],
    [trials, ...withoutReasons],
    [trials, ...withoutPlaces],
    [briefTrials, ...withoutPlaces],
    [briefTrials, withoutPlaces[0], 'Other caveats apply.'],
    briefest,
  ].map((parts) => sentences(subject, failed, ...parts, method.disks?.brief));
  const fits = (text: string) => mentionDatabase(text, database).split(/\s/).length <= MAX_SHORT_WORDS;
  // the trials and the caveats matter more than the disks
  return [...candidates, sentences(subject, failed, ...briefest)].find(fits) ?? sentences(subject, failed);
}

const MAX_LISTED_FAILURES = 8;

function failureSentence(failures: readonly string[], maxListed: number): string {
  const others = failures.length - maxListed;
  const more = others > 0 && `and over 1% in ${counted(others, 'more case')}`;
  return failures.length > 0
    ? `Of the requests, ${joinWithCommas(failures.slice(0, maxListed).join('; '), more)}.`
    : '';
}

/** Returns `85% failed (Packet loss, writes)` for each summary with failed requests, the worst first. */
export function failedRequests(
  summaries: readonly ConfigurationSummary[],
  labelOf: (summary: ConfigurationSummary) => string,
): string[] {
  const worstFirst = summaries
    .filter(formatFailedRequests)
    .sort((a, b) => failedFraction(b) - failedFraction(a));
  return worstFirst.map((summary) => {
    const place = joinWithCommas(labelOf(summary), summary.kind !== 'request' && `${summary.kind}s`);
    return `${formatFailedRequests(summary)} (${place})`;
  });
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
  const withSpread = means.filter(({ rows }) => rows.length > 1);
  const hasDots = withSpread.some(({ isImprecise }) => isImprecise);
  const hasErrorBars = !hasDots || withSpread.some(({ isImprecise }) => !isImprecise);
  const marks = [
    hasErrorBars && `error bars: 95% confidence intervals${scope}`,
    hasDots && 'small dots: single trials',
  ];
  const trials =
    range === '1'
      ? 'One trial each, so no error bars.'
      : `Means of ${range} trials${trialsBySystem(means, choices, statistic)}; ${marks.filter(Boolean).join('; ')}.`;
  const briefMarks = joinWithCommas(hasDots ? 'trials (small dots)' : 'trials', hasErrorBars && '95% CIs');
  const briefTrials = range === '1' ? 'One trial each.' : `${range} ${briefMarks}.`;
  const lineWith = (names: string) => sentences(names && `${names}.`, briefTrials);
  const { systems, load } = formatSharedSetup(means, choices);
  // several systems are named at their marks
  const essential = bySystem(means).length > 1 ? capitalize(load) : systems;
  return {
    full: sentences(setupSentence(means, choices), trials),
    disks: disksSentences(means),
    trials,
    brief: lineWith(joinWithCommas(systems, load)),
    shorter: [lineWith(essential), briefTrials],
  };
}

function disksSentences(means: readonly ConfigurationSummary[]): Method['disks'] {
  const ofStudies = means.filter((mean) => mean.workload === SLICED_WORKLOAD && disksOfRun(mean));
  if (ofStudies.length === 0) return undefined;
  const listed = (describe: (mean: ConfigurationSummary) => string | undefined) =>
    `Disks: ${[...new Set(ofStudies.map(describe))].join('; or ')}.`;
  return { full: listed(disksOfRun), brief: listed(diskTypeOf) };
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
  statistics: readonly DrawnStatistic[] = USUAL_METRICS,
): string[] {
  const each = means.flatMap((mean) =>
    [...mean.notes, ...statistics.flatMap((statistic) => percentileNotes(mean, statistic))].flatMap(
      (note) => {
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
      },
    ),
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
  if (text === NOTES.sharedDisk) return `${capitalize(SHARED_DISK_CLAUSE)}.`;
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
