import { NO_FAULT } from '../vocabulary/faults.js';
import { FAULTS_OF_2022 } from './faults.js';

/** Selects a configuration of the 2022 evaluation. `workers` defaults to the number of workers that the runs with a fault have. */
export interface Selector {
  fault: string;
  role: 'none' | 'leader' | 'follower';
  severity?: number;
  workers?: number;
}

/** One condition of a claim: the ratio of `measure` between configurations must be at least, or at most, `bound`. */
export interface ClaimPart {
  /** Says what is compared. */
  words: string;
  /** The ratio is the second configuration divided by the first. With more than two, it is the average ratio from one to the next. */
  selectors: readonly Selector[];
  measure: 'reads_per_s' | 'read_mean_ms';
  direction: 'at least' | 'at most';
  bound: number;
}

function noFault(workers?: number): Selector {
  return { fault: NO_FAULT, role: 'none', ...(workers && { workers }) };
}
function withFault(scenario: keyof typeof FAULTS_OF_2022, severity?: number): Selector {
  const { fault, target_role: role } = FAULTS_OF_2022[scenario];
  return { fault, role, ...(severity && { severity }) };
}
const cpuHogs = (count: number) => withFault('slow-cpu-leader', count);
const leaderMemory = (megabytes: number) => withFault('memory-leader', megabytes);
const slowFollower = withFault('slow-cpu-follower', 0.25);

function ratioCondition(measure: ClaimPart['measure']) {
  return (
    words: string,
    selectors: Selector[],
    direction: ClaimPart['direction'],
    bound: number,
  ): ClaimPart => {
    return { words, selectors, measure, direction, bound };
  };
}
const rate = ratioCondition('reads_per_s');
const latency = ratioCondition('read_mean_ms');

/** A ratio within this margin of 1 counts as no change. Without a margin, no number of trials could show that two values are equal. */
const MARGIN = 0.05;
const LOWER = 1 - MARGIN;
const UPPER = 1 + MARGIN;

/**
 * What the figures of 2022 claim, and the conditions under which each claim holds. We chose the bounds, because the figures state none.
 * “Throughput” means reads per second. The “usual number” of workers is the number that the runs with a fault have.
 */
export const CLAIMS: readonly { claim: string; parts: readonly ClaimPart[] }[] = [
  {
    claim: 'Throughput rises with the number of workers until the cores are busy, and then falls.',
    parts: [
      rate('the usual number of workers, compared with 1', [noFault(1), noFault()], 'at least', UPPER),
      rate('16 workers, compared with the usual number', [noFault(), noFault(16)], 'at most', LOWER),
    ],
  },
  {
    claim: 'Each read takes longer with more workers.',
    parts: [latency('16 workers, compared with 1', [noFault(1), noFault(16)], 'at least', UPPER)],
  },
  {
    claim: 'Throughput falls by more than half if the leader is short of CPU.',
    parts: [rate('3 CPU hogs', [noFault(), cpuHogs(3)], 'at most', 0.5)],
  },
  {
    claim: 'On average, throughput falls with each core that the leader loses.',
    parts: [
      rate(
        'per additional CPU hog, from 0 to 3',
        [noFault(), cpuHogs(1), cpuHogs(2), cpuHogs(3)],
        'at most',
        LOWER,
      ),
    ],
  },
  {
    claim: 'Reads take several times as long while the leader is short of CPU.',
    parts: [latency('3 CPU hogs', [noFault(), cpuHogs(3)], 'at least', 2)],
  },
  {
    claim:
      'Throughput is unchanged if the leader has 100 MB of memory, lower with 50 MB, and lower still with 30 MB.',
    parts: [
      rate('100 MB', [noFault(), leaderMemory(100)], 'at least', LOWER),
      rate('50 MB', [noFault(), leaderMemory(50)], 'at most', LOWER),
      rate('30 MB, compared with 50', [leaderMemory(50), leaderMemory(30)], 'at most', LOWER),
    ],
  },
  {
    claim: 'Throughput hardly falls if a follower is short of CPU.',
    parts: [rate('a quarter of a CPU', [noFault(), slowFollower], 'at least', 0.9)],
  },
  {
    claim: 'Throughput hardly falls if a follower has little memory.',
    parts: [rate('50 MB', [noFault(), withFault('memory-follower', 50)], 'at least', 0.9)],
  },
  {
    claim: 'Throughput falls only a little if a follower crashes.',
    parts: [rate('crash', [noFault(), withFault('crash-follower')], 'at least', 0.85)],
  },
  {
    claim: 'CPU matters more on the leader than on a follower.',
    parts: [
      rate(
        '3 CPU hogs on the leader, compared with a quarter of a CPU on a follower',
        [slowFollower, cpuHogs(3)],
        'at most',
        LOWER,
      ),
    ],
  },
];
