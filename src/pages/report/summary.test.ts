import assert from 'node:assert/strict';
import { test } from 'vitest';
import { summaryOfRuns } from './summary.js';

test('a run that another one replaces is not counted, as on the page of the dataset', () => {
  const runs = [false, true, false].map((repeated) => ({ scenario: 'crash', run_flags: null, repeated }));
  assert.match(summaryOfRuns(runs), /^2\sruns of 1\sscenario, and 1 more/);
});
