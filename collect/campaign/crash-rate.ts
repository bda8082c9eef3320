// A leader crash shows its outage only if the cluster kept up with the requests before it.

import type { Campaign } from './campaign.js';
import type { Subject } from './subjects.js';

/** Above this fraction of the healthy cluster's throughput, requests queue even without a fault. */
const MAX_LOAD = 0.8;
/** The requests of an outage queue up. At this load, they are served in a third of its time. */
const LOWERED_LOAD = 0.25;

/**
 * Lowers the default rate of a subject's crash runs if it is too high. Returns a sentence that says so.
 * @param measureCapacity returns the requests per second that a healthy cluster serves
 */
export async function lowerCrashRate(
  { runs }: Pick<Campaign, 'runs'>,
  { release, combination, study }: Subject,
  measureCapacity: () => Promise<number>,
): Promise<string | undefined> {
  const crashes = runs.filter(
    (run) => run.release === release && run.combination?.name === combination?.name,
  );
  const client = crashes[0]?.client;
  if (!study.hasDefaultCrashRate || typeof client?.rate !== 'number') return undefined;

  const capacity = await measureCapacity();
  if (client.rate <= MAX_LOAD * capacity) return undefined;
  const rate = Math.max(1, roundRate(LOWERED_LOAD * capacity));
  for (const run of crashes) run.client = { ...client, rate };
  return (
    `it serves about ${roundRate(capacity)} requests/s without a fault, so its leader crash gets ${rate} ` +
    `instead of ${client.rate}. To choose the rate, set crash.client.rate`
  );
}

const roundRate = (perS: number): number => Math.round(Number(perS.toPrecision(2)));
