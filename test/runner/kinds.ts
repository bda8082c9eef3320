interface TestKind {
  readonly about: string;
  /** The purposes of `setUp` that install what the tests need. */
  readonly needs?: readonly string[];
  /**
   * How its files share the machine (see schedule.ts). By default, they run in parallel, at normal priority.
   * - `when idle`: they may get no CPU for a minute, so they must use no real timer.
   * - `one at a time`: a machine is too slow for two clusters at once.
   * - `alone`: also one at a time, and with nothing beside them, because they assert rates.
   */
  readonly runs?: 'when idle' | 'one at a time' | 'alone';
  /** Whether `npm test -- PATH` leaves it out. */
  readonly extra?: true;
}

/** The kinds of tests (see .github/CONTRIBUTING.md). Each is a project of vitest. */
export const TEST_KINDS = {
  unit: { about: 'unit tests' },
  frames: { about: 'unit tests that load danfojs' },
  smoke: { about: 'from a capture to figures, a notebook and a package' },
  slow: { about: 'unit tests whose file takes more than 2 s', runs: 'when idle' },
  timers: { about: 'slow unit tests that depend on real timers' },
  cells: { about: 'notebook cells, on the built library' },
  linux: { about: 'code that calls Linux, its shell and its programs, or sends signals' },
  command: { about: 'whole commands', runs: 'when idle' },
  committed: { about: 'committed pages and notebooks', runs: 'when idle' },
  browser: { about: 'pages in Chromium', needs: ['chromium'] },
  kernel: { about: 'the kernel in Jupyter', needs: ['jupyter', 'lab', 'chromium', 'pandas'] },
  pandas: { about: 'the same numbers as pandas', needs: ['pandas'], runs: 'when idle' },
  latex: { about: 'papers in pdflatex', needs: ['latex'], runs: 'when idle' },
  scaled: { about: 'the long tests without a cluster, at a small size', runs: 'when idle' },
  attached: { about: 'failover on made-up clusters', runs: 'one at a time' },
  process: { about: 'dqlite as processes, built with Go', needs: ['process'], runs: 'one at a time' },
  compose: {
    about: 'what differs between the releases of Compose, with that of this machine',
    needs: ['collect'],
    runs: 'one at a time',
  },
  cluster: { about: 'dqlite in Docker', needs: ['collect'], runs: 'one at a time' },
  timed: { about: 'rates and CPU use of dqlite in Docker', needs: ['collect'], runs: 'alone' },
  shipped: { about: 'the datasets in data/, and their figures', runs: 'when idle', extra: true },
  database: { about: 'other databases in Docker', needs: ['collect'], runs: 'one at a time', extra: true },
  machines: {
    about: 'studies on simulated hosts and a simulated Mac, as root',
    needs: ['machines'],
    runs: 'one at a time',
    extra: true,
  },
  long: {
    about: 'tests that take hours, and the scaled tests at full size',
    needs: ['long'],
    runs: 'alone',
    extra: true,
  },
} as const satisfies Record<string, TestKind>;

export type Kind = keyof typeof TEST_KINDS;

export const KINDS = Object.keys(TEST_KINDS) as Kind[];

export const UNIT_KINDS: readonly Kind[] = ['unit', 'frames'];

/** What `npm test` runs. These need only Node. */
export const DEFAULT_KINDS: readonly Kind[] = [...UNIT_KINDS, 'smoke'];

export interface TestOptions {
  readonly unit?: boolean;
  readonly all?: boolean;
  readonly rest?: boolean;
  readonly long?: boolean;
  readonly kind?: Kind;
}

export function describeKind(kind: Kind): TestKind {
  return TEST_KINDS[kind];
}

export function runsOneAtATime(kind: Kind): boolean {
  const { runs } = describeKind(kind);
  return runs === 'one at a time' || runs === 'alone';
}

/** The tests of Compose clusters never run as root. */
export function runsAsDockerUser(kind: Kind): boolean {
  return describeKind(kind).needs?.includes('collect') ?? false;
}

/** Whether its tests start containers or network namespaces. */
export function hasContainers(kind: Kind): boolean {
  const { needs = [] } = describeKind(kind);
  return needs.some((purpose) => ['collect', 'machines', 'long'].includes(purpose));
}

export function chooseKinds(options: TestOptions, hasPaths = false): readonly Kind[] {
  if (options.kind) return [options.kind];
  if (options.unit) return UNIT_KINDS;
  if (options.long) return KINDS;
  const all = KINDS.filter((kind) => kind !== 'long');
  if (options.all) return all;
  if (options.rest) return all.filter((kind) => !DEFAULT_KINDS.includes(kind));
  return hasPaths ? KINDS.filter((kind) => !describeKind(kind).extra) : DEFAULT_KINDS;
}

/** Tells which kinds a run has left out, and how to run them. */
export function notRunText(ran: readonly Kind[]): string {
  const others = KINDS.filter((kind) => !ran.includes(kind));
  if (others.length === 0) return '';
  return [
    `Not run: ${others.join(', ')}`,
    `To run one kind: npm test -- --kind ${others[0]} (--help describes them)`,
    'To run all but long: npm test -- --all (on Linux; as root, it installs what they need)\n',
  ].join('\n');
}
