import assert from 'node:assert/strict';
import { test } from 'vitest';
import { chooseKinds, describeKind, KINDS, notRunText } from './kinds.js';
import { scheduleOf } from './schedule.js';

test('npm test installs nothing', () => {
  assert.deepEqual(
    chooseKinds({}).flatMap((kind) => describeKind(kind).needs ?? []),
    [],
  );
});

test('npm test and the rest run each kind of --all once, which is all but long', () => {
  assert.deepEqual([...chooseKinds({}), ...chooseKinds({ rest: true })], chooseKinds({ all: true }));
  assert.deepEqual([...chooseKinds({ all: true }), 'long'], KINDS);
});

test('the schedule has each kind once, and only starts those early that need no programs', () => {
  const kinds = chooseKinds({ rest: true });
  const schedule = scheduleOf(kinds);
  assert.deepEqual(Object.values(schedule).flat().sort(), kinds.toSorted());
  assert.deepEqual(schedule.computing, ['slow', 'command', 'committed', 'scaled', 'shipped']);
  assert.deepEqual(schedule.quiet, ['timed']);
});

test('a path also finds tests that need a cluster', () => {
  assert.ok(chooseKinds({}, true).includes('cluster'));
});

test('the last lines name each kind that was not run, and how to run it', () => {
  const text = notRunText(chooseKinds({}));
  assert.deepEqual(/^Not run: (.*)/.exec(text)?.[1]?.split(', '), [...chooseKinds({ rest: true }), 'long']);
  assert.match(text, /npm test -- --all/);
  assert.equal(notRunText(KINDS), '');
});
