import assert from 'node:assert/strict';
import { test } from 'vitest';
import { loadScenario, parseScenario } from './read-scenario.js';

test('a Compose file in the place of a scenario leads to --stack, or to the scenarios of 2022', () => {
  const read = (image: string) => () =>
    parseScenario(`services:\n  a: { image: ${image} }`, 'compose.prod.yml');
  assert.throws(read('valkey'), /compose\.prod\.yml is a Compose file, not a scenario.*--stack FILE\.ts$/);
  assert.throws(read('dqlite'), /is a Compose file, not a scenario.*2022\/crash-leader/s);
});

test('the file of a stack in the place of a scenario leads to --stack', () => {
  assert.throws(() => loadScenario('mine/valkey.ts'), /type: --stack mine\/valkey\.ts/);
});
