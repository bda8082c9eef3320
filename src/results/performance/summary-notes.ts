// The notes of a configuration's summary: those of its trials, and what its means and ratios leave out.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { sharesDisk } from '../../vocabulary/disks.js';
import { CONTROL_FAULT, faultDescription } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR, NOTES } from '../../vocabulary/notes.js';
import { sharesMachine } from '../../vocabulary/runtimes.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import type { Estimate } from '../core/interval.js';
import { isZeroLevel } from '../derived/baseline.js';
import type { AttemptedConfiguration } from './attempted.js';
import { countExcluded } from './excluded-runs.js';
import { type BlockValue, pairedBlocks } from './ratio.js';
import { type Metric, type PerformanceRow, USUAL_METRICS } from './table.js';

type Means = Record<Metric, Estimate | null>;

export function notesOnMeans(configuration: AttemptedConfiguration, means: Means): string[] {
  const { rows } = configuration;
  if (rows.length === 0) return [];
  return [...trialNotes(rows), ...missingValueNotes(rows, means), ...failedRunNotes(configuration)];
}

/** Lists each note once. If only some trials have it, it says how many: `… in 2 of 6 trials`. */
function trialNotes(rows: readonly PerformanceRow[]): string[] {
  const notes = rows.flatMap((row) => row.note?.split(NOTE_SEPARATOR) ?? []);
  const occurrencesByNote = groupBy(notes, (note) => note);
  return [...occurrencesByNote].map(([note, occurrences]) => {
    const needsCount = occurrences.length < rows.length || note === NOTES.leaderReplaced;
    return needsCount ? `${note} in ${occurrences.length} of ${rows.length} trials` : note;
  });
}

function missingValueNotes(rows: readonly PerformanceRow[], means: Means): string[] {
  const notes: string[] = [];
  for (const metric of USUAL_METRICS) {
    const mean = means[metric];
    if (!mean) continue;
    const missing = rows.length - mean.trials;
    // A withdrawn value already has its own note.
    const withdrawn = rows.filter((row) => row[metric] === null && row.note?.includes(NOTES.withdrawn));
    if (missing > withdrawn.length) notes.push(`no ${metric} in ${missing} of ${rows.length} trials`);
  }
  return notes;
}

function failedRunNotes(configuration: AttemptedConfiguration): string[] {
  const systemFailures = countExcluded(configuration, 'system');
  const toolkitFailures = countExcluded(configuration, 'toolkit');
  const notes: string[] = [];
  if (systemFailures > 0) notes.push(`the mean leaves out ${counted(systemFailures, 'failed run')}`);
  if (toolkitFailures > 0)
    notes.push(`the mean leaves out ${counted(toolkitFailures, 'run')} that the toolkit could not measure`);
  return notes;
}

/** Returns a note if a paired ratio leaves out trials, because the other side lacks their block. */
export function notesOnPairing(own: readonly BlockValue[], baseline: readonly BlockValue[]): string[] {
  const blocks = new Set(pairedBlocks(own, baseline));
  const usesEveryTrial = own.concat(baseline).every(({ block }) => blocks.has(block));
  return usesEveryTrial ? [] : [`the ratio uses the ${blocks.size} blocks in common with the baseline`];
}

/** An injector that changes no metric by more than this factor distorts nothing. */
const MAX_INJECTOR_FACTOR = 1.1;

type WithRatios = AttemptedConfiguration & { ratios: Means };

/** Notes the overhead of an injector that has one, unless its runs without an effect show it to be negligible. */
export function notesOnInjector(summary: WithRatios, all: readonly WithRatios[]): string[] {
  const hasInjector = faultDescription(summary.fault)?.zeroLevelSeverity !== undefined;
  if (!hasInjector || isZeroLevel(summary) || summary.rows.length === 0) return [];

  const keyOf = ({ fault, target_role, kind, rows }: WithRatios) =>
    [fault, target_role, kind, rows[0]?.baseline].join('\n');
  const injectorOnly = all.filter((other) => isZeroLevel(other) && keyOf(other) === keyOf(summary));
  const ratios = injectorOnly.flatMap((other) =>
    USUAL_METRICS.flatMap((metric) => other.ratios[metric] ?? []),
  );
  // An imported fault was injected with the user's own tool.
  if (ratios.length === 0) return summary.source === 'imported' ? [] : [NOTES.injector];
  const distorts = ratios.some(({ value }) => Math.max(value, 1 / value) > MAX_INJECTOR_FACTOR);
  return distorts ? [NOTES.injector] : [];
}

/** Notes a study's fault whose throughput has its whole confidence interval above the baseline and the control. */
export function notesOnGain(summary: WithRatios, all: readonly WithRatios[]): string[] {
  const { fault, kind, workload, rows, ratios } = summary;
  if (workload !== SLICED_WORKLOAD || fault === CONTROL_FAULT || !sharesMachine(summary)) return [];
  // An idle follower has no CPU time or disk bandwidth to leave to the others.
  if (rows.every(({ note }) => note?.includes(NOTES.idle))) return [];

  const control = all.find(
    (other) =>
      other.fault === CONTROL_FAULT && other.kind === kind && other.rows[0]?.baseline === rows[0]?.baseline,
  );
  const controlRatio = control?.ratios.throughput_per_s?.value ?? 1;
  const lowerBound = ratios.throughput_per_s?.low ?? 0;
  if (lowerBound <= Math.max(1, controlRatio)) return [];
  return [sharesDisk(summary) ? NOTES.machineShared : NOTES.onlyCpusShared];
}
