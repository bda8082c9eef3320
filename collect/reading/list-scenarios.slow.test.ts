import assert from 'node:assert/strict';
import { test } from 'vitest';
import { listAllScenarios, listMainScenarios } from './list-scenarios.js';
import { loadScenario, scenarioNames } from './read-scenario.js';

const rowsOf = (list: string) => [...list.matchAll(/^ {2}(\S+)( \*)?/gm)];

test('the short list has a dozen scenarios, and ends with the number of the others', () => {
  const list = listMainScenarios();
  assert.equal(rowsOf(list).length, 12);
  assert.match(list, /^ {2}lost-leader\/killed +For how long do clients wait/m);
  assert.ok(
    list.endsWith(`\n--list --all shows ${rowsOf(listAllScenarios()).length - 12} more scenarios.\n`),
  );
});

test('the long list has every name once, and a star stands for the names with a role', () => {
  const list = listAllScenarios();
  const names = rowsOf(list).flatMap(([, name, star]) =>
    star ? [name, `${name}-leader`, `${name}-follower`] : [name],
  );
  assert.deepEqual(names.sort(), scenarioNames());
  assert.match(list, /^Network:\n( {2}.*\n)* {2}network-delay \* /m);
  assert.doesNotMatch(list, /as its only target/);
});

test('questions are wrapped to the width of the terminal', () => {
  const lines = listMainScenarios(80).split('\n');
  assert.deepEqual(
    lines.filter((line) => line.length > 80),
    [],
  );
});

test('an error suggests scenarios that the short list lacks', () => {
  assert.throws(() => loadScenario('2022/pause-folower'), /did you mean 2022\/pause-follower\?/);
});
