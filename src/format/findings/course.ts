// What happened within the runs, which a mean over their whole length would hide.

import { counted } from '../../common/counted.js';
import type { Queryable } from '../../results/core/query.js';
import { causesLeaderLoss } from '../../results/derived/leader-losses.js';
import type { Subject } from '../../results/findings/finding.js';
import { leaderChanges } from '../../results/findings/leader-changes.js';
import { phaseRatesByRun } from '../../results/runs/phase-rates.js';
import { formatPhaseRates, stepsDiffer } from '../phase-rates.js';
import { formatFirstChanges } from '../tables/leaders.js';
import type { SubjectWords } from './subjects.js';

/** Gives the rates of the first of the subjects whose faults change during a run. */
export async function remarksOnSteps(
  data: Queryable,
  subjects: readonly Subject[],
  words: SubjectWords,
): Promise<string[]> {
  const byRun = await phaseRatesByRun(data);
  for (const subject of subjects) {
    const trials = subject.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    if (stepsDiffer(trials[0]?.steps ?? []))
      return [`Throughput${words.where(subject)} is ${formatPhaseRates(trials)}.`];
  }
  return [];
}

/** Reports a new leader where the fault does not imply one, preferably for one of the subjects. A study has its note instead. */
export async function remarksOnLeader(
  data: Queryable,
  subjects: readonly Subject[],
  words: SubjectWords,
): Promise<string[]> {
  const all = (await leaderChanges(data)).filter(
    (changes) => formatFirstChanges(changes) && !causesLeaderLoss(changes.configuration),
  );
  const first = all.find((changes) => subjects.includes(changes.configuration)) ?? all[0];
  if (!first) return [];
  const { configuration, replaced, runs } = first;
  const when = `after ${formatFirstChanges(first)}${runs > 1 ? `, in ${replaced.length} of ${runs} runs` : ''}`;
  const others = all.length > 1 ? `; also in ${counted(all.length - 1, 'other configuration')}` : '';
  return [`The leader was replaced${words.where(configuration)} ${when}${others}.`];
}
