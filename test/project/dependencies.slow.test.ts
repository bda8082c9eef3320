import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import ts from 'typescript';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { filesBelow } from '../helpers/files-below.js';

const read = (file: string) => readFileSync(packagePath(file), 'utf8');

function packagesImportedBy(file: string): string[] {
  return ts
    .preProcessFile(read(file))
    .importedFiles.map(({ fileName }) => fileName)
    .filter((specifier) => !specifier.startsWith('.') && !isBuiltin(specifier))
    .map((specifier) => /^(@[^/]+\/)?[^/]+/.exec(specifier)![0]);
}

// a package that only another one brings along can vanish or change with that one
test('each imported package is declared in package.json', () => {
  const { name, dependencies, devDependencies } = JSON.parse(read('package.json'));
  const declared = new Set([name, ...Object.keys({ ...dependencies, ...devDependencies })]);
  // the examples have a package.json of their own
  const sources = ['src', 'collect', 'test', '.ci']
    .flatMap((folder) => filesBelow(packagePath(folder)).map((file) => `${folder}/${file}`))
    .filter((file) => /\.(ts|[cm]js)$/.test(file) && !file.startsWith('collect/examples/'));
  const imports = [...sources, 'vitest.config.ts'].flatMap((file) =>
    packagesImportedBy(file).map((imported) => ({ file, imported })),
  );
  assert.ok(imports.some(({ imported }) => imported === 'yaml'));
  assert.deepEqual(
    imports.filter(({ imported }) => !declared.has(imported)),
    [],
  );
});
