import { cached } from '../core/query.js';
import { factorOf } from './effects.js';
import { failedRequests } from './failed-requests.js';
import type { Finding } from './finding.js';
import { harmedRuns } from './harmed-runs.js';
import { longestOutage, worstDrop } from './outages.js';
import { roleResults } from './slowdowns.js';

/**
 * What happened in all runs, including failed ones, in a fixed order: inconsistent data, lost writes, failed runs,
 * no recovery, failed requests, the worst slowdown of each role (the largest first), the longest outage, and the worst drop.
 */
export const findingsOf = cached(async (data): Promise<Finding[]> => {
  const slowdowns = (await roleResults(data)).flatMap(({ finding }) => finding ?? []);
  slowdowns.sort((a, b) => factorOf(b.further ?? b.worst) - factorOf(a.further ?? a.worst) || 0);
  return [
    ...(await harmedRuns(data)),
    ...(await failedRequests(data)),
    ...slowdowns,
    ...(await longestOutage(data)),
    ...(await worstDrop(data)),
  ];
});
