import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { SystemRuns } from '../../results/derived/system-runs.js';
import { notesOn } from './notes.js';

test.for<[number | null, RegExp]>([
  [null, /the run ended before service recovered/],
  [28, /the fault was lifted before service recovered/],
])('“not back” tells what ended the wait, if the node returns at %s', ([return_at_s, why]) => {
  const run = {
    run_id: 'a',
    scenario: 'killed',
    recovered: false,
    healthy_before: true,
    run_flags: null,
    return_at_s,
  };
  const system = {
    runs: [run],
    impacts: [{ scenario: 'killed', trials: [run], runs: [run] }],
  } as unknown as SystemRuns;
  assert.match(notesOn(system).join('\n'), why);
});

test('a warning counts the runs of the table, and other scenarios are named', () => {
  const runs = ['killed', 'handed-over'].map((scenario) => ({
    run_id: scenario,
    scenario,
    recovered: true,
    run_flags: 'other_cpu',
  }));
  const impacts = runs.map((run) => ({ scenario: run.scenario, trials: [run], runs: [run] }));
  const notes = notesOn({ runs, impacts } as unknown as SystemRuns).join('\n');
  assert.match(notes, /^Warning for 1 of 1 run:/m);
  assert.match(notes, /^Not in the table: 1 run of the scenario handed-over\.$/m);
});
