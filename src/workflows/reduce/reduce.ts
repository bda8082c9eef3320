/** A fault in a scenario's file. Times are seconds since the start of the workload. */
export interface CandidateFault {
  readonly kind: string;
  readonly target: string;
  readonly severity?: number;
  readonly inject_at: number;
  readonly lift_at?: number;
}

/** A scenario and duration to try. `scenario` has all fields of a scenario file; those named here are the ones that can shrink. */
export interface Candidate {
  readonly scenario: Readonly<Record<string, unknown>> & {
    readonly workers: number;
    readonly client: Readonly<Record<string, unknown>>;
    readonly faults?: readonly CandidateFault[];
  };
  readonly durationS: number;
}

/** Runs a candidate once, and returns whether clients saw a consistency error. `change` says how the candidate was made smaller. */
export type Runner = (candidate: Candidate, change: string) => Promise<boolean>;

export interface ReduceOptions {
  /** The maximum number of runs per candidate. One run is not enough, because an error need not occur every time. */
  readonly tries: number;
  readonly maxRuns: number;
}

/**
 * Shrinks a scenario one change at a time, and keeps each change after which the consistency error still occurs. In the result, `smallest`
 * is null if not even the original showed the error, and `isFinished` is false if `maxRuns` cut the search short.
 */
export async function reduce(original: Candidate, run: Runner, { tries, maxRuns }: ReduceOptions) {
  let runCount = 0;
  let isFinished = true;
  const reproducesError = async (candidate: Candidate, change: string) => {
    const allowedTries = Math.min(tries, maxRuns - runCount);
    for (let i = 0; i < allowedTries; i++) {
      runCount += 1;
      if (await run(candidate, change)) return true;
    }
    if (allowedTries < tries) isFinished = false;
    return false;
  };
  if (!(await reproducesError(original, 'unchanged'))) return { smallest: null, runCount, isFinished };
  let smallest = original;
  for (let hasShrunk = true; hasShrunk;) {
    hasShrunk = false;
    for (const [change, shrink] of Object.entries(REDUCTIONS)) {
      for (let next = shrink(smallest); next; next = shrink(smallest)) {
        if (!(await reproducesError(next, change))) break;
        smallest = next;
        hasShrunk = true;
      }
    }
  }
  return { smallest, runCount, isFinished };
}

// both limits are arbitrary
const MIN_DURATION_S = 2;
const MIN_RATE_PER_S = 10;

/** The ways to shrink a candidate, with the largest changes first. Each returns undefined if it cannot shrink the candidate further. */
const REDUCTIONS: Readonly<Record<string, (candidate: Candidate) => Candidate | undefined>> = {
  'without the last fault': (candidate) => withoutFault(candidate, -1),
  'without the first fault': (candidate) => withoutFault(candidate, 0),
  'in half the time': halveDuration,
  'with half the keys': (candidate) => halveSetting(candidate, 'keys', 1),
  'with half the workers': ({ durationS, scenario }) => {
    if (scenario.workers === 1) return undefined;
    return { durationS, scenario: { ...scenario, workers: Math.floor(scenario.workers / 2) } };
  },
  'at half the rate': (candidate) => halveSetting(candidate, 'rate', MIN_RATE_PER_S),
};

function withoutFault(candidate: Candidate, index: 0 | -1): Candidate | undefined {
  const { faults, ...scenario } = candidate.scenario;
  // a single fault is removed only as the last fault, so that the same candidate is not tried twice
  if (!faults?.length || (faults.length === 1 && index === 0)) return undefined;
  const remaining = faults.toSpliced(index, 1);
  // the target `same` means the node of the previous fault, so such a fault cannot come first
  if (remaining[0]?.target === 'same') return undefined;
  return { ...candidate, scenario: { ...scenario, ...(remaining.length > 0 ? { faults: remaining } : {}) } };
}

function halveDuration({ scenario, durationS }: Candidate): Candidate | undefined {
  if (durationS <= MIN_DURATION_S) return undefined;
  const halfS = Math.max(MIN_DURATION_S, Math.ceil(durationS / 2));
  const scaleTime = (at: number) => Math.round(((at * halfS) / durationS) * 1000) / 1000;
  const faults = scenario.faults?.map((fault) => ({
    ...fault,
    inject_at: scaleTime(fault.inject_at),
    ...(fault.lift_at === undefined ? {} : { lift_at: scaleTime(fault.lift_at) }),
  }));
  return { durationS: halfS, scenario: { ...scenario, ...(faults ? { faults } : {}) } };
}

function halveSetting(candidate: Candidate, field: 'keys' | 'rate', min: number): Candidate | undefined {
  const value = candidate.scenario.client[field];
  if (typeof value !== 'number' || value <= min) return undefined;
  const client = { ...candidate.scenario.client, [field]: Math.max(min, Math.floor(value / 2)) };
  return { ...candidate, scenario: { ...candidate.scenario, client } };
}
