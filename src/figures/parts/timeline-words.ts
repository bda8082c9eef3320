// What `timeline` and `overview` say about a timeline.

import {
  meanDisruptionWords,
  NOT_BACK,
  sicknessWords,
  stallWords,
  withThreshold,
} from '../../answers/disruption-words.js';
import { someLostWords } from '../../answers/impact-words.js';
import { commaList, faultOnRole, number, onRole } from '../../answers/words.js';
import { isOwnLoad, isStated } from '../../results/core/setting.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { type Impact, isNotBack } from '../../results/derived/impacts.js';
import { quantileOf } from '../../results/runs/bins.js';
import type { Timeline } from '../../results/runs/timeline.js';
import { BACK_FOR_S, LATE_AFTER_S } from '../../vocabulary/back.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Choices, labelFor } from './choices.js';
import { allNames } from './names.js';
import { hasBacklogPeak } from './timeline-marks.js';

/** Returns `Crash of the leader, as stated`. */
export function faultHeading(configuration: Configuration, choices: Choices): string {
  const label = labelFor(choices, allNames(configuration));
  if (configuration.fault === NO_FAULT)
    return label ?? noFaultWords(configuration) ?? faultOnRole(configuration);
  const name = label ? `${label} ${onRole(configuration.target_role)}` : faultOnRole(configuration);
  return commaList(name, isStated(configuration) && 'as stated');
}

/** A request log counts as a run without a fault unless its owner states one, but that does not prove that there was none. */
export function noFaultWords(run: Pick<Configuration, 'source' | 'workload' | 'fault'>): string | undefined {
  return run.source === 'imported' && isOwnLoad(run) && run.fault === NO_FAULT
    ? 'No fault stated'
    : undefined;
}

/** Returns `down for 7.1 s`, or `no response for 0.7 s, no outage over 1 s`. Times are means over trials. */
export function outcomeOf(configuration: Impact): string {
  const { runs } = configuration;
  return commaList(
    someLostWords(runs, false),
    stallWords(configuration),
    withThreshold(meanDisruptionWords(configuration, { isShort: true })),
    runs.every(sicknessWords) && runs[0] && sicknessWords(runs[0]),
  );
}

/** What a reader needs to understand the numbers in the picture. */
export function timelineNotes({ rows }: Timeline): string[] {
  const usualWidthsS = rows
    .flatMap(({ median, others }) => [median, ...others])
    .map((bins) =>
      quantileOf(
        bins.map(({ fromS, toS }) => toS - fromS),
        0.5,
      ),
    );
  const hasRecovery = rows.some(({ configuration }) => configuration.runs.some(({ back_s }) => back_s));
  return [
    `Bins: ${rangeWords(usualWidthsS)} s${rows.some(hasBacklogPeak) ? '; the peak is the backlog draining' : ''}.`,
    hasRecovery ? `An outage ends when requests succeed within ${LATE_AFTER_S} s again.` : '',
  ];
}

/** How to read the marks. */
export function timelineDetails({ rows }: Timeline): string[] {
  const types = rows.flatMap(({ milestones }) => milestones.map(({ type }) => type));
  return [
    'Requests count when they end; those without a response count at their start.',
    rows.some(({ configuration }) => configuration.runs.some(isNotBack)) &&
      `“${NOT_BACK}” means that the run ended before service had recovered for ${BACK_FOR_S} s.`,
    rows.some(({ others }) => others.length > 0) &&
      'The highlighted trial has the median outage, and marked events are its own.',
    rows.some(({ configuration }) => configuration.workload === FILLING_WORKLOAD) &&
      'The workload first fills the store, and writes that find it locked fail.',
    types.includes('removal') && 'The time of a fault that was removed is shaded.',
  ].flatMap((sentence) => sentence || []);
}

/** Returns `3` or `3 to 10`. */
export function rangeWords(values: readonly number[]): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map(number))].join(' to ');
}
