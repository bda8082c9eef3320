import { counted } from '../common/counted.js';
import type { Queryable } from '../results/core/query.js';
import { commonestError } from '../results/derived/commonest-error.js';
import { type RunImpact, wasDownBefore } from '../results/derived/impacts.js';
import { countText } from './units.js';

/**
 * Returns `100 times: "connection refused"`, or `100 of 180 times: …` if there were other errors too, for the runs that were disrupted.
 * Undefined if none was, or if requests were only late.
 */
export async function formatCommonestError(
  data: Queryable,
  runs: readonly RunImpact[],
): Promise<string | undefined> {
  const disrupted = runs.filter((run) => run.disruption_s || wasDownBefore(run)).map(({ run_id }) => run_id);
  const most = disrupted.length > 0 ? await commonestError(data, disrupted) : undefined;
  if (!most) return undefined;
  const share = most.attempts < most.total ? `${countText(most.attempts)} of ` : '';
  return `${share}${counted(most.total, 'time')}: ${JSON.stringify(most.error)}`;
}
