// Gives each column of a table its role. Headings and `--columns` decide.

import { UserError } from '../../common/errors.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { ColumnUse } from '../column-use.js';
import { isSameName, plainName, unitIn } from '../logs/column-names.js';
import type { Unit } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { NO_COLUMN } from '../logs/table.js';
import { meansNoFault, withoutTrial } from '../totals/fault-words.js';
import { type Description, descriptionIn, headingNamed } from '../totals/headings.js';
import type { TotalKind } from '../totals/run.js';
import { type Cells, type Column, isNumeric } from './cells.js';
import { type Measure, measureOfOption } from './measures.js';

export interface MeasureColumn extends Measure {
  column: Column;
  isTold?: boolean;
}

export interface Roles {
  measures: MeasureColumn[];
  described: Partial<Record<Description | 'status', Column>>;
  /** The columns without a role, in the order of the table. */
  extras: Column[];
  ignored: Column[];
  /** Undefined unless the user names the parameters. They are among the extras. */
  parameters?: Column[];
  /** The roles that the user gave to a column, or to none. */
  toldRoles: string[];
}

type MeasureOf = (column: Column) => Measure | undefined;

/** @throws UserError if `--columns` names a column that the table lacks */
export function rolesOf(table: Cells, told: Told, measureOf: MeasureOf): Roles {
  const roles = toldRolesOf(table, told, measureOf);
  const { measures, described, toldRoles, parameters = [] } = roles;
  const taken = [...measures.map(({ column }) => column), ...Object.values(described), ...roles.ignored];
  const free = table.columns.filter((column) => !taken.includes(column) && !parameters.includes(column));

  const rankOf = ({ heading }: Column) => descriptionIn(heading)?.rank ?? 0;
  for (const column of free.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const role = measureOf(column) ? undefined : descriptionOf(column, table);
    if (!role || described[role] || toldRoles.includes(role)) continue;
    described[role] = column;
    taken.push(column);
  }
  for (const column of free) {
    const measure = measureOf(column);
    if (!measure || (toldRoles.includes(optionOf(measure)) && !alternates(column, measure, measures)))
      continue;
    measures.push({ ...measure, column });
    taken.push(column);
  }
  roles.extras = table.columns.filter((column) => !taken.includes(column));
  return described.fault || toldRoles.includes('fault') ? roles : withFaults(roles, told);
}

/** Whether a column fills the gaps of one that the user named, as when some workloads insert and others update. */
function alternates({ cells }: Column, measure: Measure, measures: readonly MeasureColumn[]): boolean {
  const named = measures.find((other) => optionOf(other) === optionOf(measure));
  return (
    measure.kind !== ANY_REQUEST && named?.column.cells.every((cell, row) => !cell || !cells[row]) === true
  );
}

/** The word for a measure in `--columns`. */
export const optionOf = ({ kind, role }: Measure): string =>
  kind === ANY_REQUEST ? role : `${kind}_${role}`;

const SYNONYMS: Readonly<Record<string, Description | 'status'>> = {
  scenario: 'fault',
  outcome: 'status',
  status: 'status',
};

function toldRolesOf(table: Cells, told: Told, measureOf: MeasureOf): Roles {
  const roles: Roles = { measures: [], described: {}, extras: [], ignored: [], toldRoles: [] };
  for (const [word, { name, unit }] of Object.entries({ ...told.columns, ...told.totalsColumns })) {
    const columns = columnsNamed(table, word, name);
    const measure = measureOfOption(word);
    const role = SYNONYMS[word] ?? descriptionIn(word)?.role;
    roles.toldRoles.push(measure ? optionOf(measure) : (role ?? word));
    if (measure)
      roles.measures.push(...columns.map((column) => toldMeasure(column, measure, unit, measureOf)));
    else if (word === 'parameters' && !(name === 'folder' && columns.length === 0))
      roles.parameters = columns;
    else if (!role) roles.ignored.push(...columns);
    else if (columns[0]) roles.described[role] = columns[0];
  }
  return roles;
}

