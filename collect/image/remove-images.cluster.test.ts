import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';

const NAME = `test-images-${process.pid}`;

const imagesWith = async (filter: string) =>
  (await execa('docker', ['images', '-aq', '--filter', filter], { lines: true })).stdout;
const build = (name: string, ...lines: string[]) =>
  execa('docker', ['build', '-t', name, '-'], { input: lines.join('\n') });
const removeImages = (...args: string[]) => execa('bash', [packagePath('.ci/remove-images'), ...args]);

test('CI removes the images of a project with their stages, and no other image', async (t) => {
  const other = `${NAME}-other`;
  t.onTestFinished(async () => {
    await removeImages(other);
  });
  await build(`${other}/client:trixie`, 'FROM scratch', `LABEL ${other}.stage=true`);
  const stage = (name: string) => [
    `FROM scratch AS ${name}`,
    `LABEL ${NAME}.stage=true`,
    `ENV STAGE=${name}`,
  ];
  await build(`${NAME}/client:trixie`, ...stage('build'), ...stage('client'));
  assert.notDeepEqual(await imagesWith(`label=${NAME}.stage`), []);

  await removeImages(NAME);
  assert.deepEqual(await imagesWith(`label=${NAME}.stage`), []);
  assert.equal((await imagesWith(`reference=${other}/*`)).length, 1);
  await removeImages(NAME); // as on a machine that has none
});

test('CI keeps the images until their inputs change', async (t) => {
  t.onTestFinished(async () => {
    await removeImages(NAME);
  });
  const remaining: number[] = [];
  for (const inputs of ['a', 'a', 'b', 'a']) {
    await build(`${NAME}/client:trixie`, 'FROM scratch', `LABEL ${NAME}.stage=true`);
    await removeImages(NAME, inputs);
    remaining.push((await imagesWith(`reference=${NAME}/client`)).length);
  }
  assert.deepEqual(remaining, [0, 1, 0, 0]);
});
