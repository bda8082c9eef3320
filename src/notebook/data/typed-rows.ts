// The library's typed rows. They are computed from single requests, so they say which runs they omit.

import { cached, type Queryable } from '../../results/core/query.js';
import { configurationsOrNone } from '../../results/derived/configurations.js';
import { omittedRunsNote } from '../../results/derived/left-out.js';
import { summary as summaryRows } from '../../results/derived/summary.js';
import { trials as trialRows } from '../../results/derived/trials.js';

const noteOnce = cached(async (data) => {
  const note = await omittedRunsNote(data);
  if (note) console.warn(`note: ${note}`);
});

function withNote<Rows>(read: (data: Queryable) => Promise<Rows>): (data: Queryable) => Promise<Rows> {
  return (data) => noteOnce(data).then(() => read(data));
}

/** The configurations of the runs with single requests. The table `performance_summary` also has a study's. */
export const configurations = withNote(configurationsOrNone);
/** The trials with single requests, in the order of run_id. The table `performance` also has a study's. */
export const trials = withNote(trialRows);
/** The reads and the writes of each whole run with single requests. The table `performance` also has a study's. */
export const summary = withNote(summaryRows);
