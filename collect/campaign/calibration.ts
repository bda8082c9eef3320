import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import { CAPTURE } from '../capture/format.js';
import { shareOfCapacity } from '../model/client-settings.js';
import type { PlannedRun } from '../model/planned-run.js';
import { DURATION_S, loadKey } from '../planning/calibrations.js';
import type { Findings } from '../run/findings.js';
import { RESUME_ADVICE } from './campaign.js';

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
