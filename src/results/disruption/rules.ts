// The rules by which a run is disrupted, healthy and back. docs/method.md tells them, and a test holds them against made-up truths.

/** A request is late if it has not succeeded this long after it was due. The table `seconds` counts by the same time. */
export const IN_TIME_S = 1;
/** A second is bad if more than this share of its reads, or of its writes, is late, above the share before the fault. */
export const MAX_LATE_SHARE = 0.05;
/** Service is back if so many seconds at the end of the load are good, taken together. */
export const BACK_FOR_S = 5;
/** Service was healthy if at most this share of the reads, and of the writes, was late in so many seconds before the fault. */
export const HEALTHY = { maxLateShare: 0.1, seconds: 3 } as const;
/** Requests without a late one among them show that a disruption was over, unless that happens by chance more often than this. */
export const MAX_CHANCE = 0.001;

/** Returns SQL for the most late requests that chance explains, among `n` of which each is late with the probability `share`. */
export const byChance = (n: string, share: string | number, deviations: number): string =>
  `(${n} * ${share} + ${deviations} * sqrt(${n} * ${share} * (1 - ${share})))`;
