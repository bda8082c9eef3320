import assert from 'node:assert/strict';
import { test } from 'vitest';
import { MUTANTS } from '../../test/helpers/consistency/mutants.js';
import {
  compareWithBruteForce,
  falseAlarms,
  wrongVerdictsOn,
} from '../../test/helpers/consistency/random-checks.js';
import { scaled } from '../../test/helpers/scaled.js';

const SIZE = scaled({
  small: { mutations: 4, validHistories: 60, registers: 1000, lists: 80, maxMissed: 0 },
  full: { mutations: 500, validHistories: 2000, registers: 10_000, lists: 10_000, maxMissed: 5 },
});

for (const mutant of MUTANTS) {
  test(`of ${mutant.objects}: ${mutant.name} is found and named`, () => {
    assert.deepEqual(wrongVerdictsOn(mutant, SIZE.mutations), []);
  });
}

test('valid histories raise no alarm', () => {
  const count = SIZE.validHistories;
  const { alarms, undecidedCount } = falseAlarms(count);
  assert.deepEqual(alarms, []);
  assert.ok(undecidedCount <= count / 10, `${undecidedCount} of ${count} were given up`);
});

for (const objects of ['registers', 'lists'] as const) {
  test(`verdicts on ${objects} agree with a checker that tries all orders`, () => {
    const count = SIZE[objects];
    const { wrongVerdicts, invalidCount, missedCount } = compareWithBruteForce(count, objects);
    assert.deepEqual(wrongVerdicts, []);
    assert.ok(missedCount <= SIZE.maxMissed, `${missedCount} of ${invalidCount} are missed`);
    assert.ok(
      invalidCount > count / 10 && invalidCount < count / 2,
      `${invalidCount} of ${count} are invalid`,
    );
  });
}
