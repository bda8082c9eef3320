// The rules by which a run is disrupted, healthy and back. docs/reference/disruption.md outlines them, and a test holds them against made-up truths.

import { MIN_HABIT } from '../core/late-seconds.js';

/** A second is bad if more than this share of its reads, or of its writes, is late, above the share before the fault. */
export const MAX_LATE_SHARE = 0.05;
/** Service was healthy if at most this share of the reads, and of the writes, was late in so many seconds before the fault. */
export const HEALTHY = { maxLateShare: 0.1, seconds: 3 } as const;
/** Requests without a late one among them show that a disruption was over, unless that happens by chance more often than this. */
export const MAX_CHANCE = 0.001;

/** Whether a disruption that ended so long after the lift of its fault has lasted until then. */
export const isAroundLift = (afterLiftS: number): boolean => afterLiftS >= -0.5 && afterLiftS <= 2;

export interface Tally {
  readonly offered: number;
  readonly late: number;
}

export function tallyOf(parts: readonly Tally[]): Tally {
  return parts.reduce(
    (sum, one) => ({ offered: sum.offered + one.offered, late: sum.late + one.late }),
    NONE,
  );
}

export const NONE: Tally = { offered: 0, late: 0 };

export const shareOf = ({ offered, late }: Tally): number => (offered > 0 ? late / offered : 0);

/**
 * Returns how many of `offered` requests may be late by the errors that also came `before` the fault. Both counts vary by chance, which
 * `deviations` allows for. It stays well below all requests, so that a full outage is never excused.
 */
export function usualLate(offered: number, before: Tally, deviations: number): number {
  const share = shareOf(before);
  if (share === 0) return 0;
  const deviation = Math.sqrt(offered * share * (1 - share) * (1 + offered / before.offered));
  return Math.min(offered * share + deviations * deviation, (offered * (1 + share)) / 2);
}

export function isTooLate({ offered, late }: Tally, before: Tally, deviations: number): boolean {
  return late > offered * MAX_LATE_SHARE + usualLate(offered, before, deviations) + 1e-9;
}

/** What recurs before the fault is normal after it too, up to this multiple of its worst case. */
export const NORMAL_MARGIN = 2;

export interface Pause {
  readonly fromS: number;
  readonly toS: number;
}

/** Returns how long a pause may be without being the fault's. It is 0 unless pauses recur before the fault. */
export function normalPauseS(pauses: readonly Pause[], faultS: number | null): number {
  const earlier = pauses.filter(({ fromS, toS }) => toS > fromS && toS <= (faultS ?? 0));
  if (new Set(earlier.map(({ toS }) => Math.floor(toS))).size < MIN_HABIT) return 0;
  return NORMAL_MARGIN * earlier.reduce((longest, { fromS, toS }) => Math.max(longest, toS - fromS), 0);
}

/** The gaps between the seconds in which something happened. */
export function pausesBetween(seconds: Iterable<number>): Pause[] {
  const sorted = [...seconds].sort((a, b) => a - b);
  return sorted.flatMap((second, i) => {
    const next = sorted[i + 1] ?? second;
    return next > second + 1 ? { fromS: second + 1, toS: next } : [];
  });
}
