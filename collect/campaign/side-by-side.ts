import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { shareOfCapacity } from '../model/client-settings.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { Runtime } from '../model/runtime.js';
import type { Sampler } from '../observe/sampler.js';
import type { Findings } from '../run/findings.js';
import { KeptClusters } from '../run/kept-clusters.js';
import type { RunOptions } from '../run/run.js';

type Job<T> = (
  clusters: KeptClusters,
  options: Required<Pick<RunOptions, 'whenUp' | 'samplers'>>,
) => Promise<T>;

/** Under the light load of `failover`, five copies of Valkey's example keep two cores 60 % busy. */
const JOBS_PER_CPU = 2.5;
const BYTES_PER_JOB = 2e9;
const MAX_JOBS = 8;
/** The share of other programs, which on a busy host include the runs beside it, from which the machine was too busy. */
const CROWDED_SHARE = 0.4;

/** Guesses how many copies of a system a machine holds. */
export function machineJobs(cpus: number, freeBytes: number): number {
  return Math.max(1, Math.floor(Math.min(cpus * JOBS_PER_CPU, freeBytes / BYTES_PER_JOB, MAX_JOBS)));
}

export function mustRunAlone(
  { calibrates, client, stack, faults }: PlannedRun,
  jobs: number | 'auto' | undefined,
): boolean {
  return Boolean(
    calibrates ||
      // a rate in percent needs the result of an earlier run
      (client && shareOfCapacity(client) !== null) ||
      // a stack's own load may use all the CPU time that it gets
      (stack?.load && jobs === 'auto') ||
      // a sync in any container reaches all disks of the host, and saves what the cut would lose
      faults.some(({ kind }) => kind === 'power-cut'),
  );
}

/**
 * Returns the runs of a batch that must be made again alone. If the machine was too busy for one, it was for all: their faults came at the
 * same time, and a long run only looks calm because it went on after the others had ended.
 */
export function runsToRepeatAlone<T extends Pick<Findings, 'failure' | 'other_cpu_fraction'>>(
  batch: readonly T[],
): T[] {
  const wasBusy = batch.some(({ other_cpu_fraction }) => (other_cpu_fraction ?? 0) > CROWDED_SHARE);
  return batch.filter(({ failure }) => wasBusy || failure);
}

/**
 * Makes runs at the same time, each on a cluster of its own. `whenUp` resolves once all are up, or have failed to start, because a cluster
 * that starts takes CPU time from the failover of another.
 */
export async function runInParallel<T>(runtime: Pick<Runtime, 'up'>, jobs: readonly Job<T>[]): Promise<T[]> {
  const arrive: (() => void)[] = [];
  const allUp = Promise.all(jobs.map(() => new Promise<void>((resolve) => arrive.push(resolve))));
  const samplers = new Set<Sampler>();
  const runs = jobs.map(async (run, job) => {
    const clusters = new KeptClusters({ up: (spec) => runtime.up({ ...spec, job }) });
    try {
      const whenUp = () => {
        arrive[job]!();
        return allUp;
      };
      return await run(clusters, { whenUp, samplers });
    } finally {
      arrive[job]!();
      await clusters.end().catch(rethrowBugs);
    }
  });
  return allOrFirstError(runs); // after an interrupt, each run must remove its cluster
}
