// Decides which of a table's extra columns are parameters. docs/reference/import.md states the rule.

import { groupBy } from '../../common/group.js';
import { plainName } from '../logs/column-names.js';
import { UnclearFile } from '../unclear-file.js';
import { measureIn } from './headings.js';

export interface Observation {
  /** Equal for the rows that agree in all known parameters but the load. */
  curve: string;
  load: string;
  /** Its number, if the table has one. */
  trial: string;
  values: Readonly<Record<string, string>>;
}

export interface ExtraColumn {
  name: string;
  /** Whether it stands to the right of a throughput or a latency. */
  isAmongResults: boolean;
}

export interface Classification {
  parameters: string[];
  /** These would split trials, and their values do not show whether they should. */
  ambiguous: string[];
}

type Groups = readonly (readonly Observation[])[];

export function classifyColumns(
  rows: readonly Observation[],
  columns: readonly ExtraColumn[],
): Classification {
  const parameters: string[] = [];
  const groupsBy = (keyOf: (row: Observation) => string): Groups => [
    ...groupBy(rows, (row) =>
      [keyOf(row), ...parameters.map((name) => row.values[name])].join('\n'),
    ).values(),
  ];
  // a coarse parameter goes first, because it may explain the differences in a finer column
  const candidates = columns.toSorted(
    (a, b) =>
      Number(a.isAmongResults) - Number(b.isAmongResults) ||
      distinct(rows, a.name).length - distinct(rows, b.name).length,
  );
  for (;;) {
    const trials = groupsBy(({ curve, load }) => `${curve}\n${load}`);
    const splitting = candidates.filter(({ name }) => variesWithin(trials, name));
    const open = areNumbered(trials) ? [] : splitting;
    const verdicts = groupBy(open, (column) => verdictOn(column, rows, trials));
    const [next] = verdicts.get('parameter') ?? [];
    if (next) {
      parameters.push(next.name);
      continue;
    }
    const curves = groupsBy(({ curve }) => curve);
    const labels = candidates.filter((column) => !splitting.includes(column) && labelsCurves(column, curves));
    return {
      parameters: columns
        .filter((column) => parameters.includes(column.name) || labels.includes(column))
        .map(({ name }) => name),
      ambiguous: (verdicts.get('ambiguous') ?? []).map(({ name }) => name),
    };
  }
}

const valuesOf = (rows: readonly Observation[], name: string): string[] =>
  rows.map(({ values }) => values[name] ?? '');
const distinct = (rows: readonly Observation[], name: string): string[] => [...new Set(valuesOf(rows, name))];
const variesWithin = (groups: Groups, name: string): boolean =>
  groups.some((rows) => distinct(rows, name).length > 1);
const splitBy = (groups: Groups, name: string): Groups =>
  groups.flatMap((rows) => [...groupBy(rows, ({ values }) => values[name]).values()]);
const haveOneSize = (groups: Groups): boolean => new Set(groups.map(({ length }) => length)).size === 1;

/** Whether each configuration numbers its own trials, so that nothing else needs to tell them apart. */
function areNumbered(trials: Groups): boolean {
  const isUnique = (rows: readonly Observation[]) =>
    new Set(rows.map(({ trial }) => trial)).size === rows.length;
  return trials.every(isUnique) && !isUnique(trials.flat());
}

function verdictOn(
  { name, isAmongResults }: ExtraColumn,
  rows: readonly Observation[],
  trials: Groups,
): 'parameter' | 'result' | 'ambiguous' {
  const split = trials.filter((group) => variesWithin([group], name));
  const patterns = new Set(split.map((group) => valuesOf(group, name).sort().join('\n')));
  const isBalanced = haveOneSize(splitBy(trials, name));
  const values = valuesOf(rows, name).filter(Boolean);
  const numbers = numbersIn(values);
  if (split.length > 1 && patterns.size === 1 && isBalanced) return 'parameter';
  if (looksMeasured(values) || (trials.length > 1 && countsRows(numbers, rows))) return 'result';

  const breaksBalance = trials.length > 1 && haveOneSize(trials) && !isBalanced;
  const isSorted = split.every((group) => isMonotonic(numbersIn(distinct(group, name))));
  const isRound = numbers.every(isRoundNumber);
  // a counter of rare events has small round values too, but starts at 0
  const hasZero = numbers.includes(0);
  if (hasResultName(name)) {
    const mayBeSweep = isSorted && isRound && (isAmongResults ? hasZero && isBalanced : !breaksBalance);
    return mayBeSweep ? 'ambiguous' : 'result';
  }
  if (!isAmongResults) {
    const isChosen = isSorted || (isRound && !hasZero);
    return numbers.length === 0 || (isChosen && !(breaksBalance && hasZero)) ? 'parameter' : 'ambiguous';
  }
  const isRegular =
    isBalanced || (!breaksBalance && split.every((group) => formsBlocks(valuesOf(group, name))));
  return isRegular && isSorted && isRound && !hasZero ? 'parameter' : 'ambiguous';
}

