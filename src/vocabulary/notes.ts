/** What the column `note` of `performance` can tell. */
export const NOTES = {
  belowLimit: 'the node never reached this limit',
  noFlush: 'the node never flushed its disk',
  idle: 'no writes, so the follower had nothing to replicate',
  leaderReplaced: 'the leader was replaced',
  outage: 'includes the outage, so it depends on the length of the run',
  late: 'over 5 % of the successes took more than 1 s',
  withdrawn: 'throughput that was counted past the end of the fault is left out',
  disturbed: 'disturbed by other programs',
  behind: 'the load fell behind its schedule',
  loadIsLimit: 'the load’s own process was the limit, so the system can do more',
  otherSession: 'the baseline is of another session',
  otherWindow: 'the ratio uses only this fault’s window of the baseline runs',
  noWindow: 'the baseline was not measured in this fault’s window, so the ratio compares different seconds',
  injector: 'includes the overhead of the fault injector',
  otherMachine: 'no ratio, because the baseline is from another machine',
  baselineFailed: 'no ratio, because no run of the baseline completed',
  severalMachines: 'the mean is over several machines',
  generatorWaits: 'workers spent over 10% of their time in the load generator, so the system can do more',
  queued: 'write latency is mostly queueing in the client, which sends one write at a time',
  fewRequests: 'the p99 is of fewer than 1,000 requests',
  longRequests: 'requests took about as long as the run, so its values are rough',
  falling: 'throughput is still falling during the run',
  missingRows: 'the mean leaves out missing rows of the time series',
  controlDiffers: 'the control differs from the baseline, so effects of that size are not reliable',
  cpusShared:
    'the baseline used over 90% of the CPUs: limit each node with nodes.cpus, so that slowing one does not speed up the others',
  cpusSharedWithDisks:
    'the baseline used over 60% of the CPUs, beside its emulated disks: limit each node with nodes.cpus, so that slowing one does not speed up the others',
  sharedDisk: 'not independent, because the nodes shared one disk',
  machineShared: 'the gain may be an artefact, because the nodes share one machine’s CPUs and disk',
  onlyCpusShared: 'the gain may be an artefact, because the nodes share one machine’s CPUs',
} as const;

/** The notes on a gain, each with the advice that follows it where it is printed. Stored files have the notes alone. */
export const ADVICE_ON_GAIN: ReadonlyMap<string, string> = new Map([
  [NOTES.machineShared, 'nodes.flush_ms gives each node a disk of its own, and nodes.cpus a CPU budget'],
  [NOTES.onlyCpusShared, 'nodes.cpus gives each node a CPU budget'],
]);

/** The note `sharedDisk`, where it does not stand beside its ratio. Other runs of the dataset may have had other disks. */
export const SHARED_DISK_CLAUSE = 'a follower’s write ratios are not independent where nodes shared a disk';

export const NOTE_SEPARATOR = '; ';
