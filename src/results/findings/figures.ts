// The figures that show the results of a configuration, the best first.

import { NO_FAULT } from '../../vocabulary/faults.js';
import type { Queryable } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import { bySystem } from '../derived/systems.js';
import { runsAsTrials } from '../derived/trials.js';
import { roleOf } from '../performance/order.js';
import type { Subject } from './finding.js';

/** Unlike `overview`, these have every level and load. */
export function performanceFigures(subject: Subject, first: 'throughput' | 'latency'): string[] {
  if (subject.fault === NO_FAULT) return ['baseline'];
  const role = roleOf(subject);
  const roles = role === 'control' ? ['leader', 'follower'] : [role];
  const second = first === 'throughput' ? 'latency' : 'throughput';
  return [first, second].flatMap((quantity) => roles.map((name) => `${name}-${quantity}`));
}

/** A timeline has all of a user's logs, and the worst faults of one system. Of several systems, it only has one fault. */
export async function outageFigures(data: Queryable, subject: Subject): Promise<string[]> {
  const hasSeveralSystems = bySystem(await runsAsTrials(data)).length > 1;
  const figures =
    hasSeveralSystems && !isOwnLoad(subject) ? ['databases', 'timeline'] : ['timeline', 'databases'];
  return ['stated-outages', ...figures, 'every-request'];
}
