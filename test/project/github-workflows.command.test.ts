import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { build } from 'esbuild';
import { test } from 'vitest';
import { parse } from 'yaml';
import { packagePath } from '../../src/common/paths.js';
import { KINDS } from '../runner/kinds.js';

interface Job {
  readonly strategy?: { readonly matrix: { readonly kind?: readonly string[] } };
  readonly steps: readonly { readonly run?: string }[];
}

const FOLDER = '.github/workflows';
const jobs = readdirSync(packagePath(FOLDER)).flatMap((file) =>
  Object.values<Job>(parse(readFileSync(packagePath(FOLDER, file), 'utf8')).jobs),
);

/** Returns the first group of each match in the commands of all jobs. A command is repeated for each kind in its job's matrix. */
function namedInCommands(pattern: RegExp): string[] {
  const commands = jobs.flatMap(({ strategy, steps }) =>
    (strategy?.matrix.kind ?? ['']).flatMap((kind) =>
      steps.map(({ run = '' }) => run.replace(/\$\{\{ matrix\.kind \}\}/g, kind)),
    ),
  );
  const names = [...commands.join('\n').matchAll(pattern)].map(([, name]) => name!);
  assert.ok(names.length > 0, `no command matches ${pattern}`);
  return names;
}

test('each script that a workflow starts finds the files and names that it imports', async () => {
  // bundling follows all imports, and runs nothing
  await build({
    absWorkingDir: packagePath(),
    entryPoints: namedInCommands(/\bnode +(\S+\.[cm]?js)\b/g),
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    outdir: 'unwritten',
    write: false,
    logLevel: 'silent',
  });
});

test('each npm script that a workflow runs exists', () => {
  const { scripts } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
  assert.deepEqual(
    namedInCommands(/\bnpm run (\S+)/g).filter((name) => !(name in scripts)),
    [],
  );
});

test('each kind of test has a job', () => {
  assert.deepEqual([...new Set(namedInCommands(/\bnpm test -- --kind (\S+)/g))].sort(), KINDS.toSorted());
});
