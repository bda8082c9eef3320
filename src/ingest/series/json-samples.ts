// A run in a JSON document may have a list of samples beside its totals.

import { isResult } from '../totals/headings.js';
import { isObject, jsonRecords } from '../totals/json-records.js';
import { clockName } from './clock.js';
import { meaningOf } from './headings.js';

/** Returns the name of the clock in the first list of samples, at any depth. */
export function findSampleClock(value: unknown): string | undefined {
  if (!value || typeof value !== 'object') return undefined;
  return clockOfSamples(value) ?? Object.values(value).map(findSampleClock).find(Boolean);
}

/** Removes the totals beside each list of samples, which would otherwise be read in its place. */
export function withoutTotals(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutTotals);
  if (!isObject(value)) return value;
  const fields = Object.entries(value);
  if (fields.some(([, child]) => clockOfSamples(child)))
    return Object.fromEntries(fields.filter(([key, child]) => clockOfSamples(child) || !isTotal(key, child)));
  return Object.fromEntries(fields.map(([key, child]) => [key, withoutTotals(child)]));
}

function isTotal(key: string, value: unknown): boolean {
  return (
    meaningOf(key) !== undefined ||
    jsonRecords({ [key]: value })
      .flatMap(Object.keys)
      .some(isResult)
  );
}

function clockOfSamples(list: unknown): string | undefined {
  const [sample] = Array.isArray(list) ? list : [];
  if (!isObject(sample)) return undefined;
  const keys = Object.keys(sample);
  const isThroughput = (key: string) =>
    typeof sample[key] === 'number' && meaningOf(key)?.measure === 'throughput_per_s';
  return keys.some(isThroughput) ? keys.find((key) => clockName(key) === 'clear') : undefined;
}
