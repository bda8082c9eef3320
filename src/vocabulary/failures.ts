import { SLICED_WORKLOAD } from './workloads.js';

/** The reasons why a run can fail. The run's column `status_reason` has the details. */
export const FAILURE_NAMES = [
  'workload_not_started', // the workload did not begin in time
  'no_leader', // there was no leader for the fault to hit
  'wrong_target', // the fault could not hit its target; in a study, a node exited or the leader changed
  'driver_failed', // the driver (the process that makes the load) ended too early, or with an error
  'killed_for_memory', // the driver, or in a study a node, was killed because it ran out of memory
  'not_ended', // the workload did not end in time
  'no_results', // the workload wrote no output files
  'inject_failed', // the fault could not be injected
  'lift_failed', // the fault could not be lifted
  'not_counted', // after the run, the rows in the cluster’s database could not be counted
  'clock_stepped', // the system’s clock jumped by more than 50 ms during the run
  'engine_failed', // the runtime has failed, such as the Docker engine or a remote host
] as const;

export type Failure = (typeof FAILURE_NAMES)[number];

interface FailedRun {
  failure: Failure | null;
  source: string;
  workload: string;
  driver_role: string | null;
}

/** Whether a run failed through the system under test, which is a result. Otherwise the toolkit, or its machine, could not measure it. */
export function isSystemFailure({ failure, source, workload, driver_role }: FailedRun): boolean {
  const isStudy = workload === SLICED_WORKLOAD;
  switch (failure) {
    case null:
      return source === 'imported';
    case 'workload_not_started':
    case 'no_leader':
    case 'not_ended':
      return true;
    case 'wrong_target':
      return isStudy;
    case 'killed_for_memory':
    case 'driver_failed':
      // a study records these for its nodes and their data, and the 2022 benchmark runs inside a node
      return isStudy || driver_role !== 'client';
    default:
      return false;
  }
}

/** Starts the `status_reason` of an imported run whose failure concerns one operation type. The other type may have totals. */
export const operationFailure = (kind: string): string => `its ${kind}s failed`;
