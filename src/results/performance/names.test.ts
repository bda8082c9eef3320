import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { MeasuredConfiguration } from '../derived/counted-runs.js';
import { placeNames, withPlaceNames } from './names.js';

const measuredOn = (machine: string, seed: number, source = 'measured'): MeasuredConfiguration =>
  ({ machine, session: `campaign\n${seed}`, source, trials: [{}] }) as MeasuredConfiguration;

test('sessions are numbered and machines get letters, but an imported seed stays', () => {
  const all = [measuredOn('vm Xeon', 2027), measuredOn('vm EPYC', 2026), measuredOn('', 7, 'imported')];
  const placesOf = placeNames(all);
  const settings = ['seed=2027, machine=vm Xeon', 'seed=2026, machine=vm EPYC', 'seed=7'];
  assert.deepEqual(
    all.map((place, i) => withPlaceNames(settings[i] ?? '', { ...place, places: placesOf(place) })),
    ['session 2, machine B', 'session 1, machine A', 'seed=7'],
  );
});
