import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { unknownName } from '../../common/errors.js';

/**
 * The kinds of tests (see .github/CONTRIBUTING.md), each with what `setUp` must prepare for it. Tests start in this order.
 * Among the kinds without clusters, the slow ones come first, so that no core is idle at the end.
 */
export const TEST_KINDS = {
  kernel: ['jupyter'], // tests of the Jupyter kernel
  browser: ['chromium'],
  command: [],
  committed: [], // tests that files in git, such as figures, are up to date
  unit: [],
  process: ['process'], // tests with a cluster whose nodes are plain processes
  cluster: ['collect'], // tests with a cluster whose nodes are containers
  long: ['long'],
} as const;
export type Kind = keyof typeof TEST_KINDS;

export const WITH_CLUSTERS: readonly Kind[] = ['process', 'cluster'];
export const WITHOUT_CLUSTERS: readonly Kind[] = ['kernel', 'browser', 'command', 'committed', 'unit'];
const KIND_NAMES = Object.keys(TEST_KINDS) as Kind[];

export interface Batch {
  readonly kind: Kind;
  readonly files: readonly string[];
}

export function testKindOf(file: string): Kind | undefined {
  const match = /(?:\.([^./]+))?\.test\.js$/.exec(file);
  if (!match) return undefined;
  const kind = KIND_NAMES.find((name) => name === (match[1] ?? 'unit'));
  if (kind) return kind;
  throw unknownName('kind of test', match[1]!, KIND_NAMES);
}

/** Finds the compiled test files of these kinds below `folder`. If there are `filters`, a path must contain one of them. */
export function findTests(folder: string, kinds: readonly Kind[], filters: readonly string[] = []): Batch[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  const isWanted = (file: string) =>
    filters.length === 0 || filters.some((substring) => file.includes(substring.replace(/\.ts$/, '')));
  return KIND_NAMES.filter((name) => kinds.includes(name))
    .map((kind) => ({ kind, files: files.filter((file) => testKindOf(file) === kind && isWanted(file)) }))
    .filter((batch) => batch.files.length > 0)
    .map(({ kind, files }) => ({ kind, files: files.map((file) => join(folder, file)) }));
}
