// The figures that show the results of a configuration, the best first.

import { NO_FAULT } from '../../vocabulary/faults.js';
import { isOwnLoad } from '../core/run-filters.js';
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

/** A timeline has a user's logs and series, but only some faults of a campaign. */
export function outageFigures(subject: Subject): string[] {
  const figures = isOwnLoad(subject) ? ['timeline', 'databases'] : ['databases', 'timeline'];
  return ['stated-outages', ...figures, 'every-request'];
}
