/** What the column `note` of `performance` can tell. */
export const NOTES = {
  belowLimit: 'the node never reached this limit',
  idle: 'no writes, so the follower had nothing to replicate',
  outage: 'includes the outage, so it depends on the length of the run',
  late: 'over 5 % of the successes took more than 1 s',
  disturbed: 'disturbed by other programs',
  behind: 'the load fell behind its schedule',
  loadIsLimit: 'the load’s own process was the limit, so the system can do more',
  otherSession: 'the baseline is of another session',
  otherMachine: 'no ratio, because the baseline is from another machine',
  severalMachines: 'the mean is over several machines',
} as const;

export const NOTE_SEPARATOR = '; ';
