import assert from 'node:assert/strict';
import { test } from 'vitest';
import { convertInstants, toUnixMs, toUnixNs } from './instants.js';

test('the unit of a Unix time is plain from its size', () => {
  const forms = [1_800_000_000.5, 1_800_000_000_500, 1_800_000_000_500_000, '1800000000500000000'];
  for (const form of [...forms, '2027-01-15 08:00:00.5', '2027-01-15T09:00:00.500+01:00']) {
    assert.equal(toUnixMs(form), 1_800_000_000_500, String(form));
    assert.equal(toUnixNs(form), 1_800_000_000_500_000_000n, String(form));
  }
  assert.equal(toUnixNs('2027-01-15T08:00:00.000000007Z'), 1_800_000_000_000_000_007n);
});

test('a column of other numbers is not taken for instants', () => {
  assert.deepEqual(convertInstants([null, 1_800_000_000], toUnixMs), [Number.NaN, 1_800_000_000_000]);
  assert.throws(() => convertInstants([12.5], toUnixMs), /expected an instant, received 12.5/);
  assert.throws(() => convertInstants([2e9, 2e12], toUnixMs), /all in s, ms, µs or ns/);
});
