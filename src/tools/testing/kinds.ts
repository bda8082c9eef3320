interface TestKind {
  /** The purpose of `setUp` that installs what the tests need. */
  readonly needs?: string;
  /** Whether its files run one at a time. A machine is too slow for two clusters at once, and long tests measure times. */
  readonly alone?: true;
  /** Whether `npm test` leaves it out. */
  readonly extra?: true;
}

/** The kinds of tests (see .github/CONTRIBUTING.md). Each is a project of vitest. */
export const TEST_KINDS = {
  unit: {},
  frames: {}, // unit tests that load the bundle of danfojs
  command: {},
  committed: {},
  browser: { needs: 'chromium' },
  kernel: { needs: 'jupyter' },
  pandas: { needs: 'pandas' },
  attached: { alone: true },
  process: { needs: 'process', alone: true },
  cluster: { needs: 'collect', alone: true },
  shipped: { extra: true },
  database: { needs: 'collect', alone: true, extra: true },
  long: { needs: 'long', alone: true, extra: true },
} as const satisfies Record<string, TestKind>;

export type Kind = keyof typeof TEST_KINDS;

export const KINDS = Object.keys(TEST_KINDS) as Kind[];

export function describeKind(kind: Kind): TestKind {
  return TEST_KINDS[kind];
}
