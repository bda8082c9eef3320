import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { localEngine } from '../../docker/api.js';
import { prepareImages } from './images.js';
import { readCompose } from './read.js';

const docker = async (...args: string[]) => (await execa('docker', args)).stdout;

test('a node gets its base as it is now, the user’s own build of it stays, and a second stack builds nothing', async (t) => {
  const base = `test-base-${process.pid}`;
  const stack = composeProject(t, {
    'compose.yaml': `
      services:
        db: { build: { context: db, args: { BASE: ${base} } } }
        base: { build: base, image: ${base}, profiles: [build] }`,
    'base/Dockerfile': 'FROM debian:trixie-slim\nCOPY version /',
    'base/version': 'old',
    'db/Dockerfile': 'ARG BASE\nFROM $BASE\nCOPY more /',
    'db/more': '',
  });
  const builds = { campaign: `test-build-${process.pid}`, done: new Set<string>() };
  t.onTestFinished(async () => void (await docker('rmi', base, ...builds.done)));
  await docker('build', '-t', base, join(stack.folder, 'base'));
  writeFileSync(join(stack.folder, 'base/version'), 'new');
  const told: string[] = [];
  const prepare = async () =>
    prepareImages(await readCompose(stack), localEngine(), (text) => told.push(text), builds);
  const [[first], [second]] = [await prepare(), await prepare()];
  const versionIn = (image: string) => docker('run', '--rm', '--network', 'none', image, 'cat', '/version');
  assert.deepEqual([await versionIn(first!.id), await versionIn(base)], ['new', 'old']);
  assert.equal(second!.id, first!.id);
  assert.deepEqual(told, ['building the image of base', 'building the image of db']);
});
