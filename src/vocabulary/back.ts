/** Service is back if so many seconds at the end of the load are good, taken together. A run must leave time for them. */
export const BACK_FOR_S = 5;
