import { groupBy } from '../../common/group.js';
import type { Queryable } from '../core/query.js';
import { takesNodeAway } from '../derived/leader-losses.js';
import { plannedFaults } from '../runs/milestones.js';
import { type NewLeader, newLeadersByRun } from '../runs/new-leaders.js';
import type { Subject } from './finding.js';
import { subjectByRun } from './subjects.js';

export interface LeaderChanges {
  configuration: Subject;
  /** How many runs had a leader. */
  runs: number;
  /** For each run whose leader was replaced, its new leaders in order. */
  replaced: NewLeader[][];
  /** For each run with a new leader since its first fault, when that came. */
  afterS: number[];
}

/** What became of the leader in each configuration that has one, including the runs that are in no mean. */
export async function leaderChanges(data: Queryable): Promise<LeaderChanges[]> {
  const newLeaders = await newLeadersByRun(data);
  const watched = [...(await subjectByRun(data))].filter(([runId]) => newLeaders.has(runId));
  return [...groupBy(watched, ([, configuration]) => configuration)].map(([configuration, runs]) => {
    const replaced = runs.map(([runId]) => newLeaders.get(runId) ?? []).filter(({ length }) => length > 0);
    const afterS = replaced.flatMap(
      (leaders) => leaders.find(({ after_s }) => after_s !== null)?.after_s ?? [],
    );
    return { configuration, runs: runs.length, replaced, afterS };
  });
}

const HANDOVERS = ['transfer', 'remove', 'upgrade'];

/** Whether a fault ends the term of a node that may be the leader. */
export function impliesNewLeader(configuration: Subject): boolean {
  const planned = plannedFaults(configuration);
  const faults =
    planned.length > 0 ? planned : [{ kind: configuration.fault, target: configuration.target_role }];
  return faults.some(
    ({ kind, target }) => !target.endsWith('follower') && (takesNodeAway(kind) || HANDOVERS.includes(kind)),
  );
}
