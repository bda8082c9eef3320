import { closestName, UserError } from '../common/errors.js';
import { nameIn, numberIn, positiveIn, readTable, type TableRow, textIn } from '../common/read-table.js';
import { FAULTS_OF_2022 } from '../evaluation-2022/faults.js';
import { mapping2022 } from '../evaluation-2022/mapping.js';
import { faultDescription } from '../vocabulary/faults.js';
import { SEVERITY_UNITS } from '../vocabulary/severity-units.js';
import { isClientWorkload, OWN_WORKLOAD, RUN_WORKLOAD_NAMES } from '../vocabulary/workloads.js';
import { comparablePath, mappingPathsOf, type RunLocation } from './find-runs.js';
import { databaseName, faultSettings, type StatedRun } from './stated-run.js';
import { statedTimes } from './stated-time.js';
import { descriptionIn, isStatisticOrTime } from './totals/headings.js';

/** The settings of runs by folder or file, from the file of `ingest --mapping`. A key matches the end of a path: `b/c` matches `a/b/c`. */
export type Mapping = ReadonlyMap<string, StatedRun>;

const REQUIRED_COLUMNS = ['folder', 'scenario'];
const OPTIONAL_COLUMNS = [
  'database',
  'fault',
  'target_role',
  'inject_at_s',
  'lift_at_s',
  'severity',
  'severity_unit',
  'workers',
  'duration_s',
  'workload',
];

const KNOWN_COLUMNS = [...REQUIRED_COLUMNS, ...OPTIONAL_COLUMNS];

const UNITS_OF_2022 = Object.values(FAULTS_OF_2022).map(({ severity_unit }) => severity_unit);
const UNITS = [...new Set([...Object.keys(SEVERITY_UNITS), ...UNITS_OF_2022])];
const WORKLOADS = RUN_WORKLOAD_NAMES.filter((name) => !isClientWorkload(name) && name !== OWN_WORKLOAD);

/** @param kinds those of the runs. Further columns are parameters of totals and logs */
export function readMapping(
  file: string,
  kinds: ReadonlySet<RunLocation['kind']>,
): { mapping: Mapping; notes: string[] } {
  const mapping = new Map<string, StatedRun>();
  const rows = readTable(file, REQUIRED_COLUMNS);
  const hasTotals = kinds.has('totals');
  const headings = Object.keys(rows[0]?.fields ?? {});
  const parameters = headings.filter((name) =>
    hasTotals ? isFact(name) : kinds.has('log') && isParameterOfLog(name),
  );
  for (const row of rows) {
    const folder = comparablePath(textIn(row, 'folder')).replace(/^\/+|\/+$/g, '');
    if (mapping.has(folder))
      throw new UserError(`${row.place('folder')}: ${folder} has two rows: expected one`);
    // for totals, `workload` is a parameter, and may be any text
    const standard = hasTotals ? { ...row, fields: { ...row.fields, workload: '' } } : row;
    const facts = Object.entries(row.fields).filter(([name, value]) => value && parameters.includes(name));
    mapping.set(folder, { ...settingsIn(standard), facts: Object.fromEntries(facts) });
  }
  const unused = headings.filter((name) => !KNOWN_COLUMNS.includes(name) && !parameters.includes(name));
  const notes = unused.map((name) => {
    const suggestion = closestName(name, OPTIONAL_COLUMNS);
    return `the column ${name} is not used${suggestion ? ` (did you mean ${suggestion}?)` : ''}`;
  });
  return { mapping, notes };
}

function isFact(column: string): boolean {
  const isOfOneRun =
    /^(run_id|trial|block|note)$/.test(descriptionIn(column)?.role ?? '') || isStatisticOrTime(column);
  return column === 'workload' || !(KNOWN_COLUMNS.includes(column) || isOfOneRun);
}

/** A heading that is nearly a standard one is taken for a slip. */
function isParameterOfLog(column: string): boolean {
  return isFact(column) && !KNOWN_COLUMNS.includes(column) && !closestName(column, OPTIONAL_COLUMNS);
}

function settingsIn(row: TableRow): StatedRun {
  const { fields } = row;
  const timeIn = (column: string) =>
    fields[column] ? statedTimes(fields[column], row.place(column)) : undefined;
  const role = fields['target_role'] ? nameIn(row, 'target_role', ['none', 'leader', 'follower']) : undefined;
  const fault = faultSettings(fields['fault'], role, {
    inject: timeIn('inject_at_s'),
    lift: timeIn('lift_at_s'),
  });
  return {
    scenario: textIn(row, 'scenario'),
    ...fault,
    severity: numberIn(row, 'severity'),
    severity_unit: severityUnitIn(row, fault.fault),
    ...(fields['database'] && { database: databaseName(fields['database']) }),
    ...(fields['workers'] && { workers: positiveIn(row, 'workers', true) }),
    ...(fields['duration_s'] && { duration_s: positiveIn(row, 'duration_s') }),
    ...(fields['workload'] && { workload: nameIn(row, 'workload', WORKLOADS) }),
  };
}

/** Looks a run up in the user's mapping. Output files of the 2022 benchmark are then looked up among the folders of the 2022 evaluation. */
export function findSettings(location: RunLocation, mapping: Mapping): StatedRun | undefined {
  return mappingPathsOf(location)
    .map(pathSuffixes)
    .flatMap((suffixes) => [
      ...suffixes.map((suffix) => mapping.get(suffix)),
      ...(location.kind === 'benchmark' ? suffixes.map(mapping2022) : []),
    ])
    .find(Boolean);
}

/** Returns the row's severity unit. A fault that this project knows must have its usual unit, which is also the default. */
function severityUnitIn(row: TableRow, fault: string): string | null {
  const usualUnit = faultDescription(fault)?.unit;
  if (row.fields['severity_unit']) return nameIn(row, 'severity_unit', usualUnit ? [usualUnit] : UNITS);
  return (row.fields['severity'] && usualUnit) || null;
}

/** For `a/b/c`, returns `a/b/c`, `b/c` and `c`. */
export function pathSuffixes(path: string): string[] {
  const parts = path.split('/').filter(Boolean);
  return parts.map((_, i) => parts.slice(i).join('/'));
}
