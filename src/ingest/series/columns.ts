// Gives each column of a time series its role.

import { UserError } from '../../common/errors.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { unitIn } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { NO_COLUMN } from '../logs/table.js';
import { descriptionIn, headingNamed, isStatisticOrTime } from '../totals/headings.js';
import type { Cells, Column } from './cells.js';
import { type ClockColumn, clockName, isInstant, readClock } from './clock.js';
import { type Groups, groupRows, stepsIn, usualStep } from './groups.js';
import { type Meaning, meaningOf } from './headings.js';
import { differencesOf, examplesIn, isNumeric, unitOfCell } from './numbers.js';

export interface MeasureColumn extends Column, Meaning {
  isTold?: boolean;
}

export interface SeriesTable extends Cells, Groups {
  clock: ClockColumn;
  /** The usual time between two rows of a series. */
  step: number;
  /** Some of them may repeat others. */
  measures: MeasureColumn[];
  /** The columns that may describe a series. */
  others: Column[];
}

/** @throws UserError if `--columns` names a column that the table lacks */
export function withRoles(cells: Cells, clockColumn: Column, told: Told): SeriesTable {
  const named = Object.entries({ ...told.columns, ...told.totalsColumns }).map(([role, { name, unit }]) => ({
    role,
    unit,
    columns: name === NO_COLUMN ? [] : columnsNamed(cells, role, name),
  }));
  const toldMeasures = named.flatMap(({ role, unit, columns }) => measuresOfRole(role, columns, unit));
  const toldKeys = named.flatMap(({ role, columns }) => (describesSeries(role) ? columns : []));
  const free = cells.columns.filter(
    (column) => column !== clockColumn && !named.some(({ columns }) => columns.includes(column)),
  );
  const isReplaced = ({ measure }: Meaning) =>
    named.some(({ role }) => meaningOfRole(role)?.measure === measure);
  const found = free.flatMap((column) => measureIn(column) ?? []);
  const others = free.filter(
    ({ heading, cells: [first] }) =>
      !found.some((measure) => measure.heading === heading) &&
      clockName(heading) !== 'clear' &&
      !isInstant(first) &&
      !isStatisticOrTime(heading),
  );
  const clock = readClock(clockColumn, told);
  // an ignored column still tells trials apart
  const ignored = named.find(({ role }) => role === 'ignore')?.columns ?? [];
  const groups = groupRows(clock.times, [...others, ...ignored], toldKeys);
  return {
    ...cells,
    ...groups,
    clock,
    step: Number(usualStep(stepsIn(clock.times, groups.series)).toPrecision(4)),
    measures: [...toldMeasures, ...found.filter((measure) => !isReplaced(measure))],
    others: [...toldKeys, ...others],
  };
}

/** `ignore` may also name a parameter that is no column, such as `file`. */
function columnsNamed(cells: Cells, role: string, names: string): Column[] {
  const headings = cells.columns.map(({ heading }) => heading);
  return names
    .split('+')
    .filter((name) => role !== 'ignore' || headingNamed(headings, name))
    .map((name) => columnNamed(cells, name));
}

export const describesSeries = (role: string): boolean =>
  descriptionIn(role) !== undefined || role === 'scenario' || role === 'parameters';

export function columnNamed({ path, columns }: Cells, name: string): Column {
  const headings = columns.map(({ heading }) => heading);
  const column = columns.find(({ heading }) => heading === headingNamed(headings, name));
  if (column) return column;
  throw new UserError(`--columns: ${path} has no column ${name}: expected one of ${headings.join(', ')}`);
}

const meaningOfRole = (role: string): Meaning | undefined =>
  describesSeries(role) ? undefined : meaningOf(role.replace(/failed$/, 'failed_per_s'));

/** Several columns in one role are several series, unless they are the reads and the writes. */
function measuresOfRole(role: string, columns: readonly Column[], unit: Meaning['unit']): MeasureColumn[] {
  const meaning = meaningOfRole(role);
  if (!meaning) return [];
  const places = columns
    .map(({ heading }) => meaningOf(heading))
    .map((own) => own && `${own.label} ${own.kind}`);
  const areDistinct = columns.length === 1 || new Set(places.filter(Boolean)).size === columns.length;
  return columns.map((column) => {
    const own = meaningOf(column.heading);
    return {
      ...column,
      ...meaning,
      kind: meaning.kind === ANY_REQUEST ? (own?.kind ?? ANY_REQUEST) : meaning.kind,
      label: areDistinct ? (own?.label ?? '') : column.heading.replace(/^\d+$/, 'column_$&'),
      unit: unit ?? own?.unit ?? unitIn(column.heading) ?? meaning.unit,
      factor: own?.factor,
      isTold: true,
    };
  });
}

function measureIn(column: Column): MeasureColumn | undefined {
  const meaning = meaningOf(column.heading);
  const examples = examplesIn(column);
  if (!meaning || !isNumeric(column) || isInstant(examples[0])) return undefined;
  const role = descriptionIn(column.heading)?.role;
  const isMeasuredRate = role === 'rate' && new Set(examples).size > examples.length / 10 + 1;
  const countsFailures = role === 'fault' && examples.some((cell) => Number(cell) > 1);
  if (role && !isMeasuredRate && !countsFailures) return undefined;
  if (meaning.measure === 'throughput_per_s' && meaning.form !== 'throughput') {
    // a log of requests flags their success, and numbers them
    const isFlag = !column.cells.some((cell) => Number.parseFloat(cell) > 1);
    if (isFlag || differencesOf(examples.map(Number)).every((rise) => rise === 1)) return undefined;
  }
  return { ...column, ...meaning, unit: meaning.unit ?? unitOfCell(examples[0]) };
}

export const isThroughput = ({ measure }: Meaning): boolean => measure === 'throughput_per_s';
export const isLatency = ({ measure }: Meaning): boolean => measure.endsWith('_ms');
