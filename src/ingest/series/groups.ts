// Divides the rows of a table into series, in each of which the clock rises.

import { groupBy } from '../../common/group.js';
import { plainName } from '../logs/column-names.js';
import { descriptionIn } from '../totals/headings.js';
import type { Column } from './cells.js';
import { at, differencesOf, fractionOf, isNumeric, medianOf } from './numbers.js';

/** The indexes of some rows. */
export type Rows = readonly number[];

export interface Groups {
  series: Rows[];
  /** The columns that tell them apart. */
  keys: Column[];
}

export const MIN_ROWS = 3;

/** @param toldKeys the columns that name series for certain */
export function groupRows(
  times: Float64Array,
  others: readonly Column[],
  toldKeys: readonly Column[],
): Groups {
  const timed = [...times.keys()].filter((row) => !Number.isNaN(times[row]));
  const candidates = others
    .map((column) => ({ column, values: new Set(column.cells).size, isNumber: isNumeric(column) }))
    .filter(({ values }) => values > 1 && values * MIN_ROWS <= timed.length)
    .sort((a, b) => Number(a.isNumber) - Number(b.isNumber) || a.values - b.values)
    .map(({ column }) => column);
  const keys = [...new Set([...toldKeys, ...candidates.filter(namesSeries)])];
  let groups = keys.reduce<Rows[]>(splitBy, [timed]);
  for (;;) {
    const key = nextKey(
      times,
      groups,
      candidates.filter((column) => !keys.includes(column)),
    );
    if (!key) return { keys, series: groups.flatMap((rows) => risingParts(times, rows)) };
    keys.push(key);
    groups = splitBy(groups, key);
  }
}

function namesSeries({ heading }: Column): boolean {
  const role = descriptionIn(heading)?.role ?? '';
  const name = plainName(heading);
  // a consensus protocol has rounds within a run
  return (
    (/^(run_id|trial|database|release|workload|kind|variant)$/.test(role) && name !== 'round') ||
    name === 'series'
  );
}

/** A key changes only where the clock breaks off, or its values alternate. A column such as `phase` or `leader` does neither. */
function nextKey(
  times: Float64Array,
  groups: readonly Rows[],
  columns: readonly Column[],
): Column | undefined {
  if (columns.length === 0) return undefined;
  const steps = stepsIn(times, groups);
  const usual = usualStep(steps);
  const changes = columns.map((column) => {
    const isChange = groups.flatMap((rows) =>
      rows.slice(1).map((row, i) => column.cells[row] !== column.cells[at(rows, i)]),
    );
    return { column, steps: steps.filter((_, i) => isChange[i]) };
  });
  const inBlocks = changes.find((change) => {
    const pause = isSetting(change.column) ? 3 * usual : Number.POSITIVE_INFINITY;
    return fractionOf(change.steps, (step) => step < 0 || step > pause) === 1;
  });
  if (inBlocks) return inBlocks.column;
  const before = evenness(steps);
  const alternating = changes
    .filter((change) => change.steps.length >= steps.length / 2)
    .map(({ column }) => column);
  const hasRepeats = fractionOf(steps, (step) => step === 0) > 0.25;
  // a number may cycle within one series
  const makesEven = (column: Column) =>
    (before < 0.9 || !isNumeric(column)) && evenness(stepsIn(times, splitBy(groups, column))) > 0.9;
  // one of several keys, or that of an uneven clock
  const mayBeKey = (column: Column) =>
    isNumeric(column) ? hasRepeats && isBalanced(column, groups) : before < 0.75;
  return alternating.find(makesEven) ?? alternating.find(mayBeKey);
}

/** Whether the values of a column are about equally frequent, which those of a measurement are not. */
function isBalanced(column: Column, groups: readonly Rows[]): boolean {
  const sizes = splitBy(groups, column).map((rows) => rows.length);
  return evenness(sizes) === 1;
}

/** Whether a column would not change during an outage, so that a pause at its change lies between two runs. */
function isSetting(column: Column): boolean {
  const role = descriptionIn(column.heading)?.role;
  if (role === 'fault') return !column.cells.some((cell) => /^(|0|false|no)$/i.test(cell));
  return (
    /^(workers|rate|severity)$/.test(role ?? '') ||
    /scenario|experiment|config|name|test|case|mode|label|size/i.test(column.heading)
  );
}

/** Names that differ only in their capitals, or in how accents are encoded, are the same. */
function splitBy(groups: readonly Rows[], { cells }: Column): Rows[] {
  const names = new Map([...new Set(cells)].map((cell) => [cell, cell.normalize('NFKC').toLowerCase()]));
  return groups.flatMap((rows) => [...groupBy(rows, (row) => names.get(cells[row] ?? '')).values()]);
}

/** Rows in another order are sorted. Where the clock starts again, the next trial begins. */
function risingParts(times: Float64Array, rows: Rows): Rows[] {
  const steps = stepsIn(times, [rows]);
  if (steps.every((step) => step >= 0)) return [rows];
  const sorted = rows.toSorted((a, b) => at(times, a) - at(times, b));
  const sortedSteps = stepsIn(times, [sorted]);
  const isDenser = evenness(steps) > 0.6 && usualStep(sortedSteps) < 0.75 * usualStep(steps);
  if (!isDenser && !sortedSteps.includes(0) && evenness(sortedSteps) > 0.8) return [sorted];
  const starts = [0, ...[...steps.keys()].filter((i) => at(steps, i) < 0).map((i) => i + 1)];
  return starts.map((start, i) => rows.slice(start, starts[i + 1]));
}

export const stepsIn = (times: Float64Array, groups: readonly Rows[]): number[] =>
  ([] as number[]).concat(...groups.map((rows) => differencesOf(rows.map((row) => at(times, row)))));

export const usualStep = (steps: readonly number[]): number => medianOf(steps.filter((step) => step > 0));

/** The fraction of the steps that are about the usual one. */
export function evenness(steps: readonly number[]): number {
  const usual = usualStep(steps);
  return fractionOf(steps, (step) => Math.abs(step - usual) < 0.45 * usual);
}
