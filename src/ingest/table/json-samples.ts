// A run in a JSON document may have a list of samples beside its totals.

import { meaningOf } from '../series/headings.js';
import { isResult } from '../totals/headings.js';
import { isObject, jsonRecords } from '../totals/json-records.js';

/** Removes the totals beside each list of samples, which would otherwise be read in its place. */
export function withoutTotals(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutTotals);
  if (!isObject(value)) return value;
  const fields = Object.entries(value);
  if (fields.some(([, child]) => hasSamples(child)))
    return Object.fromEntries(fields.filter(([key, child]) => hasSamples(child) || !isTotal(key, child)));
  return Object.fromEntries(fields.map(([key, child]) => [key, withoutTotals(child)]));
}

function isTotal(key: string, value: unknown): boolean {
  const headings = jsonRecords({ [key]: value }).flatMap(Object.keys);
  return meaningOf(key) !== undefined || headings.some(isResult);
}

function hasSamples(list: unknown): boolean {
  const [sample] = Array.isArray(list) ? list : [];
  if (!isObject(sample) || Object.values(sample).some(Array.isArray)) return false;
  return Object.keys(sample).some((key) => meaningOf(key)?.measure === 'throughput_per_s');
}
