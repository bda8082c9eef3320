import { counted } from '../common/counted.js';
import { isOwnLoad } from '../results/core/run-filters.js';
import { wasAlwaysSlow } from '../results/derived/impacts.js';
import type { LimitedRun } from '../results/derived/limits.js';
import { EDGES_S } from '../results/derived/plain-counts.js';
import { NO_EFFECT_SEEN, NO_FAULT } from '../vocabulary/faults.js';
import { LATE_AFTER_S } from '../vocabulary/recovery.js';
import { MEASURES } from './measures.js';
import { formatOutageOfRun, NOT_HEALTHY } from './outage.js';
import { whyNotShownBack } from './recovery.js';
import { SHORT_SECONDS, withUnit } from './units.js';

export const CANNOT_TELL = 'inconclusive';
export const cannotTell = (why: string): string => `${CANNOT_TELL}, because ${why}`;

/** Returns what a run lacks for a pass, or nothing. Each text follows “because”. */
type Condition = (run: LimitedRun) => string | false;

/** What a run must show to pass any limit. It does not pass because nothing was found. */
export const EVIDENCE = {
  complete: ({ status, status_reason }) =>
    status === 'partial' &&
    `the run is incomplete${status_reason ? `: ${status_reason.split('\n')[0]}` : ''}`,
  'healthy before': (run) => {
    if (wasAlwaysSlow(run)) return `${formatOutageOfRun(run)}: if that is normal, raise it with --late-after`;
    if (run.fault === NO_FAULT || run.healthy_before) return false;
    return run.healthy_before === false
      ? NOT_HEALTHY
      : 'no second before the fault shows that service was healthy';
  },
  'fault took effect': ({ fault, fault_confirmed, source }) =>
    // the fault of an imported run is as its owner states it
    fault !== NO_FAULT &&
    !(fault_confirmed ?? source === 'imported') &&
    `its fault was not confirmed${fault_confirmed === null && source === 'measured' ? ` (${NO_EFFECT_SEEN}): give the fault confirm(), or the stack primary()` : ''}`,
  'back at the end': (run) =>
    run.recovered !== true &&
    run.ending !== 'worse' &&
    (run.disruption_s !== null || run.healthy_before !== false) &&
    whyNotShownBack(run),
  'writes read back': ({ unreadable_writes, consistency_reason }) =>
    unreadable_writes! > 0 &&
    (/[^;]*\bunreadable\b.*/.exec(consistency_reason ?? '')?.[0].trim() ??
      `${counted(unreadable_writes!, 'acknowledged write is', 'acknowledged writes are')} unreadable`),
} satisfies Record<string, Condition>;

/** Returns why a run that did not fail cannot show that it keeps a limit. */
export function doubtsOf(run: LimitedRun): string[] {
  return Object.values<Condition>(EVIDENCE).flatMap((condition) => condition(run) || []);
}

/**
 * Returns why plain counts disagree with the disruption of a run that seems to be back.
 * @param unseenS a pause up to this length need not count as a disruption
 */
export function doubtOfLength(run: LimitedRun, unseenS = LATE_AFTER_S): string | undefined {
  const { disruption_s: lengthS, recovered, counted_kind, counted_gap_s, downtime_s, longest_gap_s } = run;
  if (lengthS === null || !recovered) return undefined;
  const exceeds = (leastS: number | null | undefined) => (leastS ?? 0) > lengthS;
  const time = (s: number | null | undefined) => withUnit(SHORT_SECONDS, Number((s ?? 0).toFixed(2)));
  const [count] = [
    exceeds(run.least_by_gap_s) && `no ${counted_kind} succeeded in time for ${time(counted_gap_s)}`,
    exceeds(run.least_by_downtime_s) && `its downtime is ${time(downtime_s)}`,
    exceeds((run.least_by_silence_s ?? 0) - unseenS) && `no response came for ${time(longest_gap_s)}`,
    exceeds((run.thin_s ?? 0) - EDGES_S) && `its file lacks many requests for ${time(run.thin_s)}`,
  ].filter(Boolean);
  return count
    ? `${count}, which an outage of ${time(lengthS)} does not explain: look at its requests with npm run explore`
    : undefined;
}

/** Returns why the lost writes of a run may be more than were counted, unless `doubtsOf` tells it. */
export function doubtOfWrites(run: LimitedRun): string | undefined {
  const { lost_writes: lost, verified_writes: verified, unverified_writes: unverified } = run;
  if (lost === null) return MEASURES.lost_writes.missing(run).why;
  const unchecked = unverified! - (run.unreadable_writes ?? 0);
  if (unchecked > 0)
    return `no read could verify ${counted(unchecked, 'acknowledged write')}: ${isOwnLoad(run) ? 'the load must write each key once, and read all at its end' : 'a scenario needs fresh_keys and final_reads for that'}`;
  if (lost + verified! + unverified! === 0) return 'no write was acknowledged';
  if (lost > 0 && run.abandoned_writes! > 0)
    return `${counted(run.abandoned_writes!, 'write')} may have been acknowledged after the deadline, and lost too: measure again`;
  return undefined;
}
