import assert from 'node:assert/strict';
import { test } from 'vitest';
import { MUTANTS } from './fixtures/mutants.js';
import { compareWithBruteForce, falseAlarms, wrongVerdictsOn } from './fixtures/random-checks.js';

for (const mutant of MUTANTS) {
  test(`of ${mutant.objects}: 500 times ${mutant.name} is found and named`, () => {
    assert.deepEqual(wrongVerdictsOn(mutant, 500), []);
  });
}

test('2,000 valid histories raise no alarm', () => {
  const { alarms, undecidedCount } = falseAlarms(2000);
  assert.deepEqual(alarms, []);
  assert.ok(undecidedCount <= 200, `${undecidedCount} of 2,000 were given up`);
});

for (const objects of ['registers', 'lists'] as const) {
  test(`10,000 verdicts on ${objects} agree with a checker that tries all orders`, () => {
    const { wrongVerdicts, invalidCount, missedCount } = compareWithBruteForce(10_000, objects);
    assert.deepEqual(wrongVerdicts, []);
    assert.ok(missedCount <= 5, `${missedCount} of ${invalidCount} are missed`);
    assert.ok(invalidCount > 1000, `${invalidCount} of 10,000 are invalid`);
  });
}
