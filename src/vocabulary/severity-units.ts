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
export function readable(storedText: string): string {
  return storedText.replace(/burner(?=\d)/, 'CPU hog ').replace('burner', 'CPU hog');
}

/** The severities that a scenario may have, by unit. A value outside of these limits is most likely a typo. */
export const SEVERITY_LIMITS: Readonly<
  Record<SeverityUnit, { whole?: boolean; least?: number; most: number }>
> = {
  burners: { whole: true, most: 1024 },
  cpus: { least: 0.01, most: 1024 }, // the kernel refuses a limit below 0.01
  MB: { most: 2 ** 20 },
  bytes_per_s: { most: 1e11 },
  ms: { most: 60_000 },
  percent: { most: 100 },
};
