import type { Queryable } from '../../results/core/query.js';
import { isUnrecovered } from '../../results/derived/impacts.js';
import type { SystemRuns } from '../../results/derived/system-runs.js';
import { formatCommonestError } from '../causes.js';
import { faultRowsOf } from './rows.js';

const REFUSED_BY_LOOPBACK = /refused.*(127\.0\.0\.1|::1|localhost)/i;

/** Returns a line for each fault that disrupted the clients, with the error that they saw most. */
export async function clientErrors(data: Queryable, { runs, impacts }: SystemRuns): Promise<string[]> {
  const lines: string[] = [];
  for (const [name, label] of faultRowsOf(runs)) {
    const impact = impacts.find(({ scenario }) => scenario === name);
    const error = await formatCommonestError(data, impact?.runs ?? []);
    if (!error) continue;
    lines.push(`Most common error (${label}), ${error}`);
    if (impact!.runtime === 'attached' && impact!.runs.some(isUnrecovered) && REFUSED_BY_LOOPBACK.test(error))
      lines.push(
        'This machine refused the connections to the end. If that port is a tunnel, as of kubectl port-forward, the tunnel may have ended, and not the service.',
      );
  }
  return lines;
}
