// The blocks by which a plot pairs the trials of a mark with those of its baseline.

import type { Columns } from '../data/rows.js';
import { CONFIGURATION_COLUMNS } from './mixed-means.js';

type Rows = readonly number[];

/** Rows are in the same block if they have the same key. */
export function blockKey(columns: Columns, row: number): string {
  const names = columns.has('block_id') ? ['source', 'block_id'] : ['block'];
  return JSON.stringify(names.map((name) => columns.get(name)?.[row]));
}

/** Every dataset counts `block_id` from 1. Marks with the same configuration may be of two datasets, so it does not pair them. */
export function mayPair(columns: Columns, own: Rows, baseline: Rows): boolean {
  if (!columns.has('block_id')) return columns.has('block');
  const names = columns.has('setting') ? ['setting', 'kind'] : CONFIGURATION_COLUMNS;
  const configurationOf = (row: number) => JSON.stringify(names.map((name) => columns.get(name)?.[row]));
  const ofBaseline = new Set(baseline.map(configurationOf));
  return !own.some((row) => ofBaseline.has(configurationOf(row)));
}