const RESULT_WORDS =
  /(^|_)(mean|avg|average|median|throughput|errors?|errs?|failed|fails?|failures|usage|util|utilization|used|success_rate)(_|$)/;

const hasResultName = (name: string): boolean =>
  RESULT_WORDS.test(plainName(name)) || measureIn(name) !== undefined;

/** A column that splits no trials may still name a curve or a fault. It never breaks a curve into single points. */
function labelsCurves({ name, isAmongResults }: ExtraColumn, curves: Groups): boolean {
  const values = valuesOf(curves.flat(), name).filter(Boolean);
  const numbers = numbersIn(values);
  if (
    hasResultName(name) ||
    looksMeasured(values) ||
    (values.length > 2 && new Set(values).size === curves.flat().length)
  )
    return false;
  if (isAmongResults && !numbers.every((number) => number !== 0 && isRoundNumber(number))) return false;
  const broken = curves.filter((curve) => variesWithin([curve], name));
  if (broken.length > 0 && (numbers.includes(0) || /conn|thread|client/i.test(name))) return false;
  return splitBy(broken, name).every((part) => new Set(part.map(({ load }) => load)).size > 1);
}

/** Reads `0,5` and `40%` too. Words are left out. */
export function numbersIn(values: readonly string[]): number[] {
  return values
    .filter((value) => /^-?[\d.,]+(e-?\d+)? ?(%|[mµun]?s)?$/i.test(value))
    .map((value) => Number.parseFloat(value.replace(',', '.')));
}

const digitsOf = (number: number): string =>
  Math.abs(number)
    .toExponential()
    .replace(/\.|e.*/g, '');

/** Such as 3, 0.05, 250, 48 or 4,096. */
function isRoundNumber(number: number): boolean {
  return (
    /^\d5?$|^125$/.test(digitsOf(number)) ||
    [number, number / 3].some((part) => Number.isInteger(Math.log2(part)))
  );
}

const DATE_OR_HASH = /^\d{4}[-/]?\d\d[-/]?\d\d|^\d\d?:\d\d:\d\d|^(?=.*[a-f])(?=.*\d)[\da-f-]{16,}$/;

/** Whether most rows have a value of their own that nobody would choose. */
function looksMeasured(values: readonly string[]): boolean {
  const isArbitrary = (value: string) => {
    const [number] = numbersIn([value]);
    return number === undefined
      ? DATE_OR_HASH.test(value)
      : digitsOf(number).length > 2 && !isRoundNumber(number);
  };
  return new Set(values.filter(isArbitrary)).size > values.length / 2;
}

const countsRows = (numbers: readonly number[], rows: readonly Observation[]): boolean =>
  numbers.length === rows.length && numbers.every((number, i) => number - i === numbers[0]);

function isMonotonic(numbers: readonly number[]): boolean {
  return new Set(numbers.slice(1).map((number, i) => number > (numbers[i] ?? 0))).size < 2;
}

/** Whether equal values follow each other. */
const formsBlocks = (values: readonly string[]): boolean =>
  values.filter((value, i) => value !== values[i - 1]).length === new Set(values).size;

export function askForParameters(path: string, ambiguous: readonly string[]): UnclearFile {
  return new UnclearFile(
    path,
    `${path}: some runs differ only in ${ambiguous.join(', ')}, which may be ${ambiguous.length > 1 ? 'parameters or results' : 'a parameter or a result'} (see --columns parameters=NAME, or parameters=none)`,
  );
}
