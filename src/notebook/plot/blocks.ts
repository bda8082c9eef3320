// The blocks by which a plot pairs the trials of a mark with those of its baseline.

import type { Columns } from '../data/rows.js';

type Rows = readonly number[];

/** The values of these begin with the fault type. After a comma, datasets name the same thing differently. */
const FAULT_COLUMNS = ['fault', 'fault_label', 'label', 'setting'];

/** Rows are in the same block if they have the same key. */
export function blockKey(columns: Columns, row: number): string {
  const names = columns.has('block_id') ? ['source', 'block_id'] : ['block'];
  return JSON.stringify(names.map((name) => columns.get(name)?.[row]));
}

/**
 * Every dataset counts `block_id` from 1, and all imports have the same `source`. So unless two marks have
 * different faults, levels or roles, they may be two datasets, whose blocks have nothing in common.
 */
export function mayPair(columns: Columns, own: Rows, baseline: Rows): boolean {
  if (!columns.has('block_id')) return columns.has('block');
  const names = columns.get(FAULT_COLUMNS.find((name) => columns.has(name)) ?? '') ?? [];
  const faultOf = (row: number) =>
    [
      String(names[row]).split(',')[0],
      columns.get('severity')?.[row],
      columns.get('target_role')?.[row],
    ].join();
  const baselineFaults = new Set(baseline.map(faultOf));
  return !own.some((row) => baselineFaults.has(faultOf(row)));
}
