/** Service is only back if at least so many seconds after the outage are as good as those before the fault. A run must leave time for them. */
export const BACK_FOR_S = 5;

/** A request is late if it has not succeeded this long after it was due. All stored results count by this time. */
export const LATE_AFTER_S = 1;

/** What the time after an outage says beside the time before the fault. */
export const ENDINGS = {
  back: 'as good as before the fault',
  worse: 'more requests fail, or are late',
  unclear: 'there are too few requests to tell',
  'too short': `the load ended less than ${BACK_FOR_S} s after the outage`,
} as const;

export type Ending = keyof typeof ENDINGS;

/** What the zeros at the end of a time series can mean. */
export const FINAL_ZEROS = ['load-ended', 'outage'] as const;
export type FinalZeros = (typeof FINAL_ZEROS)[number];
