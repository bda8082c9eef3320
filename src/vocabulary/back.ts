/** Service is back if so many seconds at the end of the load are good, taken together. A run must leave time for them. */
export const BACK_FOR_S = 5;

/** A request is late if it has not succeeded this long after it was due. All stored results count by this time. */
export const LATE_AFTER_S = 1;
