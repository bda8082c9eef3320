/** A fault in a scenario's file. Times are seconds since the start of the workload. */
export interface TrialFault {
  readonly kind: string;
  readonly target: string;
  readonly severity?: number;
  readonly inject_at: number;
  readonly lift_at?: number;
}

/** A run that can be repeated. `scenario` has all fields of the scenario's file, but only the fields named here can be made smaller. */
export interface Trial {
  readonly scenario: Readonly<Record<string, unknown>> & {
    readonly workers: number;
    readonly client: Readonly<Record<string, unknown>>;
    readonly faults?: readonly TrialFault[];
  };
  readonly durationS: number;
}

/** Makes a run. True if its verdict is “invalid”. */
export type Runner = (trial: Trial) => Promise<boolean>;

export interface ReduceOptions {
  /** How many runs each change gets at most. A single run may be valid by chance. */
  readonly tries: number;
  readonly mostRuns: number;
  readonly tell?: (what: string, shown: boolean) => void;
}

export interface Reduced {
  /** The smallest run that showed the error, or null if not even the first one did. */
  readonly trial: Trial | null;
  readonly runs: number;
  /** Whether the search ended by itself. False if `mostRuns` stopped it. */
  readonly finished: boolean;
}

/** Makes a run smaller, step by step. A step is kept if the run still shows the error. */
export async function reduce(
  first: Trial,
  run: Runner,
  { tries, mostRuns, tell = () => {} }: ReduceOptions,
): Promise<Reduced> {
  let runs = 0;
  const shows = async (trial: Trial, what: string) => {
    for (let i = 0; i < tries && runs < mostRuns; i++) {
      runs += 1;
      const shown = await run(trial);
      tell(what, shown);
      if (shown) return true;
    }
    return false;
  };
  if (!(await shows(first, 'unchanged'))) return { trial: null, runs, finished: tries <= mostRuns };
  let least = first;
  for (let better = true; better; ) {
    better = false;
    for (const [what, change] of Object.entries(SMALLER)) {
      for (let next = change(least); next; next = change(least)) {
        if (runs >= mostRuns) return { trial: least, runs, finished: false };
        const isCutShort = runs + tries > mostRuns;
        if (!(await shows(next, what))) {
          if (isCutShort) return { trial: least, runs, finished: false };
          break;
        }
        least = next;
        better = true;
      }
    }
  }
  return { trial: least, runs, finished: true };
}

/** The shortest run to try, in s. This and the lowest rate below are arbitrary. */
const LEAST_S = 2;

/** Ways to make a run smaller. Each returns undefined if that is not possible. The greatest changes come first. */
const SMALLER: Readonly<Record<string, (trial: Trial) => Trial | undefined>> = {
  'without the last fault': (trial) => withoutFault(trial, -1),
  'without the first fault': (trial) => withoutFault(trial, 0),
  'in half the time': halfAsLong,
  'with half the keys': (trial) => inClient(trial, 'keys', 1),
  'with half the connections': ({ durationS, scenario }) => {
    if (scenario.workers === 1) return undefined;
    return { durationS, scenario: { ...scenario, workers: Math.floor(scenario.workers / 2) } };
  },
  'at half the rate': (trial) => inClient(trial, 'rate', 10),
};

function withoutFault(trial: Trial, at: 0 | -1): Trial | undefined {
  const { faults, ...scenario } = trial.scenario;
  if (!faults?.length) return undefined;
  const left = faults.toSpliced(at, 1);
  // `same` refers to the node of the previous fault, but that fault was removed
  if (left[0]?.target === 'same') return undefined;
  return { ...trial, scenario: { ...scenario, ...(left.length > 0 ? { faults: left } : {}) } };
}

function halfAsLong({ scenario, durationS }: Trial): Trial | undefined {
  if (durationS <= LEAST_S) return undefined;
  const half = Math.max(LEAST_S, Math.ceil(durationS / 2));
  const sooner = (at: number) => Math.round(((at * half) / durationS) * 1000) / 1000;
  const faults = scenario.faults?.map((fault) => ({
    ...fault,
    inject_at: sooner(fault.inject_at),
    ...(fault.lift_at === undefined ? {} : { lift_at: sooner(fault.lift_at) }),
  }));
  return { durationS: half, scenario: { ...scenario, ...(faults ? { faults } : {}) } };
}

function inClient(trial: Trial, field: 'keys' | 'rate', least: number): Trial | undefined {
  const value = trial.scenario.client[field];
  if (typeof value !== 'number' || value <= least) return undefined;
  const client = { ...trial.scenario.client, [field]: Math.max(least, Math.floor(value / 2)) };
  return { ...trial, scenario: { ...trial.scenario, client } };
}