function toldMeasure(
  column: Column,
  told: Measure,
  unit: Unit | undefined,
  measureOf: MeasureOf,
): MeasureColumn {
  const own = measureOf(column);
  const kind: TotalKind = told.kind === ANY_REQUEST && own?.label !== undefined ? own.kind : told.kind;
  const knownUnit = unit ?? own?.unit ?? unitIn(column.heading) ?? told.unit;
  return {
    role: told.role,
    kind,
    column,
    unit: knownUnit,
    label: own?.label,
    factor: own?.factor,
    isTold: true,
  };
}

/** `seconds=60s` stands for a column with that value. `folder` and `file` may stand for the path. */
function columnsNamed({ path, columns, lines }: Cells, word: string, names: string): Column[] {
  if (measureOfOption(word)?.role === 'seconds' && /^[\d.]+m?s$/.test(names))
    return [{ heading: names, cells: lines.map(() => names) }];
  const headings = columns.map(({ heading }) => heading);
  return (headings.includes(names) ? [names] : names.split('+')).flatMap((name) => {
    const column = columns.find(({ heading }) => heading === headingNamed(headings, name));
    if (column || [NO_COLUMN, 'folder', 'file'].includes(name)) return column ?? [];
    throw new UserError(`--columns: ${path} has no column ${name}: expected one of ${headings.join(', ')}`);
  });
}

/** These names only have our meaning beside another column of `performance`. A `block` may also be a size. */
const COMPANIONS: Partial<Record<Description, Description>> = {
  setting: 'baseline',
  baseline: 'setting',
  block: 'target_role',
  block_id: 'baseline',
};

export const STATUS = /^((run|trial|exit)_)?(status|success|outcome)$/;
/** With numbers, these are results. */
const STATUS_IN_WORDS = /^(succeeded|ok|result|completed|valid)$/;

function descriptionOf(column: Column, { columns }: Cells): Description | 'status' | undefined {
  const name = plainName(column.heading);
  if (STATUS.test(name) || (STATUS_IN_WORDS.test(name) && !isNumeric(column))) return 'status';
  const role = descriptionIn(column.heading)?.role;
  const companion = role && COMPANIONS[role];
  return !companion || columns.some(({ heading }) => isSameName(heading, companion)) ? role : undefined;
}

/** One system or release may be the baseline of the others. */
const NAMING = ['database', 'release', 'workload', 'variant'] as const;
const EXPERIMENT = /scenario|experiment|condition|case|test|label|name|setting/i;

/** The faults are in the column that has the value of `--values baseline`, or else in one such as `scenario` that has a baseline. */
function withFaults(roles: Roles, { values: { baseline } }: Told): Roles {
  const { extras, described, parameters = [] } = roles;
  const hasBaseline = ({ heading, cells }: Column) => {
    if (baseline ? described.severity : !EXPERIMENT.test(heading)) return false;
    const names = [...new Set(cells)].filter(Boolean).map((cell) => withoutTrial(cell).toLowerCase());
    return names.some((name) => (baseline ? baseline.includes(name) : meansNoFault(name)));
  };
  const named = baseline ? NAMING.flatMap((role) => described[role] ?? []) : [];
  const faults = [...extras, ...named].find((column) => !parameters.includes(column) && hasBaseline(column));
  if (!faults) return roles;
  for (const role of NAMING) if (described[role] === faults) delete described[role];
  described[baseline && isNumeric(faults) ? 'severity' : 'fault'] = faults;
  return { ...roles, extras: extras.filter((column) => column !== faults) };
}

/** Where the measures begin. */
export function firstPosition({ columns }: Cells, measures: readonly MeasureColumn[]): number {
  return Math.min(...measures.map(({ column }) => columns.indexOf(column)));
}

export function columnUseOf({ described, measures }: Roles, unused: readonly Column[]): ColumnUse {
  const renamed = Object.entries(described).filter(([role, { heading }]) => role !== heading);
  const used = [
    ...renamed.map(([role, { heading }]) => `${role}=${heading}`),
    ...measures.map((measure) => `${optionOf(measure)}=${measure.column.heading}`),
  ];
  return { used, unused: unused.map(({ heading }) => heading) };
}
