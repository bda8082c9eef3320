/** A CPU limit is a quota of CPU time per period. This period is the kernel's default. */
export const DEFAULT_CPU_PERIOD_MS = 100;

/** In a study, the period is short, so that a slice has many. The kernel refuses a quota below 1 ms. */
export const shortPeriodMs = (cpus: number): number => Math.max(10, Math.ceil(1 / cpus));
