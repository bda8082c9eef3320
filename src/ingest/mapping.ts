import { UserError } from '../common/errors.js';
import {
  findName,
  nameIn,
  numberIn,
  positiveIn,
  readTable,
  type TableRow,
  textIn,
} from '../common/read-table.js';
import type { Row } from '../dataset/schema.js';
import { FAULTS_OF_2022 } from '../evaluation-2022/faults.js';
import { mapping2022 } from '../evaluation-2022/mapping.js';
import { FAULT_KINDS, faultDescription, NO_FAULT } from '../vocabulary/faults.js';
import { SEVERITY_UNITS } from '../vocabulary/severity-units.js';
import { isClientWorkload, RUN_WORKLOAD_NAMES } from '../vocabulary/workloads.js';
import { comparablePath, mappingPathsOf, type RunLocation } from './find-runs.js';

export type RunSettings = Pick<Row<'runs'>, (typeof COLUMNS)[number]> & Partial<Row<'runs'>>;

/** The settings of runs by folder, from the file of `ingest --mapping`. A key matches the end of a path: `b/c` matches `a/b/c`. */
export type Mapping = ReadonlyMap<string, RunSettings>;

const COLUMNS = [
  'scenario',
  'fault',
  'target_role',
  'severity',
  'severity_unit',
  'workers',
  'duration_s',
] as const;

const UNITS_OF_2022 = Object.values(FAULTS_OF_2022).map(({ severity_unit }) => severity_unit);
const UNITS = [...new Set([...Object.keys(SEVERITY_UNITS), ...UNITS_OF_2022])];
const WORKLOADS = RUN_WORKLOAD_NAMES.filter((name) => !isClientWorkload(name));

export function readMapping(file: string): Mapping {
  const rows = new Map<string, RunSettings>();
  for (const row of readTable(file, ['folder', ...COLUMNS])) {
    const folder = comparablePath(textIn(row, 'folder')).replace(/^\/+|\/+$/g, '');
    if (rows.has(folder)) throw new UserError(`${row.place('folder')}: ${folder} has two rows: expected one`);
    // an unknown fault keeps its name, because imported runs may have faults that this project cannot inject
    const fault = findName([NO_FAULT, ...FAULT_KINDS], textIn(row, 'fault')) ?? textIn(row, 'fault');
    rows.set(folder, {
      scenario: textIn(row, 'scenario'),
      fault,
      target_role: nameIn(row, 'target_role', ['none', 'leader', 'follower']),
      severity: numberIn(row, 'severity'),
      severity_unit: severityUnitIn(row, fault),
      workers: positiveIn(row, 'workers', true),
      duration_s: positiveIn(row, 'duration_s'),
      ...(row.fields['workload'] && { workload: nameIn(row, 'workload', WORKLOADS) }),
    });
  }
  return rows;
}

/** Looks a run up in the user's mapping, and then among the folders of the 2022 evaluation. */
export function findSettings(location: RunLocation, mapping: Mapping): RunSettings | undefined {
  return mappingPathsOf(location)
    .map(pathSuffixes)
    .flatMap((suffixes) => [...suffixes.map((suffix) => mapping.get(suffix)), ...suffixes.map(mapping2022)])
    .find(Boolean);
}

/** Returns the row's severity unit. A fault that this project knows must have its usual unit, which is also the default. */
function severityUnitIn(row: TableRow, fault: string): string | null {
  const usualUnit = faultDescription(fault)?.unit;
  if (row.fields['severity_unit']) return nameIn(row, 'severity_unit', usualUnit ? [usualUnit] : UNITS);
  return (row.fields['severity'] && usualUnit) || null;
}

/** For `a/b/c`, returns `a/b/c`, `b/c` and `c`. */
function pathSuffixes(path: string): string[] {
  const parts = path.split('/').filter(Boolean);
  return parts.map((_, i) => parts.slice(i).join('/'));
}
