/** The reasons why a run can fail. The run's column `status_reason` has the details. */
export const FAILURE_NAMES = [
  'workload_not_started', // the workload did not begin in time
  'no_leader', // there was no leader for the fault to hit
  'wrong_target', // the fault could not hit its target
  'driver_failed', // the driver (the process that makes the load) ended too early, or with an error
  'killed_for_memory', // the driver was killed because it ran out of memory
  'not_ended', // the workload did not end in time
  'no_results', // the workload wrote no output files
  'inject_failed', // the fault could not be injected
  'lift_failed', // the fault could not be lifted
  'not_counted', // after the run, the rows in the cluster’s database could not be counted
  'clock_stepped', // the system’s clock jumped by more than 50 ms during the run
  'engine_failed', // the runtime has failed, such as the Docker engine or a remote host
] as const;

export type Failure = (typeof FAILURE_NAMES)[number];
