import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { CALIBRATION_SCENARIO } from '../../src/vocabulary/workloads.js';
import { CAPTURE } from '../capture/format.js';
import { shareOfCapacity } from '../model/client-settings.js';
import type { Configuration, NamedConfiguration, PlannedRun } from '../model/planned-run.js';
import type { Findings } from '../run/findings.js';
import { RESUME_ADVICE } from './campaign.js';

// A scenario can give its request rate as a percentage of the cluster's capacity, which is the highest number of requests per second that
// the cluster can answer. A calibration is an extra run that measures this capacity.

/** On a quiet machine, a calibration of this duration gives the capacity to within a few per cent. */
const DURATION_S = 10;
/** An uncertain calibration is repeated with twice the duration, up to this limit. */
const MAX_DURATION_S = 40;
/** A calibration is uncertain if its relative error, or the share of the CPU that other programs used, is larger than this. */
const MAX_ERROR = 0.1;

/** Returns the plan for a run that is being made for the nth time, from 1. Only a calibration changes: it lasts longer each time. */
export function planForTry(planned: PlannedRun, tryNumber: number): PlannedRun {
  if (!planned.calibrates) return planned;
  return { ...planned, durationS: Math.min(DURATION_S * 2 ** (tryNumber - 1), MAX_DURATION_S) };
}

export function whyUncertain({ other_cpu_fraction: others }: Findings, capture: string): string | undefined {
  const percent = (share: number) => `${(100 * share).toFixed(0)} %`;
  if (others !== null && others > MAX_ERROR)
    return `the capacity was measured while other programs used ${percent(others)} of the CPU`;
  const error = relativeError(readFileSync(join(capture, CAPTURE.results, 'attempts.csv'), 'utf8'));
  return error > MAX_ERROR ? `the capacity is only known to ± ${percent(error)}` : undefined;
}

const BATCHES = 5;
/** Student's t for the 95 % interval of a mean of BATCHES values. */
const STUDENT_T = 2.776;

/** Returns the relative error of the client's rate (95 % interval; 0.1 means ± 10 %), from the rates in equally long batches of a run. */
function relativeError(attemptsCsv: string): number {
  const flushes = [...attemptsCsv.matchAll(/^#flushed,(\d+),\d+,(\d+)$/gm)];
  const totals = flushes.map(([, at, count]) => ({ at: Number(at), count: Number(count) }));
  const [first, last] = [totals[0]!, totals.at(-1)!];
  const mean = (last.count - first.count) / BATCHES;
  const countAfter = (batch: number) =>
    totals.findLast(({ at }) => at <= first.at + ((last.at - first.at) * batch) / BATCHES)!.count;
  let squares = 0;
  for (let i = 1; i <= BATCHES; i++) squares += (countAfter(i) - countAfter(i - 1) - mean) ** 2;
  return (STUDENT_T * Math.sqrt(squares / (BATCHES - 1) / BATCHES)) / mean;
}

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
function loadKey({ release, workload, workers, client, nodeSettings = {} }: Configuration): string {
  const { count, voters, volume_MB, busy_timeout_ms } = nodeSettings;
  const { mix, keys, zipf, value_bytes, policy, release: clientRelease = release } = client!;
  const nodeKey = [release, count, voters, volume_MB, busy_timeout_ms];
  return JSON.stringify([workload, workers, mix, keys, zipf, value_bytes, policy, clientRelease, ...nodeKey]);
}

/** Reads the capacity, in requests per second, from the calibration in the same block. Returns null if the run does not need it. */
export async function readCapacity(planned: PlannedRun, runs: readonly PlannedRun[], captures: string) {
  if (!planned.client || shareOfCapacity(planned.client) === null) return null;
  const calibration = runs.find(
    (run) => run.calibrates && run.block === planned.block && loadKey(run) === loadKey(planned),
  )!;
  const folder = join(captures, calibration.run_id);
  const text = readIfThere(join(folder, CAPTURE.results, 'client.json')) ?? '{}';
  const { started_ns, ended_ns, totals } = JSON.parse(text);
  if (totals?.ok > 0) return totals.ok / ((ended_ns - started_ns) / 1e9);
  throw new UserError(
    `${planned.run_id} needs the capacity that ${calibration.run_id} failed to measure. Remove the folder ${folder}. ${RESUME_ADVICE}`,
  );
}
