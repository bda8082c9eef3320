import assert from 'node:assert/strict';
import { test } from 'vitest';
import { type Configuration, inOneSession } from './configurations.js';

/** A configuration with these reads per second in the trials of each session. */
function configuration(trials: Readonly<Record<string, readonly number[]>>): Configuration {
  const made = Object.entries(trials).flatMap(([sitting, reads]) =>
    reads.map((reads_per_s) => ({ sitting, reads_per_s })),
  );
  return { campaign: 'c', trials: made } as unknown as Configuration;
}

const both = configuration({ monday: [80], friday: [40] });
const first = configuration({ monday: [20] });

test('keeps the trials of the main session, and configurations that have none there', () => {
  const friday = configuration({ friday: [1] });
  const [one, two, other] = inOneSession([both, first, friday]);
  assert.ok([...one!.trials, ...two!.trials].every(({ sitting }) => sitting === 'monday'));
  assert.equal(other, friday);
});
