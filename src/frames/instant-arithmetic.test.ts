import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame, Series } = danfojs();
const frame = new DataFrame({ sent_ns: [1800000000000000001n] });
const later = (value: number) => value + 1e9;

test('a function that computes with the text of an instant is refused', () => {
  const calls = [
    () => frame['sent_ns'].map(later),
    () => frame['sent_ns'].apply((ns: number) => 0.5 + ns),
    () => frame['sent_ns'].map((ns: number) => new Date(later(ns) / 1e6)),
    () => frame.applyMap(later),
    () => frame.apply((row: number[]) => later(row[0]!), { axis: 1 }),
    () => frame.apply((column: number[]) => column.map(later), { axis: 0 }),
    () => new Series(['2026-05-01T12:00:00Z']).map(later),
    () => new Series(['2026-05-01T12:00:00Z']).map((time: number) => time - 1000),
    () => new Series([new Date(0)]).map(later),
  ];
  for (const call of calls) assert.throws(call, { name: 'UserError', message: /BigInt/ }, String(call));
});

test('functions that mean the text, or convert it, keep their results', () => {
  const mapped = (convert: (ns: string) => unknown) => frame['sent_ns'].map(convert).iat(0);
  assert.equal(
    mapped((ns) => BigInt(ns) + 1n),
    '1800000000000000002',
  );
  assert.equal(
    mapped((ns) => `${ns}-1`),
    '1800000000000000001-1',
  );
  assert.equal(
    mapped((ns) => BigInt(ns) * 1000n),
    '1800000000000000001000',
  );
  assert.equal(
    mapped((ns) => Number(ns) / 1e9),
    1800000000,
  );
});
