// Divides the rows of a table into series, in each of which the clock rises.

import { groupBy } from '../../common/group.js';
import { plainName } from '../logs/column-names.js';
import { at, differencesOf, evenness, fractionOf, usualStep } from '../series/numbers.js';
import { MIN_ROWS } from '../series/run.js';
import { type Column, isNumeric } from './cells.js';
import type { Roles } from './roles.js';

/** The indexes of some rows. */
export type Rows = readonly number[];

export const stepsIn = (times: readonly number[], groups: readonly Rows[]): number[] =>
  groups.flatMap((rows) => differencesOf(rows.map((row) => at(times, row))));

const NAMING_ROLES = ['database', 'release', 'workload', 'variant', 'kind', 'run_id', 'trial'];

/** Returns the series, and the columns by which they were found. Other columns may differ between them too. */
export function groupRows(times: readonly number[], roles: Roles): { keys: Column[]; series: Rows[] } {
  const { described, extras, toldRoles, parameters = [] } = roles;
  // a consensus protocol has rounds within a run
  const naming = Object.entries(described).flatMap(([role, column]) =>
    toldRoles.includes(role) || (NAMING_ROLES.includes(role) && plainName(column.heading) !== 'round')
      ? column
      : [],
  );
  const keys = [...naming, ...parameters, ...extras.filter(({ heading }) => /^series$/i.test(heading))];
  let groups = keys.reduce<Rows[]>(splitBy, [[...times.keys()]]);
  // an ignored column still tells trials apart
  const others = [...Object.values(described), ...extras, ...roles.ignored]
    .filter(({ cells }) => new Set(cells).size * MIN_ROWS <= cells.length)
    .sort((a, b) => Number(isNumeric(a)) - Number(isNumeric(b)));
  for (;;) {
    const key = interleavingColumn(
      times,
      groups,
      others.filter((column) => !keys.includes(column)),
    );
    if (!key) return { keys: [...new Set(keys)], series: groups.flatMap((rows) => risingParts(times, rows)) };
    keys.push(key);
    groups = splitBy(groups, key);
  }
}

/** Finds the column that tells rows of the same time apart. One such as `phase` or `leader` changes far less often. */
function interleavingColumn(times: readonly number[], groups: readonly Rows[], columns: readonly Column[]) {
  if (columns.length === 0) return undefined;
  const steps = stepsIn(times, groups);
  const alternating = columns.filter(({ cells }) => {
    const changes = groups.flatMap((rows) =>
      rows.slice(1).map((row, i) => cells[row] !== cells[at(rows, i)]),
    );
    return fractionOf(changes, Boolean) >= 0.5;
  });
  const isEven = evenness(steps) >= 0.9;
  const makesEven = (column: Column) =>
    !(isEven && isNumeric(column)) && evenness(stepsIn(times, splitBy(groups, column))) > 0.9;
  // one of several keys, or that of an uneven clock. The values of a measurement are not equally frequent
  const mayBeKey = (column: Column) =>
    isNumeric(column)
      ? fractionOf(steps, (step) => step === 0) > 0.25 &&
        evenness(splitBy(groups, column).map(({ length }) => length)) === 1
      : evenness(steps) < 0.75;
  return alternating.find(makesEven) ?? alternating.find(mayBeKey);
}

/** Names that differ only in their capitals are the same. */
function splitBy(groups: readonly Rows[], { cells }: Column): Rows[] {
  return groups.flatMap((rows) => [...groupBy(rows, (row) => cells[row]?.toLowerCase()).values()]);
}

/** Rows in another order are sorted. Where the clock starts again, the next series begins. */
function risingParts(times: readonly number[], rows: Rows): Rows[] {
  const steps = stepsIn(times, [rows]);
  if (steps.every((step) => step >= 0)) return [rows];
  const sorted = rows.toSorted((a, b) => at(times, a) - at(times, b));
  const sortedSteps = stepsIn(times, [sorted]);
  const isDenser = evenness(steps) > 0.6 && usualStep(sortedSteps) < 0.75 * usualStep(steps);
  if (!isDenser && !sortedSteps.includes(0) && evenness(sortedSteps) > 0.8) return [sorted];
  const starts = [0, ...[...steps.keys()].filter((i) => at(steps, i) < 0).map((i) => i + 1)];
  return starts.map((start, i) => rows.slice(start, starts[i + 1]));
}
