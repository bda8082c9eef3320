import { groupBy } from '../../common/group.js';
import type { Queryable } from '../core/query.js';
import { type NewLeader, newLeadersByRun } from '../runs/new-leaders.js';
import type { Subject } from './finding.js';
import { subjectByRun } from './subjects.js';

export interface LeaderChanges {
  configuration: Subject;
  /** How many runs had a leader. */
  runs: number;
  /** For each run whose leader was replaced, its new leaders in order. */
  replaced: NewLeader[][];
}

/** What became of the leader in each configuration that has one, including the runs that are in no mean. */
export async function leaderChanges(data: Queryable): Promise<LeaderChanges[]> {
  const newLeaders = await newLeadersByRun(data);
  const watched = [...(await subjectByRun(data))].filter(([runId]) => newLeaders.has(runId));
  return [...groupBy(watched, ([, configuration]) => configuration)].map(([configuration, runs]) => ({
    configuration,
    runs: runs.length,
    replaced: runs.map(([runId]) => newLeaders.get(runId) ?? []).filter(({ length }) => length > 0),
  }));
}
