import assert from 'node:assert/strict';
import { test } from 'vitest';
import { COUNT, numberText, SECONDS, SHORT_SECONDS } from './units.js';

const plain = (value: number, limit?: number) => numberText(SECONDS, { value, isBound: false }, limit);
const bound = (value: number, limit?: number) => numberText(SECONDS, { value, isBound: true }, limit);

test('a time has tenths up to 10 s, and a count has none', () => {
  assert.deepEqual(
    [0, 4.86, 9.94, 9.96, 14.951].map((value) => plain(value)),
    ['0.0', '4.9', '9.9', '10', '15'],
  );
  assert.equal(numberText(COUNT, { value: 1234.6, isBound: false }), '1,235');
});

test('a short gap does not look like none', () => {
  assert.deepEqual(
    [0, 0.0123, 0.06, 14.951].map((value) => numberText(SHORT_SECONDS, { value, isBound: false })),
    ['0.0', '0.012', '0.1', '15'],
  );
});

test('a lower bound is never rounded up', () => {
  assert.deepEqual(
    [0.09, 4.86, 9.99, 10, 14.951].map((value) => bound(value)),
    ['≥ 0.0', '≥ 4.8', '≥ 9.9', '≥ 10', '≥ 14'],
  );
});

test('a time above a limit gets the decimals that show it, and no others', () => {
  assert.deepEqual(
    [plain(15.6, 15), plain(15.3, 15), plain(15.04, 15), plain(2.500001, 2.5), plain(0.02, 0), plain(15, 15)],
    ['16', '15.3', '15.04', '2.500001', '0.02', '15'],
  );
  assert.deepEqual([bound(14.951, 1), bound(14.951, 14.9), bound(14.951, 60)], ['≥ 14', '≥ 14.95', '≥ 14']);
});
