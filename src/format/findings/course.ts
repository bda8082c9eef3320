// What happened within the runs, which a mean over their whole length would hide.

import { counted } from '../../common/counted.js';
import type { Queryable } from '../../results/core/query.js';
import type { Subject } from '../../results/findings/finding.js';
import { impliesNewLeader, leaderChanges } from '../../results/findings/leader-changes.js';
import { phaseRatesByRun } from '../../results/runs/phase-rates.js';
import { formatPhaseRates, stepsDiffer } from '../phase-rates.js';
import { secondsRange } from '../phrases.js';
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
    if (!stepsDiffer(trials[0]?.steps ?? [])) continue;
    // a backlog may drain after the last step, which would read like a recovery
    const untilLastStep = trials.map(({ after: _, ...rates }) => rates);
    return [
      `Throughput${words.where(subject)} is ${formatPhaseRates(untilLastStep, subject.trials.length)}.`,
    ];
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
    (changes) => changes.afterS.length > 0 && !impliesNewLeader(changes.configuration),
  );
  const first = all.find((changes) => subjects.includes(changes.configuration)) ?? all[0];
  if (!first) return [];
  const { configuration, afterS, runs } = first;
  const when = `after ${secondsRange(afterS)}${runs > 1 ? `, in ${afterS.length} of ${runs} runs` : ''}`;
  const others = all.length > 1 ? `; also in ${counted(all.length - 1, 'other configuration')}` : '';
  return [`The leader was replaced${words.where(configuration)} ${when}${others}.`];
}
