import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { SIZE_ENV } from './test/helpers/scaled.js';
import {
  describeKind,
  hasContainers,
  KINDS,
  type Kind,
  runsOneAtATime,
  UNIT_KINDS,
} from './test/runner/kinds.js';

const MINUTE_MS = 60_000;
const SET_UP = 'test/runner/set-up.ts';
/** With more room for new objects, a worker collects garbage less often. */
const YOUNG_HEAP_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64'];
const SLOW_UNIT_KINDS: readonly Kind[] = ['slow', 'timers'];
const YOUNG_HEAP_KINDS: readonly Kind[] = [
  ...UNIT_KINDS,
  ...SLOW_UNIT_KINDS,
  'command',
  'committed',
  'shipped',
];
const FRAME_FOLDERS = 'src/{frames,notebook}/**';
const CODE_FOLDERS = '{src,collect,test}';
/** The collector does not run on Windows. */
const UNIT_FOLDERS = process.platform === 'win32' ? '{src,test}' : CODE_FOLDERS;

/** The name of a file tells its kind, as in `x.cluster.test.ts`. A file without a known kind has unit tests, so that none is left out. */
function filesOf(kind: Kind) {
  const withKind = `**/*.{${KINDS}}.test.ts`;
  if (kind === 'unit')
    return { include: [`${UNIT_FOLDERS}/**/*.test.ts`], exclude: [withKind, FRAME_FOLDERS] };
  const named = `${SLOW_UNIT_KINDS.includes(kind) ? UNIT_FOLDERS : CODE_FOLDERS}/**/*.${kind}.test.ts`;
  if (kind === 'long') return { include: [named, `${CODE_FOLDERS}/**/*.scaled.*test.ts`] };
  if (kind !== 'frames') return { include: [named] };
  const otherKinds = `**/*.{${KINDS.filter((other) => other !== kind)}}.test.ts`;
  return { include: [named, `${FRAME_FOLDERS}/*.test.ts`], exclude: [otherKinds] };
}

function timeoutMs(kind: Kind): number {
  if (UNIT_KINDS.includes(kind)) return MINUTE_MS / 2;
  if (kind === 'long') return 180 * MINUTE_MS;
  return (describeKind(kind).runs === 'when idle' ? 30 : 10) * MINUTE_MS;
}

export default defineConfig({
  test: {
    globalSetup: SET_UP,
    reporters: ['./test/runner/quiet-reporter.ts', './test/runner/slowest-reporter.ts'],
    // otherwise each kind, and each run, would compile the sources again
    fsModuleCache: true,
    coverage: {
      include: ['{src,collect}/**/*.ts'],
      exclude: ['src/tools/**', '**/fixtures/**', '**/*.d.ts'],
    },
    projects: KINDS.map((name) => ({
      test: {
        name,
        ...filesOf(name),
        globalSetup: SET_UP,
        setupFiles: 'test/runner/each-file.ts',
        // loading the modules anew for each file would take a third of the time
        isolate: false,
        // by default, vitest leaves one core idle. Kinds that run one file at a time come after the others, one after another
        maxWorkers: runsOneAtATime(name) ? 1 : availableParallelism(),
        sequence: { groupOrder: runsOneAtATime(name) ? 1 + KINDS.indexOf(name) : 0 },
        testTimeout: timeoutMs(name),
        hookTimeout: timeoutMs(name),
        restoreMocks: true,
        unstubEnvs: true,
        unstubGlobals: true,
        execArgv: YOUNG_HEAP_KINDS.includes(name) ? YOUNG_HEAP_FLAGS : [],
        env: {
          TZ: 'Asia/Kathmandu', // an unusual time zone exposes code that depends on the time zone
          [SIZE_ENV]: name === 'long' ? 'full' : 'small',
          DQLITE_RELIABILITY_TESTS_REACH: hasContainers(name) ? 'own-bridges' : '', // see network-guard.cjs
        },
      },
    })),
  },
});
