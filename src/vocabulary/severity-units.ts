export const SEVERITY_UNITS = {
  burners: 'processes that use all the CPU time they get',
  cpus: 'CPUs that the node may use',
  MB: 'memory in units of 2^20 bytes (MiB)',
  bytes_per_s: 'bytes a second',
  ms: 'milliseconds',
  percent: 'percent',
} as const;

export type SeverityUnit = keyof typeof SEVERITY_UNITS;

/** Datasets call a CPU hog a “burner”. For display, `burners` becomes `CPU hogs`, and `burner2` becomes `CPU hog 2`. */
export function displayName(storedText: string): string {
  return storedText.replace(/burner(?=\d)/, 'CPU hog ').replace('burner', 'CPU hog');
}

/** The severities that a scenario may have, by unit. A value outside of these limits is most likely a typo. */
export const SEVERITY_LIMITS: Readonly<
  Record<SeverityUnit, { isInteger?: boolean; min?: number; max: number }>
> = {
  burners: { isInteger: true, max: 1024 },
  cpus: { min: 0.01, max: 1024 }, // the kernel refuses a limit below 0.01
  MB: { max: 2 ** 20 },
  bytes_per_s: { max: 1e11 },
  ms: { max: 60_000 },
  percent: { max: 100 },
};
