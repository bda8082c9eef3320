// A study with one operation type has the same workload as one with both. Only its slices tell them apart.

import type { Queryable } from '../../results/core/query.js';
import { slicedRuns } from '../../results/runs/conditions.js';
import { allRuns } from '../../results/runs/run.js';
import type { Run } from './values.js';
import { MEASURED_SEPARATELY } from './workloads.js';

/** Corrects the description of the runs' workload, if their studies have only reads or only writes. */
export async function withOnlyKind(data: Queryable, runs: readonly Run[], text: string): Promise<string> {
  const campaigns = new Set(runs.map(({ campaign }) => campaign));
  const studyRuns = (await allRuns(data)).filter(({ campaign }) => campaigns.has(campaign));
  const runIds = new Set(studyRuns.map(({ run_id }) => run_id));
  const sliced = (await slicedRuns(data)).filter(({ run_id }) => runIds.has(run_id));
  const [kind, otherKind] = new Set(sliced.map((run) => run.kind));
  return kind && !otherKind ? text.replaceAll(MEASURED_SEPARATELY, `only ${kind}s`) : text;
}
