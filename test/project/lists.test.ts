import assert from 'node:assert/strict';
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { test } from 'vitest';
import { COMMANDS } from '../../src/cli/commands/index.js';
import { packagePath } from '../../src/common/paths.js';
import { figures } from '../../src/figures/index.js';
import { RESULTS } from '../../src/results/index.js';

// The compiler checks the lists of faults, databases and runtimes against the vocabulary.

const filesIn = (folder: string) =>
  readdirSync(packagePath(folder))
    .filter((file) => /^[^.]+\.ts$/.test(file) && file !== 'index.ts')
    .map((file) => file.slice(0, -'.ts'.length))
    .sort();

test('each file of a command or a result is in the list of its folder', () => {
  assert.deepEqual(Object.keys(COMMANDS).sort(), filesIn('src/cli/commands'));
  assert.deepEqual(
    Object.keys(RESULTS)
      .map((name) => name.replaceAll('_', '-'))
      .sort(),
    filesIn('src/results'),
  );
});

test('the type of the figures’ names has each built-in figure', () => {
  const [, type = ''] =
    /export type FigureName =([^;]*);/.exec(readFileSync(packagePath('src/figures/index.ts'), 'utf8')) ?? [];
  const names = figures.map(({ name }) => name);
  assert.deepEqual(type.match(/(?<=')[a-z-]+(?=')/g), names.sort());
});

test('npx tsc is the compiler of the build', () => {
  const command = packagePath('node_modules/.bin/tsc');
  // on Windows, npm writes a script that names the program
  const target = lstatSync(command).isSymbolicLink() ? readlinkSync(command) : readFileSync(command, 'utf8');
  assert.match(target, /\.\.\/@build\/typescript\/bin\/tsc\b/);
});

test('the map in CONTRIBUTING.md has each folder of the code, and no other', () => {
  const [, map = ''] =
    /## Map of the code\n\n```\n(.*?)```/s.exec(
      readFileSync(packagePath('.github/CONTRIBUTING.md'), 'utf8'),
    ) ?? [];
  let parent = '';
  const mapped = [...map.matchAll(/^( {2})?([\w/-]+\/) /gm)].map(([, indent, folder]) => {
    if (!indent) parent = folder!;
    return indent ? parent + folder : folder;
  });
  const folders = [
    'src/',
    'src/figures/',
    'src/pages/',
    'src/workflows/',
    'src/tools/',
    'collect/',
    'test/',
  ].flatMap((folder) =>
    readdirSync(packagePath(folder), { withFileTypes: true }).flatMap((one) =>
      one.isDirectory() ? `${folder}${one.name}/` : [],
    ),
  );
  assert.deepEqual(mapped.sort(), ['collect/', 'test/', ...folders].sort());
});
