import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { CALIBRATION_SCENARIO } from '../../src/vocabulary/workloads.js';
import { shareOfCapacity } from '../model/client-settings.js';
import type { Configuration, NamedConfiguration } from '../model/planned-run.js';
import { disksOf } from './disks.js';

// A scenario can give its request rate as a percentage of the cluster's capacity, which is the highest number of requests per second that
// the cluster can answer. A calibration is an extra run that measures this capacity.

/** On a quiet machine, a calibration of this duration gives the capacity to within a few per cent. */
export const DURATION_S = 10;

/** Plans a calibration for each load whose rate is a percentage of the capacity. A calibration is a closed loop without a fault. */
export function calibrationsOf(configurations: readonly NamedConfiguration[]): NamedConfiguration[] {
  const calibrations = new Map<string, NamedConfiguration>();
  for (const configuration of configurations) {
    const { client } = configuration;
    if (!client || shareOfCapacity(client) === null) continue;
    calibrations.set(loadKey(configuration), {
      ...configuration,
      scenario: CALIBRATION_SCENARIO,
      durationS: DURATION_S,
      faults: [],
      // without a slow disk, a calibration keeps the default disks
      comparedFaults: disksOf(configuration).delaysFlushes ? ['disk-delay'] : undefined,
      // `final_reads` reads every key once more after the workload. It is turned off, because those reads would count towards the capacity
      client: { ...client, arrivals: 'closed', final_reads: undefined },
      calibrates: true,
    });
  }
  return [...calibrations.values()].map((one, i) => {
    const suffix = one.release === DEFAULT_RELEASE ? [] : [one.release];
    const name = [CALIBRATION_SCENARIO, one.workload, ...(i > 0 ? [i + 1] : []), ...suffix].join('-');
    return { ...one, name };
  });
}

/** Returns a key for the settings that the capacity depends on. Time-outs that only expire during a fault are not among them. */
export function loadKey(run: Configuration): string {
  const { release, workload, workers, client, nodeSettings = {} } = run;
  const { count, voters, cpus, volume_MB, flush_ms, busy_timeout_ms } = nodeSettings;
  const { mix, keys, zipf, value_bytes, padding, policy, release: clientRelease = release } = client!;
  const nodeKey = [
    release,
    count,
    voters,
    cpus,
    volume_MB,
    flush_ms,
    busy_timeout_ms,
    disksOf(run).delaysFlushes,
  ];
  return JSON.stringify([
    workload,
    workers,
    mix,
    keys,
    zipf,
    value_bytes,
    padding,
    policy,
    clientRelease,
    ...nodeKey,
  ]);
}
