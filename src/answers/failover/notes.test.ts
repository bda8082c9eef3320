import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { SystemRuns } from '../../results/derived/system-runs.js';
import { notesOn } from './notes.js';

test.for<[number | null, RegExp]>([
  [null, /the run ended before service recovered/],
  [28, /the fault was lifted before service recovered/],
])('“not back” tells what ended the wait, if the node returns at %s', ([return_at_s, why]) => {
  const run = { run_id: 'a', recovered: false, healthy_before: true, run_flags: null, return_at_s };
  const system = { runs: [run], impacts: [{ trials: [run], runs: [run] }] } as unknown as SystemRuns;
  assert.match(notesOn(system).join('\n'), why);
});
